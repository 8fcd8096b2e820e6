import { toYaml } from '../../../../yaml/index.ts';
import { type Dict, isTrue, toPlain } from '../../../apimachinery/go-template/values.ts';
import { isAlreadyExists } from '../../../apimachinery/status.ts';
import { formatTime } from '../../../apimachinery/time.ts';
import { splitNames } from '../../../contracts/support.ts';
import type { Process } from '../../../engine/index.ts';
import { placeOf } from '../../kubectl/session.ts';
import { type Chart, readMap } from '../chart/chart.ts';
import { definitionsOf, type Document, joinDocuments, sortDocuments } from '../chart/manifests.ts';
import { withDependencies, withEarlier } from '../chart/values.ts';
import { checked, type Command, type Helm, isDryRun, isLenient } from '../command.ts';
import { fail, messageOf } from '../error.ts';
import { unixSeconds } from '../functions/dates.ts';
import { baseName } from '../functions/strings.ts';
import { applyMethod, deploy, plan, rollBack, rollsBack } from '../release/deploy.ts';
import { resourcesIn } from '../release/resources.ts';
import { historyOf, type Release, storedChart } from '../release/storage.ts';
import { removeRelease } from '../release/uninstall.ts';
import { readiness, waitFor } from '../release/wait.ts';
import { completeChart } from './dependencies.ts';
import { givenValues } from './inputs.ts';
import {
  installFlags,
  lenientDeployFlags,
  lenientRollbackFlags,
  lenientUninstallFlags,
  rollbackFlags,
  uninstallFlags,
  upgradeFlags,
} from './install-flags.ts';
import { computedValues, printRelease } from './output.ts';
import { render, renderName } from './rendering.ts';

const SYSTEM_LABELS = 'name owner status version createdAt modifiedAt';

/** The release name in the arguments or the flags, or '' if there is none. `fallback` wins over `--generate-name`. */
export function releaseName(helm: Helm, fallback = ''): string {
  const { args, flags, session } = helm;
  if (args.length > 1) {
    if (flags.bool('generate-name')) fail('cannot set --generate-name and also specify a name');
    if (flags.text('name-template') && !isLenient(helm)) fail('cannot set --name-template and also specify a name');
    return args[0];
  }
  const generates = flags.bool('generate-name') && !fallback;
  return (
    renderName(helm) ||
    (generates ? `${baseName(args[0]).split('.')[0] || 'chart'}-${unixSeconds(session.nowUs)}` : fallback)
  );
}

const givenLabels = ({ flags }: Helm): Record<string, string> =>
  Object.fromEntries(flags.list('labels').map((pair) => pair.split('=') as [string, string]));

function checkOptions(helm: Helm): void {
  if (isLenient(helm)) return;
  if (helm.flags.bool('hide-secret') && !isDryRun(helm)) fail('hiding Kubernetes secrets requires a dry-run mode');
  if (splitNames(SYSTEM_LABELS).some((name) => name in givenLabels(helm)))
    fail(`user supplied labels contains system reserved label name. System labels: [${SYSTEM_LABELS}]`);
}

export function installableChart(helm: Helm): Chart {
  const chart = completeChart(helm, helm.args.at(-1)!);
  if ((chart.metadata as Dict)['deprecated'] === true) helm.session.err('level=WARN msg="this chart is deprecated"\n');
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
    // An installation that replaces a release gets its number after it's rendered.
    revision: current || isLenient(helm) ? version : 1,
    isUpgrade: current !== undefined,
    isOnline: true,
  });
  const { documents, hooks } = sortDocuments(outputs, helm.context.onNote);
  const latest = current && history.at(-1);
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
    apply_method: applyMethod(helm, latest),
    labels: Object.fromEntries(
      Object.entries({ ...latest?.labels, ...givenLabels(helm) }).filter(([, value]) => !current || value !== 'null'),
    ),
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

/** Makes the checks of a dry run that can ask the server. */
function* tryOut(helm: Helm, release: Release, current?: Release): Process<undefined> {
  if (current || helm.flags.text('dry-run') === 'server')
    yield* plan(helm, current ? 'upgrade' : 'install', release, current);
  return undefined;
}

