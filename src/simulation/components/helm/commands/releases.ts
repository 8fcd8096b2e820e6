import { toYaml } from '../../../../yaml/index.ts';
import { compareStrings } from '../../../apimachinery/equality.ts';
import { isSelectorError, parseSelector } from '../../../apimachinery/label-selector-parser.ts';
import { compileGoRegExp } from '../../../apimachinery/regexp/safe-regexp.ts';
import type { ApiQuery, Table } from '../../../apimachinery/request.ts';
import { isStatusFailure } from '../../../apimachinery/status.ts';
import { outputOf } from '../../../contracts/kubelet.ts';
import { splitNames } from '../../../contracts/support.ts';
import type { Process } from '../../../engine/index.ts';
import { bool, duration, type Flag, int, strings, text } from '../../kubectl/arguments/flags.ts';
import { builtIn, type Mapping } from '../../kubectl/arguments/mapping.ts';
import type { LogAnswer } from '../../kubectl/commands/log-text.ts';
import { printTable } from '../../kubectl/printers/table.ts';
import { placeOf } from '../../kubectl/session.ts';
import { versionedName } from '../chart/chart.ts';
import { joinDocuments } from '../chart/manifests.ts';
import { checked, type Command, type Helm } from '../command.ts';
import { fail, messageOf } from '../error.ts';
import { GO_LAYOUT } from '../functions/dates.ts';
import { runHooks } from '../release/hooks.ts';
import { resourcesIn } from '../release/resources.ts';
import { findRevision, historyOf, listRevisions, type Release, saveRevision } from '../release/storage.ts';
import { computedValues, outputFlag, printAs, printRelease, shownTime, table } from './output.ts';

const STATES = splitNames('deployed failed pending superseded uninstalled uninstalling');

const chartColumns = ({ info, chart: { metadata } }: Release) => ({
  status: info.status,
  chart: versionedName(metadata),
  app_version: metadata.appVersion ?? '',
});

function* list(helm: Helm): Process<void> {
  const { flags, session } = helm;
  const filter = compileGoRegExp(flags.text('filter'));
  if (typeof filter === 'string') fail(filter);
  const selector = parseSelector(flags.text('selector'));
  if (isSelectorError(selector)) fail(selector.error);
  const states = STATES.filter((state) => flags.bool(state));
  const all = yield* listRevisions(helm, flags.bool('all-namespaces') ? '' : session.namespace);
  const latest =
    states.join() === 'superseded'
      ? all
      : [...new Map(all.map((one) => [`${one.namespace}/${one.name}`, one])).values()];
  const keyOf = ({ name, namespace, info }: Release): string =>
    flags.bool('date') ? info.last_deployed : `${name} ${namespace}`;
  const rows = latest
    .filter(
      ({ name, info }) => filter.test(name) && (states.length === 0 || states.includes(info.status.split('-')[0])),
    )
    .filter(({ labels }) => selector.matches(labels))
    .sort((a, b) => compareStrings(keyOf(a), keyOf(b)) * (flags.bool('reverse') ? -1 : 1))
    .slice(flags.int('offset'))
    .slice(0, flags.int('max') > 0 ? flags.int('max') : undefined)
    .map((one) => ({
      name: one.name,
      namespace: one.namespace,
      revision: String(one.version),
      updated: shownTime(one.info.last_deployed, flags.text('time-format')),
      ...chartColumns(one),
    }));
  if (flags.bool('short'))
    return printAs(
      helm,
      rows.map(({ name }) => name),
      rows.map(({ name }) => `${name}\n`).join(''),
    );
  const header = flags.bool('no-headers')
    ? []
    : [['NAME', 'NAMESPACE', 'REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION']];
  printAs(helm, rows, table([...header, ...rows.map((row) => Object.values(row))]));
}

function* history(helm: Helm): Process<void> {
  const revisions = yield* historyOf(helm, helm.args[0]);
  if (revisions.length === 0) fail('release: not found');
  const rows = revisions.slice(Math.max(0, revisions.length - helm.flags.int('max'))).map((one) => ({
    revision: one.version,
    updated: one.info.last_deployed,
    ...chartColumns(one),
    description: one.info.description,
  }));
  const cells = rows.map((row) =>
    Object.values({ ...row, updated: shownTime(row.updated) }).map((cell) => String(cell).replaceAll('\n', ' ')),
  );
  printAs(helm, rows, table([['REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION', 'DESCRIPTION'], ...cells]));
}

/** The release's objects and their pods, as `kubectl get` lists them. */
function* resourceTables(helm: Helm, release: Release): Process<string> {
  const tables = new Map<string, Table>();
  function* add(title: string, mapping: Mapping, namespace: string, query: ApiQuery): Process<void> {
    const found = checked(
      yield* helm.session.send<Table>({ ...placeOf(mapping, namespace), verb: 'list', query, accept: 'table' }),
      title,
    );
    if (found.rows.length > 0)
      tables.set(title, { ...found, rows: [...(tables.get(title)?.rows ?? []), ...found.rows] });
  }
  for (const { mapping, namespace, name, object } of yield* resourcesIn(helm, release.manifest)) {
    yield* add(`${mapping.version}/${mapping.kind}`, mapping, namespace, { fieldSelector: `metadata.name=${name}` });
    const labelSelector = Object.entries(object.spec?.selector?.matchLabels ?? {})
      .map((pair) => pair.join('='))
      .join();
    if (mapping.group === 'apps' && labelSelector)
      yield* add('v1/Pod(related)', builtIn('', 'pods'), namespace, { labelSelector });
  }
  return [...tables].map(([title, found]) => `==> ${title}\n${printTable(found, {}).trimEnd()}\n\n`).join('');
}

