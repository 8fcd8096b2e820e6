import { kernelOf } from '../../../linux/index.ts';
import type { KubeletContext } from '../context.ts';

const MAX_NAME = 15;

/**
 * Records an event when a process is killed because the node is out of memory. A container that exceeds its own limit
 * is reported in its pod's status instead. Source: kubernetes v1.32 pkg/kubelet/oom/oom_watcher_linux.go, Start.
 */
export function watchOutOfMemory({ self, options: { nodeName }, recorder }: KubeletContext): void {
  kernelOf(self.engine, self.machine).onOutOfMemory = ({ pid, options }) => {
    if (!self.alive) return;
    const name = /([^/: ]*)(?:[: ]|$)/.exec(options.command)![1].slice(0, MAX_NAME);
    recorder.eventAbout(
      { kind: 'Node', name: nodeName, uid: nodeName },
      'Warning',
      'SystemOOM',
      `System OOM encountered, victim process: ${name}, pid: ${pid}`,
    );
    self.why('kubelet.system-oom', `nodes/${nodeName}`, { process: name });
  };
}