function* install(helm: Helm, name: string, replaces: boolean): Process<void> {
  const {
    flags,
    session: { namespace },
  } = helm;
  checkOptions(helm);
  const [given, values] = [installableChart(helm), yield* givenValues(helm)];
  const chart = withDependencies(given, values);
  const history = yield* historyOf(helm, name);
  if (isDryRun(helm)) {
    const release = yield* nextRevision(helm, name, chart, values, []);
    yield* tryOut(helm, release);
    return printResult(helm, release);
  }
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
  try {
    yield* removeRelease(helm, [...history, release]);
  } catch (error) {
    fail(`an error occurred while uninstalling the release. original install error: ${problem}: ${messageOf(error)}`);
  }
  fail(`release ${name} failed, and has been uninstalled due to rollback-on-failure being set: ${problem}`);
}

/** Without a flag, an upgrade keeps the earlier values only if it's given none at all. */
function upgradeInputs(helm: Helm, chart: Chart, given: Dict, current: Release): readonly [Chart, Dict] {
  const { flags } = helm;
  const merged = withEarlier(current.config ?? {}, given);
  if (flags.bool('reset-values')) return [chart, given];
  if (flags.bool('reuse-values')) return [{ ...chart, values: computedValues(current) }, merged];
  return [chart, flags.bool('reset-then-reuse-values') || !isTrue(given) ? merged : given];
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
  checkOptions(helm);
  if (status.startsWith('uninstall')) fail(`"${name}" has no deployed releases`);
  if (status.startsWith('pending')) fail('another operation (install/upgrade/rollback) is in progress');
  const current = history.findLast(({ info }) => info.status === 'deployed') ?? history.at(-1)!;
  const [chart, values] = upgradeInputs(helm, installableChart(helm), yield* givenValues(helm), current);
  const release = yield* nextRevision(helm, name, withDependencies(chart, values), values, history, current);
  const problem = isDryRun(helm)
    ? yield* tryOut(helm, release, current)
    : yield* deploy(helm, 'upgrade', release, history, current);
  if (problem === undefined)
    return (say(`Release "${name}" has been upgraded. Happy Helming!`), printResult(helm, release));
  if (!rollsBack(helm)) fail(problem);
  const original = `original upgrade error: ${problem}`;
  const target =
    history.findLast(({ info }) => info.status === 'deployed' || info.status === 'superseded') ??
    fail(`unable to find a previously successful release when attempting to rollback. ${original}`);
  try {
    yield* rollBack(helm, name, target.version);
  } catch (error) {
    fail(`an error occurred while rolling back the release. ${original}: ${messageOf(error)}`);
  }
  fail(`release ${name} failed, and has been rolled back due to rollback-on-failure being set: ${problem}`);
}

export const installCommands: readonly Command[] = [
  {
    name: 'install',
    usage: '[NAME] CHART',
    summary: 'Install a chart as a new release',
    flags: installFlags,
    lenientFlags: lenientDeployFlags,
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
    flags: upgradeFlags,
    lenientFlags: lenientDeployFlags,
    failure: 'UPGRADE FAILED',
    run: upgrade,
  },
  {
    name: 'rollback',
    usage: 'RELEASE [REVISION]',
    summary: 'Deploy an earlier revision again',
    flags: rollbackFlags,
    lenientFlags: lenientRollbackFlags,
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
    flags: uninstallFlags,
    lenientFlags: lenientUninstallFlags,
    *run(helm) {
      for (const name of helm.args) {
        const history = yield* historyOf(helm, name);
        if (history.length === 0 && !helm.flags.bool('ignore-not-found'))
          fail(`${isDryRun(helm) ? '' : `uninstall: Release not loaded: ${name}: `}release: not found`);
        const kept = history.length === 0 || isDryRun(helm) ? [] : yield* removeRelease(helm, history);
        const lines = kept.map((one) => `[${one.mapping.kind}] ${one.name}\n`).join('');
        helm.session.line(
          `${lines && `These resources were kept due to the resource policy:\n${lines}\n`}release "${name}" uninstalled`,
        );
      }
    },
  },
];
