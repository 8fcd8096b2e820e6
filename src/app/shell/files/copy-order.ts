const LAB_FILE =
  /\.(ya?ml|tpl|tgz|(ba)?sh)$|(^|\/)((Docker|Container|Make)file[^/]*|Kustomization|Chart\.lock|\.helmignore)$/i;
const CHART = /(?<=^|\/)Chart\.yaml$/;
const DOCUMENT = /\.(md|adoc|rst|svg|css|map|lock|sum|ipynb)$/i;
/** A larger manifest is usually another project's installer. */
const SMALL_MANIFEST_BYTES = 100_000;
const SMALL_FILE_BYTES = 10_000;

/**
 * Orders a repository's files for a copy that may not have room for all: manifests, charts and scripts, then the small
 * files that those read, then large manifests, then the rest. Within each group, smaller files come first.
 */
export function labFilesFirst<T extends { readonly path: string; readonly size: number }>(files: readonly T[]): T[] {
  const charts = files.filter(({ path }) => CHART.test(path)).map(({ path }) => path.replace(CHART, ''));
  const rankOf = ({ path, size }: T): number => {
    if (DOCUMENT.test(path)) return 3;
    if (LAB_FILE.test(path) || charts.some((chart) => path.startsWith(chart)))
      return size <= SMALL_MANIFEST_BYTES ? 0 : 2;
    return size <= SMALL_FILE_BYTES ? 1 : 3;
  };
  const ranks = new Map(files.map((file) => [file, rankOf(file)]));
  return files.toSorted((a, b) => ranks.get(a)! - ranks.get(b)! || a.size - b.size);
}
