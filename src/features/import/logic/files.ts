import { contentOfStored } from '../../../simulation/apimachinery/binary.ts';
import { renderChart } from './charts.ts';
import {
  type ImportFile,
  type ImportOptions,
  type ImportProblem,
  type ImportSummary,
  isRendered,
  mentionsObjects,
} from './types.ts';
import { textProblemMessage } from '../../../protocol/text/text-problem.ts';
import { cleanPath } from '../../../simulation/apimachinery/clean-path.ts';
import { kustomize } from '../../../simulation/components/kubectl/manifest/kustomize/build.ts';
import { kustomizationNames } from '../../../simulation/components/kubectl/manifest/kustomize/load.ts';
import type { Kustomization } from '../../../simulation/components/kubectl/manifest/kustomize/plan.ts';
import { tryYaml } from '../../../yaml/index.ts';

export interface Manifests {
  /** The texts to read objects from. */
  readonly files: readonly ImportFile[];
  readonly kustomizations: readonly string[];
  /** The one of those that was built. */
  readonly kustomization: string | undefined;
  readonly otherFiles: NonNullable<ImportSummary['otherFiles']>;
  readonly hasChart: boolean;
  /** The given files that those texts came from. */
  readonly used: readonly ImportFile[];
}

const YAML_NAME = /(\.(ya?ml|json)|Kustomization)$/;
const OWN_VALUES = 'A chart runs with its default values. To use these, import the output of `helm template --values`.';

/** Resolves `.` and `..`. The top folder is `.`. */
const normalize = (path: string): string => cleanPath(`./${path.replaceAll('\\', '/')}`);

const baseName = (path: string): string => normalize(path).split('/').at(-1)!;
const folderOf = (path: string): string => normalize(`${path}/..`);
const isBelow = (path: string, folder: string): boolean => folder === '.' || normalize(path).startsWith(`${folder}/`);

/**
 * Picks the manifests among files. A kustomization is built and replaces all files that weren't asked for. A Helm
 * chart's folder or archive is rendered.
 */
