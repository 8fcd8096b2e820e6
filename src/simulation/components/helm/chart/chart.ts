import { toYaml, tryYaml } from '../../../../yaml/index.ts';
import { compareStrings } from '../../../apimachinery/equality.ts';
import { textOf } from '../../../apimachinery/go-template/format.ts';
import { copyOf, type Dict, isDict, kindOf, type Value, weightOf } from '../../../apimachinery/go-template/values.ts';
import { gzipContent } from '../../../apimachinery/gzip.ts';
import { limitMessage } from '../../../apimachinery/limit-error.ts';
import { packArchive } from '../../../apimachinery/archive.ts';
import { fail } from '../error.ts';
import { parseVersion } from '../functions/versions.ts';
import { isIgnored } from './glob.ts';
import { ArchiveReader } from './archive-reader.ts';
import { Budget, MAX_STEPS } from '../../../apimachinery/go-template/budget.ts';

/** Texts by their paths in a chart's folder. */
export type ChartFiles = ReadonlyMap<string, string>;

export type Dependency = {
  readonly name: string;
  readonly version?: string;
  readonly repository?: string;
  readonly condition?: string;
  readonly alias?: string;
  readonly tags?: string[];
  readonly 'import-values'?: Value[];
};

/** Chart.yaml. */
export type Metadata = {
  readonly name: string;
  readonly version: string;
  readonly appVersion?: string;
  readonly description?: string;
  readonly icon?: string;
  readonly kubeVersion?: string;
  readonly type?: string;
  readonly annotations?: Dict;
  readonly dependencies?: Dependency[];
};

export interface Chart {
  readonly metadata: Metadata;
  readonly values: Dict;
  /** Sorted, and including the subcharts' files. */
  readonly files: ChartFiles;
  readonly subcharts: readonly Chart[];
}

const MAX_NESTING = 10;
const TEXT_FIELDS = /^(name|version|appVersion|description|icon|kubeVersion|type|repository|condition|alias)$/;

/** Reads a YAML map. Throws a HelmError that starts with `context`. */
export function readMap(text: string, context: string): Dict {
  const parsed = tryYaml(text);
  if ('error' in parsed) fail(`${context}: error converting YAML to JSON: ${parsed.error.message}`);
  const value = (parsed.value ?? {}) as Value;
  return isDict(value) ? copyDict(value) : fail(`${context}: expected a map, but found a ${kindOf(value)}`);
}

export const copyDict = (dict: Dict): Dict => copyOf(dict) as Dict;

/** `version: 1.0` is a number in YAML, which Helm turns into text. */
const withTexts = (fields: Dict): Dict =>
  Object.fromEntries(
    Object.entries(fields).flatMap(([key, value]) =>
      value === null ? [] : [[key, TEXT_FIELDS.test(key) ? textOf(value) : value]],
    ),
  );

function metadataOf(files: ChartFiles): Metadata {
  const fields = withTexts({
    apiVersion: 'v1',
    ...readMap(files.get('Chart.yaml') ?? fail('Chart.yaml file is missing'), 'cannot load Chart.yaml'),
    ...readMap(files.get('requirements.yaml') ?? '', 'cannot load requirements.yaml'),
  });
  for (const name of ['name', 'version']) if (!fields[name]) fail(`validation: chart.metadata.${name} is required`);
  const { name, version, type = 'application', dependencies } = fields as Metadata;
  if (/\/|^\.\.?$/.test(name)) fail(`validation: chart.metadata.name "${name}" is invalid`);
  if (!parseVersion(version)) fail(`validation: chart.metadata.version "${version}" is invalid`);
  if (type !== 'application' && type !== 'library')
    fail('validation: chart.metadata.type must be application or library');
  if (
    dependencies !== undefined &&
    !(Array.isArray(dependencies) && dependencies.every((one) => isDict(one) && one.name))
  )
    fail('validation: chart.metadata.dependencies must be a list of charts, each with a name');
  return { ...fields, ...(dependencies && { dependencies: dependencies.map(withTexts) }) } as Metadata;
}

/** The files whose paths start with `prefix`, without it. */
const filesBelow = (files: ChartFiles, prefix: string): ChartFiles =>
  new Map([...files].flatMap(([path, text]) => (path.startsWith(prefix) ? [[path.slice(prefix.length), text]] : [])));

/** Reads a chart and its subcharts. Throws HelmError or LimitError. Source: helm.sh/docs/topics/charts. */
export function loadChart(
  given: ChartFiles,
  archives = new ArchiveReader(),
  budget = new Budget(MAX_STEPS, "the chart's values are too large"),
  depth = 0,
): Chart {
  if (depth > MAX_NESTING) fail(limitMessage('the subcharts are nested too deeply', `${MAX_NESTING} levels`));
  const rules = (depth === 0 && given.get('.helmignore')) || '';
  const paths = [...given.keys()].filter((path) => !isIgnored(rules, path)).sort(compareStrings);
  const files = new Map(paths.map((path) => [path, given.get(path)!.replace(/^\ufeff/, '')]));
  const subcharts = paths.flatMap((path) => {
    if (/^charts\/[^/_.][^/]*\.tgz$/.test(path))
      return loadChart(archives.read(files.get(path)!, path), archives, budget, depth + 1);
    const folder = /^(charts\/[^/_.][^/]*\/)Chart\.yaml$/.exec(path)?.[1];
    return folder ? loadChart(filesBelow(files, folder), archives, budget, depth + 1) : [];
  });
  const metadata = metadataOf(files);
  const values = readMap(files.get('values.yaml') ?? '', 'cannot load values.yaml');
  budget.spend(weightOf([metadata, values]));
  return { metadata, values, files, subcharts };
}

/** Like `loadChart`, for a folder's files or the content of an archive at `path`. */
export function loadSource(source: ChartFiles | string, path: string, skipsInputChecks = false): Chart {
  const archives = new ArchiveReader(skipsInputChecks);
  return loadChart(typeof source === 'string' ? archives.read(source, path) : source, archives);
}

export const archiveOf = ({ metadata, files }: Chart): string =>
  gzipContent(
    packArchive(
      [...files].map(([path, content]) => ({ path: `${metadata.name}/${path}`, content, isDirectory: false })),
    ),
  );

/** Such as `nginx-1.2.0`. */
export const versionedName = ({ name, version }: Metadata): string => `${name}-${version}`;

/** The files that templates can read as `.Files`. */
export const dataFiles = ({ files }: Chart): ChartFiles =>
  new Map(
    [...files].filter(
      ([path]) => !/^(templates\/|charts\/|(Chart\.(yaml|lock)|values\.(yaml|schema\.json))$)/.test(path),
    ),
  );

export function withMetadata(chart: Chart, changes: Partial<Metadata>): Chart {
  return loadChart(new Map(chart.files).set('Chart.yaml', toYaml({ ...chart.metadata, ...changes })));
}

/** A chart and all of its subcharts. */
export const chartsIn = (chart: Chart): Chart[] => [chart, ...chart.subcharts.flatMap(chartsIn)];

export const missingDependencies = ({ metadata, subcharts }: Chart): Dependency[] =>
  (metadata.dependencies ?? []).filter(({ name }) => !subcharts.some((one) => one.metadata.name === name));
