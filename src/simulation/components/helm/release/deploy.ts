import { formatTime } from '../../../apimachinery/time.ts';
import type { Process } from '../../../engine/index.ts';
import { type Helm, isDryRun } from '../command.ts';
import { fail, messageOf } from '../error.ts';
import { runHooks } from './hooks.ts';
import {
  applyResource,
  checkOwnership,
  deleteResource,
  findSame,
  isKept,
  liveObject,
  ownedResources,
  type Resource,
  resourcesIn,
} from './resources.ts';
import { deleteRevision, historyOf, type Release, saveRevision } from './storage.ts';
import { deletion, readiness, waitFor } from './wait.ts';

export type Operation = 'install' | 'upgrade' | 'rollback';

const subjects = { install: 'Release', upgrade: 'Upgrade', rollback: 'Rollback' };

export const rollsBack = ({ flags }: Helm): boolean => flags.bool('rollback-on-failure') || flags.bool('atomic');
const waits = (helm: Helm): boolean => rollsBack(helm) || /^(watcher|legacy|true)$/.test(helm.flags.text('wait'));

/** An upgrade or a rollback keeps the earlier revision's method, unless `--server-side` says otherwise. */
export function applyMethod({ flags }: Helm, earlier?: Release): 'ssa' | 'csa' {
  const isServerSide =
    flags.text('server-side') === 'auto' ? !earlier || earlier.apply_method === 'ssa' : flags.bool('server-side');
  if (isServerSide && (flags.bool('force-replace') || flags.bool('force')))
    fail('invalid operation: cannot use server-side apply and force replace together');
  return isServerSide ? 'ssa' : 'csa';
}

/**
 * Stores a new revision, and changes the cluster from `current` to it. Returns the reason if that fails, after marking
 * the revision as failed. Throws HelmError if the revision can't be stored.
 */
export function* deploy(
  helm: Helm,
  operation: Operation,
  release: Release,
  history: readonly Release[],
  current?: Release,
): Process<string | undefined> {
  const { info } = release;
  const { description } = info;
  const [wanted, before] = [yield* ownedResources(helm, release), current ? yield* ownedResources(helm, current) : []];
  const added = wanted.filter((resource) => !findSame(before, resource));
  if (operation !== 'rollback') {
    yield* checkOwnership(helm, release, added, operation === 'install' ? 'install' : 'update');
    info.description = operation === 'install' ? 'Initial install underway' : 'Preparing upgrade';
  }
  yield* saveRevision(helm, release, 'create');
  function* markFailed(problem: string): Process<void> {
    [info.status, info.description] = ['failed', `${subjects[operation]} "${release.name}" failed: ${problem}`];
    yield* saveRevision(helm, release);
  }
  helm.onInterrupt = markFailed('context canceled');
  const kept = yield* trimHistory(helm, history);
  try {
    yield* runHooks(helm, release, `pre-${operation}`);
    yield* update(helm, release, wanted, before);
    if (waits(helm)) yield* waitFor(helm, wanted, readiness(helm.flags.bool('wait-for-jobs')));
    yield* runHooks(helm, release, `post-${operation}`);
  } catch (error) {
    yield* markFailed(messageOf(error));
    helm.onInterrupt = undefined;
    if (helm.flags.bool('cleanup-on-fail')) for (const resource of added) yield* deleteResource(helm, resource);
    return messageOf(error);
  }
  for (const old of kept.filter(
    (one) => one.info.status === 'deployed' || (operation === 'upgrade' && one === current),
  ))
    yield* saveRevision(helm, { ...old, info: { ...old.info, status: 'superseded' } });
  [info.status, info.description] = ['deployed', description];
  yield* saveRevision(helm, release);
  return (helm.onInterrupt = undefined);
}

/** Makes room for one revision within `--history-max`. Returns those that are left. */
function* trimHistory(helm: Helm, history: readonly Release[]): Process<Release[]> {
  const max = helm.flags.int('history-max');
  const excess = history
    .filter(({ info }) => info.status !== 'deployed')
    .slice(0, max > 0 ? Math.max(0, history.length + 1 - max) : 0);
  for (const old of excess) yield* deleteRevision(helm, old);
  return history.filter((one) => !excess.includes(one));
}

/** One object that fails doesn't stop the others, but then nothing is deleted. */
function* update(
  helm: Helm,
  release: Release,
  wanted: readonly Resource[],
  before: readonly Resource[],
): Process<void> {
  const problems: string[] = [];
  for (const resource of wanted) {
    try {
      yield* applyResource(helm, release, resource, findSame(before, resource)?.object);
    } catch (error) {
      problems.push(messageOf(error));
    }
  }
  if (problems.length > 0) fail(problems.join(' && '));
  for (const resource of before.filter((one) => !findSame(wanted, one))) {
    const live = yield* liveObject(helm, resource);
    if (live && !isKept(live)) yield* deleteResource(helm, resource);
  }
}

/** Deploys an earlier revision's manifest as a new revision. Revision 0 is the one before the latest. */
export function* rollBack(helm: Helm, name: string, revision: number): Process<void> {
  const history = yield* historyOf(helm, name);
  const latest = history.at(-1) ?? fail('release: not found');
  const wanted = revision || latest.version - 1;
  const target = history.find(({ version }) => version === wanted) ?? fail(`release has no ${wanted} version`);
  const { first_deployed, notes } = target.info;
  const release: Release = {
    ...target,
    version: latest.version + 1,
    apply_method: applyMethod(helm, target),
    info: {
      first_deployed,
      notes,
      last_deployed: formatTime(helm.session.nowUs),
      status: 'pending-rollback',
      description: `Rollback to ${wanted}`,
    },
  };
  const problem = isDryRun(helm) ? undefined : yield* deploy(helm, 'rollback', release, history, latest);
  if (problem !== undefined) fail(problem);
}

const cascades = new Map(
  Object.entries({ background: 'Background', foreground: 'Foreground', orphan: 'Orphan' } as const),
);

/** Deletes the latest revision's objects, and the history. Returns the objects that a resource policy keeps. */
export function* removeRelease(helm: Helm, history: readonly Release[]): Process<Resource[]> {
  const { flags } = helm;
  const release = history.at(-1)!;
  const { info } = release;
  const cascade =
    cascades.get(flags.text('cascade') || 'background') ??
    fail('--cascade must be "background", "foreground", or "orphan"');
  const resources = info.status === 'uninstalled' ? [] : yield* resourcesIn(helm, release.manifest);
  if (info.status !== 'uninstalled') {
    yield* runHooks(helm, release, 'pre-delete');
    [info.status, info.description, info.deleted] = [
      'uninstalling',
      'Deletion in progress (or silently failed)',
      formatTime(helm.session.nowUs),
    ];
    yield* saveRevision(helm, release);
    const doomed = resources.filter(({ object }) => !isKept(object)).reverse();
    for (const resource of doomed) yield* deleteResource(helm, resource, cascade);
    if (waits(helm)) yield* waitFor(helm, doomed, deletion);
    yield* runHooks(helm, release, 'post-delete');
    [info.status, info.description] = ['uninstalled', flags.text('description') || 'Uninstallation complete'];
  }
  if (flags.bool('keep-history')) yield* saveRevision(helm, release);
  else for (const old of history) yield* deleteRevision(helm, old);
  return resources.filter(({ object }) => isKept(object));
}