export function manifestsIn(
  given: readonly ImportFile[],
  options: ImportOptions,
  problems: ImportProblem[],
): Manifests {
  const roots = given.filter(({ path }) => baseName(path) === 'Chart.yaml');
  const isOutside = (file: ImportFile): boolean =>
    !roots.some((root) => root !== file && isBelow(file.path, folderOf(root.path)));
  const charts = [...roots, ...given.filter(({ path }) => path.endsWith('.tgz'))].filter(isOutside);
  const files = given.filter((file) => isOutside(file) && !charts.includes(file));
  const definitions = files.filter(({ path }) => kustomizationNames.includes(baseName(path)));
  const folders = definitions.map(({ path }) => folderOf(path));
  const included = new Set(definitions.flatMap(includedPaths));
  const buildable = definitions.filter(({ text }) => !/^kind: *Component\b/m.test(text));
  // An overlay can be deployed although another extends it. A base lists only what is in its own folder.
  const isExtendedOverlay = (file: ImportFile): boolean =>
    Boolean(options.asWritten && file.isChosen) &&
    includedPaths(file).some(
      (one) => !isBelow(one, folderOf(file.path)) && buildable.some(({ path }) => folderOf(path) === one),
    );
  const tops = buildable.filter(({ path }) => !included.has(folderOf(path)));
  const others = buildable.filter((file) => isExtendedOverlay(file) || folderOf(file.path) === options.kustomization);
  const kustomizations = [...new Set([...tops, ...others].map(({ path }) => folderOf(path)))];
  const isManifest = ({ path, text, isInFolder }: ImportFile): boolean =>
    /\.(ya?ml|json|txt)(\.gz)?$|^[^.]+$/i.test(baseName(path)) || (isInFolder === false && mentionsObjects(text));
  // If nothing has objects, the error for each file says what it is instead.
  const hasObjects = given.some(({ text }) => mentionsObjects(text));
  const loose = files.filter(
    (file) =>
      (!file.isInFolder || !hasObjects || mentionsObjects(file.text)) &&
      (given.length === 1 || isManifest(file) || isRendered(file.path)) &&
      !included.has(normalize(file.path)) &&
      !folders.some((folder) => isBelow(file.path, folder)),
  );
  const folder = kustomizations.find((one) => one === options.kustomization) ?? kustomizations[0];
  const isWanted = ({ isChosen = false }: ImportFile): boolean =>
    folder === undefined || isChosen || options.otherFiles === true;
  const rendered = charts
    .filter(isWanted)
    .flatMap(({ path, text }) =>
      renderChart(path, path.endsWith('.tgz') ? text : filesIn(given, folderOf(path)), problems),
    );
  for (const { path } of given.filter((file) => file.isInFolder === false && !files.includes(file)))
    if (/^values.+\.ya?ml$/.test(baseName(path))) problems.push({ path, message: OWN_VALUES });
  const otherFiles = loose
    .filter(({ text }) => folder !== undefined && /\bkind"?:/.test(text))
    .map((file) => ({ path: file.path, isImported: isWanted(file) }));
  const used = [...loose, ...given.filter((file) => !files.includes(file))].filter(isWanted);
  const built = folder === undefined ? [] : build(files, folder, problems, (file) => used.push(file));
  // Charts and generators may include binary files.
  for (const file of new Set(used))
    if (file.problem && (loose.includes(file) || YAML_NAME.test(file.path)))
      problems.push({ path: file.path, line: file.problem.line, message: textProblemMessage(file.problem) });
  return {
    files: [...loose.filter((file) => isWanted(file) && !file.problem), ...built, ...rendered],
    kustomizations,
    kustomization: folder,
    otherFiles,
    hasChart: charts.length > 0,
    used,
  };
}

const filesIn = (files: readonly ImportFile[], folder: string): ReadonlyMap<string, string> =>
  new Map(
    files
      .filter(({ path }) => isBelow(path, folder))
      .map(({ path, text }) => [normalize(path).slice(folder === '.' ? 0 : folder.length + 1), contentOfStored(text)]),
  );

function fieldsOf(text: string): Kustomization {
  const read = tryYaml(text);
  return 'value' in read ? (read.value ?? {}) : {};
}

function includedPaths({ path, text }: ImportFile): string[] {
  const { resources, bases, components, patches, patchesStrategicMerge } = fieldsOf(text);
  const patchFiles = [patches].flat().map((patch) => patch?.path);
  return [resources, bases, components, patchFiles, patchesStrategicMerge]
    .flat()
    .map((entry) => normalize(`${folderOf(path)}/${String(entry)}`));
}

function build(
  files: readonly ImportFile[],
  folder: string,
  problems: ImportProblem[],
  onRead: (file: ImportFile) => void,
): ImportFile[] {
  const byPath = new Map(files.map((file) => [normalize(file.path), file]));
  const readFile = (name: string): string | undefined => {
    const file = byPath.get(normalize(name));
    if (file) onRead(file);
    return file && contentOfStored(file.text);
  };
  const path = normalize(`${folder}/kustomization.yaml`);
  try {
    const context = { readFile, absolutePath: normalize };
    const onIgnored = (file: string, field: string): void => {
      const message = `Kubeglass ignored \`${field}\`. To include it, import the output of \`kubectl kustomize\`.`;
      problems.push({ path: normalize(file), message });
    };
    const text = kustomize({ context, err: () => undefined, allowsAnyFile: true, onIgnored }, folder);
    return [{ path: `${path} (output)`, text }];
  } catch (error) {
    const reason = error instanceof Error ? error.message.replace(/^error: /, '') : String(error);
    problems.push({
      path,
      message: `${reason}. Include every file it refers to, or import the output of \`kubectl kustomize\`.`,
    });
    return [];
  }
}
