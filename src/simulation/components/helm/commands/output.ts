import { toYaml } from '../../../../yaml/index.ts';
import type { Dict } from '../../../apimachinery/go-template/values.ts';
import { parseTime } from '../../../apimachinery/time.ts';
import { type Flag, text } from '../../kubectl/arguments/flags.ts';
import { joinDocuments } from '../chart/manifests.ts';
import { withDefaults } from '../chart/values.ts';
import type { Helm } from '../command.ts';
import { formatLayout } from '../functions/dates.ts';
import type { Release } from '../release/storage.ts';

export const outputFlag: Flag = text('output', 'o', 'table');

/** Helm's tables pad every cell, and separate the cells with tabs. */
export function table(rows: readonly (readonly string[])[]): string {
  const widths = rows[0]?.map((_, column) => Math.max(...rows.map((row) => row[column].length)));
  // The last column isn't padded, because one long description would make every row wrap.
  return rows
    .map((row) => `${row.map((cell, i) => (i < row.length - 1 ? cell.padEnd(widths[i]) : cell)).join('\t')}\n`)
    .join('');
}

/** Cuts a cell to `--max-col-width`. */
export function shortened({ flags }: Helm, cell: string): string {
  const width = flags.int('max-col-width') || Infinity;
  return cell.length > width ? `${cell.slice(0, width - 3)}...` : cell;
}

/** Prints `data` for `-o json` and `-o yaml`, and otherwise `plain`. */
export function printAs({ flags, session }: Helm, data: unknown, plain: string): void {
  const format = flags.text('output');
  session.out(format === 'json' ? `${JSON.stringify(data)}\n` : format === 'yaml' ? toYaml(data) : plain);
}

export const shownTime = (time = '', layout = 'Mon Jan _2 15:04:05 2006'): string =>
  formatLayout(layout, parseTime(time) || 0);

export const computedValues = ({ chart, config = {} }: Release): Dict => withDefaults(chart.values ?? {}, config);

interface Sections {
  readonly hasChart?: boolean;
  readonly hasValues?: boolean;
  readonly hasManifest?: boolean;
  readonly hidesNotes?: boolean;
  readonly resources?: string;
}

function testLines({ hooks }: Release): string[] {
  const tests = hooks.filter(({ events }) => events.includes('test'));
  if (tests.length === 0) return ['TEST SUITE: None'];
  return tests
    .filter(({ last_run }) => last_run.started_at)
    .flatMap(({ name, last_run }) => [
      `TEST SUITE:     ${name}`,
      `Last Started:   ${shownTime(last_run.started_at)}`,
      `Last Completed: ${shownTime(last_run.completed_at)}`,
      `Phase:          ${last_run.phase}`,
    ]);
}

export function printRelease(
  helm: Helm,
  release: Release,
  { hasChart, hasValues, hasManifest, hidesNotes, resources }: Sections,
): void {
  const {
    info,
    chart: { metadata },
  } = release;
  const lines = [
    `NAME: ${release.name}`,
    `LAST DEPLOYED: ${shownTime(info.last_deployed)}`,
    `NAMESPACE: ${release.namespace}`,
    `STATUS: ${info.status}`,
    `REVISION: ${release.version}`,
    hasChart && `CHART: ${metadata.name}\nVERSION: ${metadata.version}\nAPP_VERSION: ${metadata.appVersion ?? ''}`,
    `DESCRIPTION: ${info.description}`,
    resources && `RESOURCES:\n${resources}`,
    ...testLines(release),
    hasValues &&
      `USER-SUPPLIED VALUES:\n${toYaml(release.config ?? null)}\nCOMPUTED VALUES:\n${toYaml(computedValues(release))}`,
    hasManifest && `HOOKS:\n${joinDocuments(release.hooks)}MANIFEST:\n${release.manifest}`,
    !hidesNotes && info.notes && `NOTES:\n${info.notes.trim()}`,
  ];
  printAs(helm, { ...release, labels: undefined }, `${lines.filter(Boolean).join('\n')}\n`);
}
