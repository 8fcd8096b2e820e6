import { encodeBase64 } from '../../../apimachinery/base64.ts';
import {
  copyOf,
  type Dict,
  entry,
  fn,
  isDict,
  metered,
  withMethods,
} from '../../../apimachinery/go-template/values.ts';
import { apiVersionOf } from '../../../apimachinery/group.ts';
import { splitNames } from '../../../contracts/support.ts';
import { type Mapping } from '../../kubectl/arguments/mapping.ts';
import { fail } from '../error.ts';
import { yamlOf } from '../functions/encodings.ts';
import { baseName } from '../functions/strings.ts';
import { parseVersion } from '../functions/versions.ts';
import type { Chart, ChartFiles } from './chart.ts';
import { matchesGlob } from './glob.ts';

// The built-in objects of a template. Source: helm.sh/docs/chart_template_guide/builtin_objects.

export const HELM_VERSION = 'v4.2.0';

export interface Capabilities {
  /** Such as `v1.37.2`. */
  readonly kubeVersion: string;
  /** Such as `apps/v1` and `apps/v1/Deployment`. */
  readonly apiVersions: readonly string[];
}

export const apiVersionsOf = (mappings: readonly Mapping[]): string[] => [
  ...new Set(mappings.flatMap((mapping) => [apiVersionOf(mapping), `${apiVersionOf(mapping)}/${mapping.kind}`])),
];

export function capabilitiesObject({ kubeVersion, apiVersions }: Capabilities): Dict {
  const { major, minor } = parseVersion(kubeVersion) ?? fail(`invalid kube version '${kubeVersion}'`);
  const Version = kubeVersion.replace(/^v?/, 'v');
  const text = fn('', () => Version);
  return {
    KubeVersion: withMethods(
      { Version, Major: String(major), Minor: String(minor) },
      { GitVersion: text, String: text },
    ),
    APIVersions: withMethods([...apiVersions], {
      Has: fn('s', (version) => apiVersions.includes(version), { call: 5 }),
    }),
    HelmVersion: { Version: HELM_VERSION },
  };
}

const goNames: Readonly<Record<string, string>> = { apiVersion: 'APIVersion', url: 'URL' };
const capitalized = (fields: Dict): Dict =>
  Object.fromEntries(
    Object.entries(fields).map(([key, value]) => [
      entry(goNames, key) ?? key.replace(/^./, (letter) => letter.toUpperCase()),
      Array.isArray(value) ? value.map((item) => (isDict(item) ? capitalized(item) : item)) : copyOf(value),
    ]),
  ) as Dict;

export const chartObject = ({ metadata }: Chart, IsRoot: boolean): Dict => ({
  ...Object.fromEntries(
    splitNames('AppVersion Condition Description Home Icon KubeVersion Tags Type').map((name) => [name, '']),
  ),
  ...Object.fromEntries(splitNames('Dependencies Keywords Maintainers Sources').map((name) => [name, []])),
  Annotations: {},
  Deprecated: false,
  ...capitalized(metadata),
  IsRoot,
});

export function filesObject(files: ChartFiles): Dict {
  const Get = fn('s', (path) => files.get(path) ?? '');
  const asData = (encode: (text: string) => string) =>
    metered('', (budget) => {
      for (const [path, text] of files) budget.spend(20 + path.length + text.length);
      return yamlOf(Object.fromEntries([...files].map(([path, text]) => [baseName(path), encode(text)])));
    });
  const Glob = metered('s', (budget, pattern) => {
    budget.spend(30);
    budget.spendOnce(pattern, 300 + pattern.length * (100 + pattern.length / 8));
    for (const path of files.keys()) budget.spend(10 + pattern.length * (1 + path.length / 32));
    return filesObject(new Map([...files].filter(([path]) => matchesGlob(pattern, path))));
  });
  const Lines = metered('s', (budget, path) => {
    budget.spend((files.get(path)?.length ?? 0) / 8);
    return files.get(path)?.replace(/\n$/, '').split('\n') ?? [];
  });
  return withMethods(Object.fromEntries(files), {
    Get,
    GetBytes: Get,
    Glob,
    Lines,
    AsConfig: asData(String),
    AsSecrets: asData(encodeBase64),
  });
}
