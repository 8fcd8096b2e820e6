import type { WaitKey } from '../../simulation/cluster/observe/waits.ts';
import type { RunningSession } from '../../simulation/cluster/running-session.ts';

/** Long enough after a command for a missed heartbeat to start a wait, and for a leader's Lease to expire. */
const AFTER_COMMAND_US = 18_000_000;
/** Long enough after a decision for the next one, such as the taint that follows NotReady. */
const AFTER_DECISION_US = 6_000_000;
/** After these waits, the same thing is still wrong. */
const FUTILE: ReadonlySet<WaitKey> = new Set(['back-off', 'image-pull-back-off', 'progress-deadline']);
/** Without one of these, no controller acts when a wait ends. */
const ESSENTIAL = ['etcd', 'kube-apiserver', 'kube-controller-manager'];

function isControlPlaneDown({ cluster }: RunningSession): boolean {
  const actors = [...cluster.assembly.actors.values()];
  return ESSENTIAL.some((name) => {
    const instances = actors.filter(({ component }) => component === name);
    return instances.length > 0 && instances.every(({ state }) => state !== 'running');
  });
}

/** Whether something is wrong and waiting won't change it. Racing on would only push its start out of view. */
export function hasSettled(run: RunningSession): boolean {
  const { nowUs, hasBusyTerminal, topology } = run.cluster;
  const { highlights, pendingWork, waits } = run.observer;
  const last = run.log.at(-1);
  if (!last || hasBusyTerminal || topology.storm || nowUs - last.atUs < AFTER_COMMAND_US) return false;
  if (nowUs - (highlights.latest?.atUs ?? 0) < AFTER_DECISION_US) return false;
  if (isControlPlaneDown(run)) return true;
  if (topology.autoscaler || pendingWork.isProgressing(nowUs) || waits.hasSilentNode(nowUs)) return false;
  const isWrong = last.command.type === 'fault' || pendingWork.exists(nowUs);
  return isWrong && waits.upcoming(nowUs).every(([, kind]) => FUTILE.has(kind));
}
