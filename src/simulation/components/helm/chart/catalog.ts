import { type Dict, entry, isDict, isTrue } from '../../../apimachinery/go-template/values.ts';
import { builtInCharts } from '../built-in/index.ts';
import { SUBSTITUTE } from '../built-in/substitute.ts';
import { fail } from '../error.ts';
import { meets, parseVersion } from '../functions/versions.ts';
import { type Chart, loadChart, withMetadata } from './chart.ts';
import { overlay } from './values.ts';

const bare = (url: string): string => url.replace(/^https?:\/\/|\/$/g, '');

/** The built-in charts of the repository at a URL. */
export function chartsAt(url: string): Chart[] {
  return builtInCharts
    .filter(({ repositories }) => repositories.some((one) => bare(one) === bare(url)))
    .map(({ files }) => loadChart(new Map(Object.entries(files))));
}

export const isSubstitute = ({ metadata }: Chart): boolean => metadata.annotations?.[SUBSTITUTE] === 'true';

export const substituteNote = ({ metadata }: Chart): string =>
  `this ${metadata.name} chart is a small substitute for the real one.`;

export const howToBring = (reference: string): string =>
  `Kubeglass doesn't download charts, and has substitutes only for ${builtInCharts.map(({ name }) => name).join(', ')}. ` +
  `For another chart, run "helm pull ${reference} --untar" on your computer, drop the folder on the terminal, and use its path.`;

/** A built-in chart, which takes on whichever version is asked for. Throws HelmError if there is none. */
export function remoteChart(url: string, name: string, constraint = ''): Chart {
  const reference = url.startsWith('oci://') ? `${url}/${name}` : `${name} --repo ${url}`;
  const chart =
    chartsAt(url).find(({ metadata }) => metadata.name === name) ??
    fail(`chart "${name}" isn't available. ${howToBring(reference)}`);
  if (constraint === '' || meets(chart.metadata.version, constraint)) return chart;
  const version = parseVersion(/\d[\w.+*-]*/.exec(constraint)?.[0].replace(/\.[xX*]/g, '.0') ?? '')?.version;
  if (version === undefined || !meets(version, constraint))
    fail(`chart "${name}" matching ${constraint} not found. Name one version, such as ${chart.metadata.version}.`);
  return withMetadata(chart, { version });
}

/** The paths of the given values that a substitute, or a substitute among the subcharts, doesn't have. */
export function unreadValues(chart: Chart, given: Dict): string[] {
  const unknownIn = (defaults: Dict, values: Dict): string[] =>
    Object.entries(values).flatMap(([key, value]) => {
      const known = entry(defaults, key);
      if (known === undefined) return key;
      return isDict(known) && isTrue(known) && isDict(value) && key !== 'resources'
        ? unknownIn(known, value).map((path) => `${key}.${path}`)
        : [];
    });
  if (isSubstitute(chart)) return unknownIn({ enabled: true, ...chart.values }, given);
  return chart.subcharts.flatMap((subchart) => {
    const { name } = subchart.metadata;
    const own = entry(overlay(chart.values, given), name);
    return isDict(own) ? unreadValues(subchart, own).map((path) => `${name}.${path}`) : [];
  });
}
