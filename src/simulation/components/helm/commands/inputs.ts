import { splitDocuments } from '../../../../yaml/index.ts';
import type { Dict } from '../../../apimachinery/go-template/values.ts';
import type { Process } from '../../../engine/index.ts';
import { type Flag, strings, text, texts } from '../../kubectl/arguments/flags.ts';
import { remoteChart } from '../chart/catalog.ts';
import { type Chart, loadSource } from '../chart/chart.ts';
import { chartPasteNotes, pasteNotes, readPastedMap } from '../chart/paste-mistakes.ts';
import { applySet, setFlags } from '../chart/set-values.ts';
import { overlay, payForMerge, valuesBudget } from '../chart/values.ts';
import { type Helm, type HelmContext, isLenient } from '../command.ts';
import { fail, messageOf } from '../error.ts';
import { boolFlags } from '../flags.ts';
import { downloadFlags, urlOf } from './repositories.ts';

export const chartFlags: readonly Flag[] = [
  text('version'),
  text('repo'),
  ...boolFlags('devel pass-credentials verify'),
  ...downloadFlags,
];
export const valueFlags: readonly Flag[] = [strings('values', 'f'), ...setFlags.map((name) => texts(name))];

function filesIn(context: HelmContext, folder: string, prefix = ''): [string, string][] {
  return (context.listFiles(`${folder}/${prefix}`) ?? []).flatMap((name) => {
    const content = context.readFile(`${folder}/${prefix}${name}`);
    return content === undefined ? filesIn(context, folder, `${prefix}${name}/`) : [[prefix + name, content]];
  });
}

/** The chart in a folder or an archive. */
export function localChart({ context }: Helm, path: string): Chart {
  const source = context.readFile(path) ?? (context.listFiles(path) && new Map(filesIn(context, path)));
  if (source === undefined) fail(`path "${path}" not found`);
  const notes = chartPasteNotes(source, path);
  try {
    const chart = loadSource(source, path, isLenient({ context }));
    for (const note of notes) context.onNote?.(note);
    return chart;
  } catch (error) {
    return fail([messageOf(error), ...notes].join('\n'));
  }
}

/** A built-in chart, named as `REPO/CHART`, by its URL, or with `--repo`. */
export function namedChart(helm: Helm, reference: string): Chart {
  const [version, repository] = [helm.flags.text('version'), helm.flags.text('repo')];
  if (repository !== '') return remoteChart(repository, reference, version);
  const slash = reference.lastIndexOf('/');
  if (slash < 0) fail(`non-absolute URLs should be in form of repo_name/path_to_chart, got: ${reference}`);
  const place = reference.slice(0, slash);
  const [name, tag = version] = reference
    .slice(slash + 1)
    .replace(/-(\d[\w.]*)\.tgz$/, ':$1')
    .split(':');
  return remoteChart(place.includes('://') ? place : urlOf(helm, place), name, tag);
}

export function findChart(helm: Helm, reference: string): Chart {
  const { context, flags } = helm;
  const isLocal =
    /^[./]/.test(reference) || (context.listFiles(reference) ?? context.readFile(reference)) !== undefined;
  return isLocal && flags.text('repo') === '' ? localChart(helm, reference) : namedChart(helm, reference);
}

/** The values of `-f` and `--set`. A later one wins. */
export function* givenValues({ context, flags }: Helm): Process<Dict> {
  const read = (path: string): string => context.readFile(path) ?? fail(`open ${path}: no such file or directory`);
  const budget = valuesBudget();
  let values: Dict = {};
  for (const path of flags.list('values')) {
    const download = /^https?:\/\//.test(path) && context.download ? yield* context.download(path) : undefined;
    if (download && 'error' in download) fail(`failed to fetch ${path}: ${download.error}`);
    const content = download?.text ?? (path === '-' ? yield* context.readInput() : read(path));
    const name = path === '-' ? 'the standard input' : path;
    for (const document of splitDocuments(content)) {
      budget.spend(document.firstLine);
      const padded = '\n'.repeat(document.firstLine - 1) + document.text;
      const added = readPastedMap(padded, `failed to parse ${path}`, name);
      for (const note of pasteNotes(padded, name)) context.onNote?.(note);
      payForMerge(budget, values, added);
      values = overlay(values, added);
    }
  }
  for (const flag of setFlags) for (const line of flags.list(flag)) values = applySet(budget, values, flag, line, read);
  return values;
}
