import type { ContainerCall, ToolCall } from './call.ts';
import { human, KIB } from './bytes.ts';
import { optionsOf } from './options.ts';

/** Reads a value from /proc/meminfo, in bytes. */
const memory = ({ files }: ToolCall, name: string): number =>
  Number(new RegExp(`^${name}:\\s*(\\d+)`, 'm').exec(files.read('/proc/meminfo') ?? '')?.[1] ?? '0') * KIB;

/**
 * `free -m` shows the whole machine's memory, even if the container has a lower limit. Source: busybox 1.36
 * procps/free.c (behavior only).
 */
export function free(call: ToolCall, readable = human): number {
  const { options } = optionsOf(call.words);
  const unit = options.has('m') ? KIB * KIB : options.has('g') ? KIB * KIB * KIB : options.has('b') ? 1 : KIB;
  const shown = (bytes: number): string => (options.has('h') ? readable(bytes) : String(Math.floor(bytes / unit)));
  const [total, unused, available] = ['MemTotal', 'MemFree', 'MemAvailable'].map((name) => memory(call, name));
  const cached = memory(call, 'Cached') + memory(call, 'Buffers');
  const line = (title: string, values: readonly number[]): string =>
    `${title.padEnd(7)}${values.map((value) => shown(value).padStart(12)).join('')}\n`;
  call.out(
    `${' '.repeat(7)}${['total', 'used', 'free', 'shared', 'buff/cache', 'available'].map((title) => title.padStart(12)).join('')}\n`,
  );
  call.out(line('Mem:', [total, total - unused - cached, unused, 0, cached, available]));
  call.out(line('Swap:', [0, 0, 0]));
  return 0;
}

export function uptime({ out, world, files }: ContainerCall): number {
  const minutes = Math.floor(world.nowUs() / 60_000_000);
  const time = new Array(3)
    .fill(0)
    .map((_, i) => Math.floor(world.nowUs() / [3_600_000_000, 60_000_000, 1_000_000][i]) % [24, 60, 60][i]);
  const up = minutes < 60 ? `${minutes} min` : `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, '0')}`;
  const load = (files.read('/proc/loadavg') ?? '0.00 0.00 0.00').split(' ').slice(0, 3).join(', ');
  out(` ${time.map((part) => String(part).padStart(2, '0')).join(':')} up ${up},  0 users,  load average: ${load}\n`);
  return 0;
}

/** Prints the machine's CPU count, which a CPU limit doesn't reduce. */
export function nproc({ out, files }: ContainerCall): number {
  out(`${(files.read('/proc/cpuinfo') ?? 'processor').split('processor').length - 1}\n`);
  return 0;
}

/** Prints a single snapshot, like `top -b -n 1`. */
export function top(call: ContainerCall): number {
  const { out, world } = call;
  const [total, unused] = ['MemTotal', 'MemFree'].map((name) => Math.floor(memory(call, name) / KIB));
  out(
    `Mem: ${total - unused}K used, ${unused}K free, 0K shrd, 0K buff, 0K cached\nCPU:   1% usr   0% sys   0% nic  98% idle   0% io   0% irq   0% sirq\nLoad average: 0.08 0.05 0.01 1/212 9\n`,
  );
  out('  PID  PPID USER     STAT   VSZ %VSZ CPU %CPU COMMAND\n');
  for (const { pid, user, command } of world.processes())
    out(`${String(pid).padStart(5)}     0 ${user.padEnd(8)} S     4300   0%   0   0% ${command}\n`);
  return 0;
}

/** `ifconfig` prints the container's network interfaces. */
export function ifconfig({ out, io }: ContainerCall): number {
  out(
    `eth0      Link encap:Ethernet\n          inet addr:${io.ip}  Mask:255.255.255.0\n          UP BROADCAST RUNNING MULTICAST  MTU:1500  Metric:1\n\n`,
  );
  out(
    'lo        Link encap:Local Loopback\n          inet addr:127.0.0.1  Mask:255.0.0.0\n          UP LOOPBACK RUNNING  MTU:65536  Metric:1\n\n',
  );
  return 0;
}

/** Runs in place of installed programs that need a screen or something else that isn't simulated, and says so. */
export function notPlayed({ words, err }: ContainerCall): number {
  const [name] = words;
  const instead = /^(vi|vim|nano)$/.test(name) ? ' Write files with cat > FILE, and change them with sed -i.' : '';
  err(`${name}: Kubeglass does not support this program.${instead}\n`);
  return 1;
}
