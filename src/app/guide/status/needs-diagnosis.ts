import { givenBefore, type ObjectRecord } from '../../../protocol/index.ts';
import { isOwnPod } from '../../../read-cluster/pods.ts';
import { isFailingCall, workloadCalls } from '../../state/queries/calls.ts';
import { troubledServices } from '../../../read-cluster/endpoints.ts';
import type { Store } from '../../state/index.ts';
import { createdUs, isReady, isTerminating } from '../../../read-cluster/objects.ts';
import { hasQueues } from '../../state/queries/traffic.ts';
import type { StatusFacts } from './facts.ts';

/** A pod that isn't Ready after this long may be stuck. */
const STARTING_US = 8_000_000;

/**
 * Whether something may be wrong, the load was changed, or the user wrote an object that may have a mistake.
 * The test is quick and errs toward yes. The diagnosis is downloaded and run only if it passes.
 */
export function needsDiagnosis({ world, marks, session, activity, playback }: Store, facts: StatusFacts): boolean {
  const { nowUs, users, actions, outage, preset } = facts;
  if (activity.current.kind !== 'sandbox' || playback.getState().topology?.storm) return false;
  // The opening is one node's loss of power, and its steps tell all of it.
  const given = givenBefore(session.file);
  // A command is logged a frame before its action's record arrives.
  const [first, second] = session.file.commands.slice(given, given + 2).map(({ command }) => command);
  const isOpening =
    actions.length === 0
      ? !first || (!second && first.type === 'fault' && first.fault === 'power-off')
      : !preset && actions.length === 1 && actions[0]!.params['fault'] === 'power-off' && actions[0]!.count === 1;
  if (given > 0 && !session.isServed && isOpening && !outage) return false;
  const isSuspect = (record: ObjectRecord): boolean => {
    const { type, involvedObject, status } = record.object;
    if (record.resource === 'events') return type === 'Warning' && involvedObject?.kind !== 'Node';
    if (!isOwnPod(record) || (status?.phase === 'Succeeded' && !isTerminating(record))) return false;
    return record.pod!.restarts > 0 || (!isReady(record) && nowUs - createdUs(record) > STARTING_US);
  };
  return (
    users === 'failing' ||
    users === 'down' ||
    outage !== undefined ||
    !!facts.commandFailed ||
    marks.lastBefore(nowUs, ({ method }) => /^(dns|network-policy)\./.test(method)) !== undefined ||
    troubledServices(world, world.byResource.keys('services')).length > 0 ||
    workloadCalls(world, nowUs).some(isFailingCall) ||
    marks.actsUntil(nowUs).some(({ kind }) => kind === 'fault') ||
    actions.some(
      ({ kind, params }) =>
        /^(load|autoscale|create|expose|rollout|change|import)$/.test(kind) || params['fault'] !== undefined,
    ) ||
    hasQueues(world) ||
    ['events', 'pods'].some((resource) => world.byResource.keys(resource).some((key) => isSuspect(world.object(key)!)))
  );
}
