import { formatTime } from '../../../apimachinery/time.ts';
import type { Process } from '../../../engine/index.ts';
import { type Helm, isDryRun, isLenient } from '../command.ts';
import { fail, messageOf } from '../error.ts';
import { runHooks } from './hooks.ts';
import {
  applyResource,
  checkOwnership,
  deleteResource,
  findSame,
  liveObject,
  ownedResources,
  policyOf,
  type Resource,
} from './resources.ts';
import { deleteRevision, historyOf, type Release, saveRevision, supersede } from './storage.ts';
import { readiness, waitFor } from './wait.ts';

export type Operation = 'install' | 'upgrade' | 'rollback';

const subjects = { install: 'Release', upgrade: 'Upgrade', rollback: 'Rollback' };

export const rollsBack = ({ flags }: Helm): boolean => flags.bool('rollback-on-failure') || flags.bool('atomic');
export const waits = (helm: Helm): boolean =>
  rollsBack(helm) || /^(watcher|legacy|true)$/.test(helm.flags.text('wait'));

/** An upgrade or a rollback keeps the earlier revision's method, unless `--server-side` says otherwise. */
export function applyMethod(helm: Helm, earlier?: Release): 'ssa' | 'csa' {
  const { flags } = helm;
  const isServerSide =
    flags.text('server-side') === 'auto' ? !earlier || earlier.apply_method === 'ssa' : flags.bool('server-side');
  if (isLenient(helm)) checkForceFlags(helm, isServerSide);
  return isServerSide ? 'ssa' : 'csa';
}

/** Helm checks these only when it updates objects, so the revision is stored as failed. */
function checkForceFlags(helm: Helm, isServerSide: boolean): void {
  const { flags } = helm;
  if (isServerSide && (flags.bool('force-replace') || flags.bool('force')))
    fail('invalid operation: cannot use server-side apply and force replace together');
  if (!isServerSide && flags.bool('force-conflicts') && !isLenient(helm))
    fail('invalid client update option(s): forceConflicts enabled when serverSideApply disabled');
}

/** The objects after and before a revision, and those that a cleanup deletes. Throws HelmError if one is taken. */
export function* plan(
  helm: Helm,
  operation: Operation,
  release: Release,
  current?: Release,
): Process<Record<'wanted' | 'before' | 'created', Resource[]>> {
  const [wanted, before] = [yield* ownedResources(helm, release), current ? yield* ownedResources(helm, current) : []];
  const added = wanted.filter((resource) => !findSame(before, resource));
  if (operation !== 'rollback')
    return {
      wanted,
      before,
      created: yield* checkOwnership(helm, release, added, operation === 'install' ? 'install' : 'update'),
    };
  const created: Resource[] = [];
  for (const resource of helm.flags.bool('cleanup-on-fail') ? added : [])
    if (!(yield* liveObject(helm, resource))) created.push(resource);
  return { wanted, before, created };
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
  const { wanted, before, created } = yield* plan(helm, operation, release, current);
  if (operation !== 'rollback')
    info.description = operation === 'install' ? 'Initial install underway' : 'Preparing upgrade';
  const latest = history.at(-1);
  if (operation === 'install' && latest?.info.status === 'uninstalled')
    yield* supersede(helm, latest, 'superseded by new release');
  yield* saveRevision(helm, release, 'create');
  function* markFailed(problem: string): Process<void> {
    [info.status, info.description] = ['failed', `${subjects[operation]} "${release.name}" failed: ${problem}`];
    yield* saveRevision(helm, release);
  }
  helm.onInterrupt = markFailed('context canceled');
  const isTrimmed = operation === 'upgrade' || (operation === 'rollback' && !rollsBack(helm));
  const kept = isTrimmed ? yield* trimHistory(helm, history) : history;
  let stage: 'hooks' | 'update' | 'wait' = 'hooks';
  try {
    yield* runHooks(helm, release, `pre-${operation}`);
    stage = 'update';
    if (operation !== 'install' || created.length < wanted.length)
      checkForceFlags(helm, release.apply_method === 'ssa');
    yield* update(helm, release, wanted, before);
    stage = 'wait';
    if (waits(helm)) yield* waitFor(helm, wanted, readiness(helm.flags.bool('wait-for-jobs')));
    stage = 'hooks';
    yield* runHooks(helm, release, `post-${operation}`);
  } catch (error) {
    // A rollback stays pending if a hook fails, and supersedes the current revision even if the update fails.
    const isRollback = operation === 'rollback' && !isLenient(helm);
    if (!isRollback || stage !== 'hooks') yield* markFailed(messageOf(error));
    if (isRollback && stage === 'update' && current && kept.includes(current)) yield* supersede(helm, current);
    helm.onInterrupt = undefined;
    const cleansUp = isRollback ? stage === 'update' : operation === 'upgrade';
    if (cleansUp && helm.flags.bool('cleanup-on-fail'))
      for (const resource of created) yield* deleteResource(helm, resource);
    return messageOf(error);
  }
  for (const old of kept)
    if (operation === 'upgrade' ? old === current : operation === 'rollback' && old.info.status === 'deployed')
      yield* supersede(helm, old);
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
    if (live && policyOf(live) !== 'keep') yield* deleteResource(helm, resource);
  }
}

/** Deploys an earlier revision's manifest as a new revision. Revision 0 is the one before the latest. */
export function* rollBack(helm: Helm, name: string, revision: number): Process<void> {
  const history = yield* historyOf(helm, name);
  const latest = history.at(-1) ?? fail('release: not found');
  const wanted = revision || latest.version - 1;
  const target = history.find(({ version }) => version === wanted) ?? fail(`release has no ${wanted} version`);
  const [{ first_deployed }, { notes }] = [latest.info, target.info];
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
