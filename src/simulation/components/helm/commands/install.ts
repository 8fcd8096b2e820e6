import { toYaml } from '../../../../yaml/index.ts';
import { type Dict, isTrue, toPlain } from '../../../apimachinery/go-template/values.ts';
import { isAlreadyExists } from '../../../apimachinery/status.ts';
import { formatTime } from '../../../apimachinery/time.ts';
import { splitNames } from '../../../contracts/support.ts';
import type { Process } from '../../../engine/index.ts';
import { bool, duration, type Flag, int, optional, strings, text } from '../../kubectl/arguments/flags.ts';
import { placeOf } from '../../kubectl/session.ts';
import { type Chart, readMap } from '../chart/chart.ts';
import { definitionsOf, type Document, joinDocuments, sortDocuments } from '../chart/manifests.ts';
import { overlay, withDependencies } from '../chart/values.ts';
import { checked, type Command, type Helm, isDryRun } from '../command.ts';
import { fail } from '../error.ts';
import { unixSeconds } from '../functions/dates.ts';
import { baseName } from '../functions/strings.ts';
import { applyMethod, deploy, removeRelease, rollBack, rollsBack } from '../release/deploy.ts';
import { resourcesIn } from '../release/resources.ts';
import { historyOf, type Release, storedChart } from '../release/storage.ts';
import { readiness, waitFor } from '../release/wait.ts';
import { completeChart } from './dependencies.ts';
import { chartFlags, givenValues, valueFlags } from './inputs.ts';
import { computedValues, outputFlag, printRelease } from './output.ts';
import { render } from './rendering.ts';

const hookFlags = [
  bool('no-hooks'),
  duration('timeout', '5m0s'),
  optional('wait', 'watcher'),
  optional('dry-run', 'client'),
];
const applyFlags = [
  ...hookFlags,
  ...splitNames('wait-for-jobs force-conflicts force-replace cleanup-on-fail').map((name) => bool(name)),
  { ...bool('force'), deprecated: 'use --force-replace instead' },
  optional('server-side', 'true', 'auto'),
  int('history-max', 10),
];
const deployFlags = [
  ...valueFlags,
  ...chartFlags,
  ...applyFlags,
  ...splitNames(`create-namespace dependency-update rollback-on-failure take-ownership skip-crds hide-notes hide-secret
    render-subchart-notes skip-schema-validation disable-openapi-validation`).map((name) => bool(name)),
  { ...bool('atomic'), deprecated: 'use --rollback-on-failure instead' },
  text('description'),
  strings('labels', 'l'),
  outputFlag,
];
export const installFlags: readonly Flag[] = [
  ...deployFlags,
  bool('generate-name', 'g'),
  text('name-template'),
  bool('replace'),
];

/** The release name in the arguments or the flags, or '' if there is none. */
export function releaseName({ args, flags, session }: Helm): string {
  if (args.length > 1)
    return flags.bool('generate-name') ? fail('cannot set --generate-name and also specify a name') : args[0];
  return (
    flags.text('name-template') ||
    (flags.bool('generate-name') ? `${baseName(args[0]).split('.')[0] || 'chart'}-${unixSeconds(session.nowUs)}` : '')
  );
}

export function installableChart(helm: Helm): Chart {
  const chart = completeChart(helm, helm.args.at(-1)!);
  return chart.metadata.type === 'library' ? fail('library charts are not installable') : chart;
}

/** Renders the revision that follows `history`. `current` is the one that it upgrades. */
function* nextRevision(
  helm: Helm,
  name: string,
  chart: Chart,
  values: Dict,
  history: readonly Release[],
  current?: Release,
): Process<Release> {
  const { flags, session } = helm;
  const [version, now] = [(history.at(-1)?.version ?? 0) + 1, formatTime(session.nowUs)];
  const outputs = yield* render(helm, {
    chart,
    values,
    name,
    revision: version,
    isUpgrade: current !== undefined,
    isOnline: true,
  });
  const { documents, hooks } = sortDocuments(outputs);
  const notes = [...outputs].filter(([path]) =>
    flags.bool('render-subchart-notes')
      ? path.endsWith('/NOTES.txt')
      : path === `${chart.metadata.name}/templates/NOTES.txt`,
  );
  const isHidden = ({ manifest }: Document): boolean =>
    flags.bool('hide-secret') && isDryRun(helm) && readMap(manifest, '')['kind'] === 'Secret';
  return {
    name,
    info: {
      first_deployed: current?.info.first_deployed ?? now,
      last_deployed: now,
      description:
        flags.text('description') || `${isDryRun(helm) ? 'Dry run' : current ? 'Upgrade' : 'Install'} complete`,
      status: current ? 'pending-upgrade' : 'pending-install',
      notes: notes.map(([, content]) => content).join('\n') || undefined,
    },
    chart: storedChart(chart),
    config: isTrue(values) ? (toPlain(values) as Dict) : undefined,
    manifest: joinDocuments(
      documents.map((one) =>
        isHidden(one) ? { ...one, manifest: '# HIDDEN: The Secret output has been suppressed' } : one,
      ),
    ),
    hooks,
    version,
    namespace: session.namespace,
    apply_method: applyMethod(helm, current),
    labels: {
      ...current?.labels,
      ...Object.fromEntries(flags.list('labels').map((pair) => pair.split('=') as [string, string])),
    },
  };
}

/** Creates objects that don't belong to the release, unless they exist. */
function* createMissing(helm: Helm, manifest: string): Process<void> {
  const resources = yield* resourcesIn(helm, manifest);
  for (const { mapping, namespace, name, object } of resources) {
    const reply = yield* helm.session.send({
      ...placeOf(mapping, namespace),
      verb: 'create',
      body: object,
      query: { fieldManager: 'helm' },
    });
    if (!isAlreadyExists(reply)) checked(reply, `failed to create ${mapping.kind} ${name}`);
  }
  yield* waitFor(helm, resources, readiness(false));
}

