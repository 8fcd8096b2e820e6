import type { Container } from '../../../contracts/cri.ts';
import { type KubeletContext, type PodObject, KubeletComponent } from '../context.ts';

const LOGS = 'var/log/pods';

/**
 * Tracks how many times each container was started. The runtime knows this for its existing containers, and after a
 * reboot it's derived from log file names. A hollow node writes no logs. Source: kubernetes v1.32
 * pkg/kubelet/kuberuntime/kuberuntime_container.go, calcRestartCountByLogDir.
 */
export class Attempts extends KubeletComponent {
  private readonly logs: Map<string, Map<string, number>>;

  constructor(context: KubeletContext) {
    super(context);
    const { disk } = context.self.machine;
    let logs = disk.get(LOGS) as Map<string, Map<string, number>> | undefined;
    if (!logs) disk.set(LOGS, (logs = new Map<string, Map<string, number>>()));
    this.logs = logs;
  }

  /** Returns the restart count of the container that is about to be created. */
  next(pod: PodObject, name: string, before: Container | undefined): number {
    const last = before?.attempt ?? this.logs.get(pod.metadata.uid!)?.get(name);
    return last === undefined ? 0 : last + 1;
  }

  /** Records that the container exists. One that couldn't be created has no log file, so it doesn't count. */
  record({ metadata: { uid } }: PodObject, name: string, attempt: number): void {
    if (this.context.isHollow()) return;
    const files = this.logs.get(uid!);
    if (files) files.set(name, attempt);
    else this.logs.set(uid!, new Map([[name, attempt]]));
  }

  forget(uid: string): void {
    this.logs.delete(uid);
  }
}