/** `name=a` runs only the tests that are named, and `!name=a` skips one. */
const passesFilter = (filters: readonly string[], name: string): boolean =>
  !filters.includes(`!name=${name}`) &&
  (filters.includes(`name=${name}`) || !filters.some((one) => one.startsWith('name=')));

function* test(helm: Helm): Process<void> {
  const release = yield* findRevision(helm, helm.args[0]);
  const hooks = release.hooks.filter(({ name }) => passesFilter(helm.flags.list('filter'), name));
  let [logs, problem] = ['', ''];
  function* readLogs(): Process<void> {
    for (const { name } of hooks.filter(({ kind, events }) => kind === 'Pod' && events.includes('test'))) {
      const reply = yield* helm.session.send<LogAnswer>({
        ...placeOf(builtIn('', 'pods'), release.namespace),
        verb: 'get',
        name,
        subresource: 'log',
        body: {},
      });
      logs += `POD LOGS: ${name}\n${isStatusFailure(reply) ? reply.message : outputOf(reply.lines)}\n`;
    }
  }
  try {
    yield* runHooks(helm, { ...release, hooks }, 'test', helm.flags.bool('logs') ? readLogs() : undefined);
  } catch (error) {
    problem = messageOf(error);
  }
  yield* saveRevision(helm, release);
  printRelease(helm, release, { hidesNotes: true });
  helm.session.out(logs && `\n${logs}`);
  if (problem) fail(problem);
}

function printMetadata(
  helm: Helm,
  { name, namespace, version: revision, info, chart: { metadata }, labels, apply_method: applyMethod }: Release,
): void {
  const { version, appVersion = '', annotations, dependencies } = metadata;
  const pairs = (fields: object = {}): string =>
    Object.entries(fields)
      .map((pair) => pair.join('='))
      .sort(compareStrings)
      .join();
  const data = {
    name,
    chart: metadata.name,
    version,
    appVersion,
    annotations,
    labels,
    dependencies,
    namespace,
    revision,
    status: info.status,
    deployedAt: info.last_deployed,
    applyMethod,
  };
  const shown = {
    ...data,
    annotations: pairs(annotations),
    labels: pairs(labels),
    dependencies: dependencies?.map((one) => one.name).join() ?? '',
    applyMethod: `${applyMethod === 'ssa' ? 'server' : 'client'}-side apply`,
  };
  printAs(
    helm,
    data,
    Object.entries(shown)
      .map(([key, value]) => `${key.replace(/[A-Z]/, '_$&').toUpperCase()}: ${value}\n`)
      .join(''),
  );
}

function printValues(helm: Helm, release: Release): void {
  const [title, values] = helm.flags.bool('all')
    ? ['COMPUTED', computedValues(release)]
    : ['USER-SUPPLIED', release.config ?? null];
  printAs(helm, values, `${title} VALUES:\n${toYaml(values)}`);
}

const getter = (
  part: string,
  summary: string,
  print: (helm: Helm, release: Release) => void,
  flags: readonly Flag[] = [],
): Command => ({
  name: `get ${part}`,
  usage: 'RELEASE',
  summary,
  flags: [int('revision'), ...flags],
  *run(helm) {
    print(helm, yield* findRevision(helm, helm.args[0]));
  },
});

export const releaseCommands: readonly Command[] = [
  {
    name: 'list|ls',
    usage: '',
    summary: 'List releases',
    flags: [
      bool('all-namespaces', 'A'),
      bool('short', 'q'),
      bool('date', 'd'),
      bool('reverse', 'r'),
      bool('no-headers'),
      text('filter', 'f'),
      text('selector', 'l'),
      int('max', 256, 'm'),
      int('offset'),
      text('time-format', undefined, GO_LAYOUT),
      outputFlag,
      ...STATES.map((state) => bool(state)),
    ],
    lenientFlags: [bool('all', 'a')],
    run: list,
  },
  {
    name: 'history|hist',
    usage: 'RELEASE',
    summary: "List a release's revisions",
    flags: [int('max', 256), outputFlag],
    run: history,
  },
  {
    name: 'status',
    usage: 'RELEASE',
    summary: "Show a release's state and objects",
    flags: [int('revision'), outputFlag],
    *run(helm) {
      const release = yield* findRevision(helm, helm.args[0]);
      printRelease(helm, release, { resources: yield* resourceTables(helm, release) });
    },
  },
  getter('values', 'Print the values that a release was given, or with --all, also the defaults', printValues, [
    bool('all', 'a'),
    outputFlag,
  ]),
  getter('manifest', "Print a release's rendered objects", ({ session }, { manifest }) => session.line(manifest)),
  getter('hooks', "Print a release's hooks", ({ session }, { hooks }) => session.out(joinDocuments(hooks))),
  getter('notes', "Print a release's notes", ({ session }, { info }) =>
    session.out(info.notes ? `NOTES:\n${info.notes}\n` : ''),
  ),
  getter('metadata', "Print a release's chart, revision and status", printMetadata, [outputFlag]),
  getter(
    'all',
    'Print everything about a release',
    (helm, release) => printRelease(helm, release, { hasChart: true, hasValues: true, hasManifest: true }),
    [text('template')],
  ),
  {
    name: 'test',
    usage: 'RELEASE',
    summary: "Run a release's test hooks",
    flags: [bool('logs'), strings('filter'), duration('timeout', '5m0s')],
    run: test,
  },
];