function printResult(helm: Helm, release: Release): void {
  const hasValues = helm.flags.bool('debug');
  printRelease(helm, release, {
    hasValues,
    hasManifest: hasValues || isDryRun(helm),
    hidesNotes: helm.flags.bool('hide-notes'),
  });
}

function* install(helm: Helm, name: string, replaces: boolean): Process<void> {
  const {
    flags,
    session: { namespace },
  } = helm;
  const [given, values] = [installableChart(helm), yield* givenValues(helm)];
  const chart = withDependencies(given, values);
  const history = yield* historyOf(helm, name);
  if (isDryRun(helm)) return printResult(helm, yield* nextRevision(helm, name, chart, values, []));
  if (history.length > 0 && !(replaces && /^(uninstalled|failed)$/.test(history.at(-1)!.info.status)))
    fail('release name check failed: cannot reuse a name that is still in use');
  if (!flags.bool('skip-crds')) yield* createMissing(helm, joinDocuments(definitionsOf(chart)));
  const release = yield* nextRevision(helm, name, chart, values, history);
  if (flags.bool('create-namespace'))
    yield* createMissing(
      helm,
      toYaml({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace, labels: { name: namespace } } }),
    );
  const problem = yield* deploy(helm, 'install', release, history);
  if (problem === undefined) return printResult(helm, release);
  if (!rollsBack(helm)) fail(problem);
  yield* removeRelease(helm, [...history, release]);
  fail(`release ${name} failed, and has been uninstalled due to rollback-on-failure being set: ${problem}`);
}

/** Without a flag, an upgrade keeps the earlier values only if it's given none at all. */
function upgradeInputs({ flags }: Helm, chart: Chart, given: Dict, current: Release): readonly [Chart, Dict] {
  const { config = {} } = current;
  if (flags.bool('reset-values')) return [chart, given];
  if (flags.bool('reuse-values')) return [{ ...chart, values: computedValues(current) }, overlay(config, given)];
  return [chart, flags.bool('reset-then-reuse-values') || !isTrue(given) ? overlay(config, given) : given];
}

function* upgrade(helm: Helm): Process<void> {
  const {
    flags,
    session,
    args: [name],
  } = helm;
  const say = (line: string): void => void (flags.text('output') === 'table' && session.line(line));
  const history = yield* historyOf(helm, name);
  const status = history.at(-1)?.info.status ?? 'uninstalled';
  if (status === 'uninstalled' && flags.bool('install')) {
    say(`Release "${name}" does not exist. Installing it now.`);
    return yield* install(helm, name, true);
  }
  if (status.startsWith('uninstall')) fail(`"${name}" has no deployed releases`);
  if (status.startsWith('pending')) fail('another operation (install/upgrade/rollback) is in progress');
  const current = history.findLast(({ info }) => info.status === 'deployed') ?? history.at(-1)!;
  const [chart, values] = upgradeInputs(helm, installableChart(helm), yield* givenValues(helm), current);
  const release = yield* nextRevision(helm, name, withDependencies(chart, values), values, history, current);
  const problem = isDryRun(helm) ? undefined : yield* deploy(helm, 'upgrade', release, history, current);
  if (problem === undefined)
    return (say(`Release "${name}" has been upgraded. Happy Helming!`), printResult(helm, release));
  if (!rollsBack(helm) || current.info.status === 'failed') fail(problem);
  yield* rollBack(helm, name, current.version);
  fail(`release ${name} failed, and has been rolled back due to rollback-on-failure being set: ${problem}`);
}

export const installCommands: readonly Command[] = [
  {
    name: 'install',
    usage: '[NAME] CHART',
    summary: 'Install a chart as a new release',
    flags: installFlags,
    failure: 'INSTALLATION FAILED',
    *run(helm) {
      yield* install(
        helm,
        releaseName(helm) || fail('must either provide a name or specify --generate-name'),
        helm.flags.bool('replace'),
      );
    },
  },
  {
    name: 'upgrade',
    usage: 'RELEASE CHART',
    summary: "Change a release's chart or values",
    flags: [
      ...deployFlags,
      bool('install', 'i'),
      bool('reuse-values'),
      bool('reset-values'),
      bool('reset-then-reuse-values'),
    ],
    failure: 'UPGRADE FAILED',
    run: upgrade,
  },
  {
    name: 'rollback',
    usage: 'RELEASE [REVISION]',
    summary: 'Deploy an earlier revision again',
    flags: applyFlags,
    *run(helm) {
      const [name, revision = '0'] = helm.args;
      if (!/^\d+$/.test(revision)) fail(`could not convert revision to a number: "${revision}"`);
      yield* rollBack(helm, name, Number(revision));
      helm.session.line('Rollback was a success! Happy Helming!');
    },
  },
  {
    name: 'uninstall|un|del|delete',
    usage: 'RELEASE...',
    summary: 'Delete releases and their objects',
    flags: [...hookFlags, bool('keep-history'), bool('ignore-not-found'), text('cascade'), text('description')],
    *run(helm) {
      for (const name of helm.args) {
        const history = yield* historyOf(helm, name);
        if (history.length === 0 && !helm.flags.bool('ignore-not-found'))
          fail(`uninstall: Release not loaded: ${name}: release: not found`);
        const kept = history.length === 0 || isDryRun(helm) ? [] : yield* removeRelease(helm, history);
        const lines = kept.map((one) => `[${one.mapping.kind}] ${one.name}\n`).join('');
        helm.session.line(
          `${lines && `These resources were kept due to the resource policy:\n${lines}\n`}release "${name}" uninstalled`,
        );
      }
    },
  },
];
