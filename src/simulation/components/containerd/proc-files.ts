import type { ProgramIdentity } from '../../contracts/programs.ts';
import { cpuWeight, identityOf, type Kernel, KERNEL_VERSION, memoryInfo, processStatus } from '../../linux/index.ts';
import type { Runtime } from './runtime.ts';
import type { ContainerRecord } from './store.ts';

type Read = (path: string) => string | undefined;
/** A file that's generated when it's read, because most of these are never read. */
type LiveFile = readonly [path: string, text: () => string];

/** Resolves the identity that a container runs as, using its own /etc/passwd and /etc/group. */
export const identityIn = ({ status: { user = 'root', security } }: ContainerRecord, read: Read): ProgramIdentity =>
  identityOf({ user, ...security }, read('/etc/passwd') ?? '', read('/etc/group') ?? '');

/** With `ignoresPermissions`, a program has the capabilities that servers and tools need, whatever its pod drops. */
export function identitySeenBy({ options }: Runtime, identity: ProgramIdentity): ProgramIdentity {
  if (!options.leniency?.ignoresPermissions) return identity;
  const needed = ['CHOWN', 'SETUID', 'SETGID', 'SYS_CHROOT', 'NET_RAW'];
  const capabilities = new Set([...identity.capabilities, ...needed]);
  return { ...identity, capabilities, bounding: capabilities };
}

/** Returns the container's /proc files for its main process and for the machine. */
export function procFiles(record: ContainerRecord): readonly LiveFile[] {
  const { status, program } = record;
  const { security } = status;
  const words = program.words ?? [...status.command, ...status.args];
  const process = (): string =>
    processStatus({
      ...identityIn(record, (path) => program.files?.get(path)),
      name: (words[0] ?? status.name).split('/').at(-1)!,
      pid: 1,
      memoryBytes: program.memoryBytes,
      canGainPrivileges: security?.canGainPrivileges !== false,
    });
  return [
    ['/proc/1/status', process],
    ['/proc/1/cmdline', () => words.map((word) => `${word}\0`).join('')],
    ['/proc/1/environ', () => status.env.map(({ name, value }) => `${name}=${value}\0`).join('')],
    ['/proc/self/status', process],
    ['/proc/version', () => `Linux version ${KERNEL_VERSION} (gcc 13.2.0, GNU ld 2.42) #52 SMP PREEMPT_DYNAMIC\n`],
  ];
}

const UNLIMITED = 'max';
const PERIOD_US = 100_000;
const LEAST_QUOTA_US = 1_000;

/**
 * Returns the files that show the machine's memory and CPUs and the container's own limits and usage. Source: Linux
 * Documentation/admin-guide/cgroup-v2.rst.
 */
export function hardwareFiles({ kernel }: Runtime, record: ContainerRecord): readonly LiveFile[] {
  const { processors, bootedAtUs, actor } = kernel;
  const count = Math.max(1, Math.floor(processors.millicores / 1_000));
  const processor = (i: number): string =>
    `processor\t: ${i}\nvendor_id\t: GenuineIntel\nmodel name\t: Intel(R) Xeon(R) CPU @ 2.20GHz\ncpu MHz\t\t: 2200.000\ncache size\t: 56320 KB\n\n`;
  const seconds = (): number => Math.floor((actor.engine.nowUs - bootedAtUs) / 1_000_000);
  return [
    ['/proc/meminfo', () => memoryInfo(kernel)],
    ['/proc/cpuinfo', () => Array.from({ length: count }, (_, i) => processor(i)).join('')],
    ['/proc/loadavg', () => '0.08 0.05 0.01 1/212 9\n'],
    ['/proc/uptime', () => `${seconds()}.00 ${seconds() * count}.00\n`],
    ['/sys/fs/cgroup/memory.max', () => `${record.status.memoryLimitBytes || UNLIMITED}\n`],
    ['/sys/fs/cgroup/cpu.max', () => `${quotaOf(record.status.cpuLimitMillicores)} ${PERIOD_US}\n`],
    ...usageFiles(kernel, record),
  ];
}

const quotaOf = (limitMillicores: number): number | string =>
  limitMillicores > 0 ? Math.max(LEAST_QUOTA_US, (limitMillicores * PERIOD_US) / 1_000) : UNLIMITED;

/**
 * Differs: a container's `/sys/fs/cgroup` has only `cpu.max`, `cpu.stat`, `cpu.weight`, `memory.current` and
 * `memory.max`, and `cpu.stat` counts all CPU time as user time.
 */
const usageFiles = (kernel: Kernel, record: ContainerRecord): readonly LiveFile[] => [
  ['/sys/fs/cgroup/memory.current', () => `${record.process?.heldBytes ?? record.program.memoryBytes}\n`],
  ['/sys/fs/cgroup/cpu.weight', () => `${cpuWeight(record.status.cpuShare?.requestMillicores ?? 0)}\n`],
  ['/sys/fs/cgroup/cpu.stat', () => cpuStat(kernel, record)],
];

function cpuStat(kernel: Kernel, { process }: ContainerRecord): string {
  const usedUs = process ? kernel.usedUs(process) : 0;
  const throttling = process && kernel.cpuOf(process).throttling?.(kernel.actor.engine.nowUs);
  const { periods = 0, throttledPeriods = 0, throttledUs = 0 } = throttling ?? {};
  return `usage_usec ${usedUs}\nuser_usec ${usedUs}\nsystem_usec 0\nnr_periods ${periods}\nnr_throttled ${throttledPeriods}\nthrottled_usec ${throttledUs}\nnr_bursts 0\nburst_usec 0\n`;
}
