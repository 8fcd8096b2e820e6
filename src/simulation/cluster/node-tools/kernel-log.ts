import type { Machine } from '../../engine/index.ts';
import { KERNEL_VERSION, type OomKill, runningKernel } from '../../linux/index.ts';
import type { Entry } from './journal.ts';

export interface KernelEntry extends Entry {
  readonly level: 'err' | 'warn' | 'notice' | 'info';
}

const MAX_NAME = 15;

/**
 * The kernel's messages since the machine booted, oldest first. Source: Linux 6.8 mm/oom_kill.c, for the wording.
 * Differs: the kernel log has only the boot message and the last 50 OOM kills of the current boot, without stack traces
 * or task lists. A kill names the container's first process with UID 0, counts all of the container's memory as its
 * `anon-rss`, and has no QoS class in its cgroup path.
 */
export function kernelLog(machine: Machine): readonly KernelEntry[] {
  const kernel = runningKernel(machine);
  if (!kernel) return [];
  const text = `Linux version ${KERNEL_VERSION} (gcc 13.2.0, GNU ld 2.42) #52 SMP PREEMPT_DYNAMIC`;
  return [{ atUs: kernel.bootedAtUs, source: 'kernel', level: 'notice', text }, ...kernel.oomKills.flatMap(entriesOf)];
}

function entriesOf({ atUs, scope, pid, command, cgroup, heldBytes, oomScoreAdj }: OomKill): readonly KernelEntry[] {
  const entry = (level: KernelEntry['level'], text: string): KernelEntry => ({ atUs, source: 'kernel', level, text });
  const name = /([^/: ]*)(?:[: ]|$)/.exec(command)![1].slice(0, MAX_NAME);
  const [, podCgroup, id] = /^(.*?)\/?([^/]*)$/.exec(cgroup)!;
  const [constraint, where, reason] =
    scope === 'machine'
      ? ['NONE', 'global_oom', 'Out of memory']
      : ['MEMCG', `oom_memcg=${scope === 'pod' ? podCgroup : cgroup}`, 'Memory cgroup out of memory'];
  const kilobytes = Math.floor(heldBytes / 1_024);
  // One 4 KiB page table maps 2 MiB.
  const tables = 4 * Math.ceil(kilobytes / 2_048);
  const invoked = `${name} invoked oom-killer: gfp_mask=0xcc0(GFP_KERNEL), order=0, oom_score_adj=${oomScoreAdj}`;
  return [
    // In the other scopes, the process that asked for memory may not be the one that was killed.
    ...(scope === 'container' ? [entry('warn', invoked)] : []),
    entry(
      'info',
      `oom-kill:constraint=CONSTRAINT_${constraint},nodemask=(null),cpuset=${id},mems_allowed=0,${where},task_memcg=${cgroup},task=${name},pid=${pid},uid=0`,
    ),
    entry(
      'err',
      `${reason}: Killed process ${pid} (${name}) total-vm:${kilobytes}kB, anon-rss:${kilobytes}kB, file-rss:0kB, shmem-rss:0kB, UID:0 pgtables:${tables}kB oom_score_adj:${oomScoreAdj}`,
    ),
  ];
}
