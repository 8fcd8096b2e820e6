import { givenBefore, type TrafficInspection } from '../../protocol/index.ts';
import type { RunningSession } from '../../simulation/cluster/running-session.ts';
import { nodeScaling } from './node-scaling.ts';

/** Long enough for a queue to fill or drain. */
const QUEUE_US = 13_000_000;
/** A change reaches an HPA within two scrapes and one sync, and it has finished scaling up after a few more. */
const [FIRST_DECISION_US, LAST_DECISION_US] = [45_000_000, 90_000_000];

function hasUsers({ cluster }: RunningSession): boolean {
  const users = cluster.assembly.actors.get('users/traffic')?.inspect?.() as TrafficInspection | undefined;
  return users?.streams.some(({ requestsPerSecond }) => requestsPerSecond > 0) ?? false;
}

/**
 * How the cluster is responding to its users' load in free play. `adapting`: queues or an HPA are reacting, which is
 * worth watching. `steady`: nothing more will happen. Undefined if something else decides the pace.
 */
export function loadPhase(run: RunningSession): 'adapting' | 'steady' | undefined {
  const { cluster, observer, log } = run;
  const { nowUs, topology } = cluster;
  const last = log.at(-1);
  if (!last || last.command.type === 'fault' || topology.storm) return undefined;
  if (log.length === givenBefore({ commands: log, topology })) return 'steady';
  const autoscalers = cluster.objects('horizontalpodautoscalers');
  if ((autoscalers.length === 0 && last.command.type !== 'traffic') || !hasUsers(run)) return undefined;
  const [sinceUs, nodes] = [nowUs - last.atUs, nodeScaling(run)];
  if (nodes === 'growing') return 'adapting';
  if (sinceUs < (autoscalers.length > 0 ? FIRST_DECISION_US : QUEUE_US)) return 'adapting';
  const waitsToScaleDown = autoscalers.some(
    ({ spec, status }) =>
      status?.currentReplicas > spec.minReplicas &&
      status.conditions?.some(({ reason }: { reason?: string }) => reason === 'ScaleDownStabilized'),
  );
  if (waitsToScaleDown || observer.waits.upcoming(nowUs).some(([, kind]) => kind !== 'progress-deadline'))
    return undefined;
  if (autoscalers.length > 0 && sinceUs < LAST_DECISION_US) return 'adapting';
  const isWaiting = nodes === 'waiting' || cluster.hasBusyTerminal || observer.waits.hasSilentNode(nowUs);
  return isWaiting || observer.pendingWork.isProgressing(nowUs, 'horizontalpodautoscalers') ? undefined : 'steady';
}
