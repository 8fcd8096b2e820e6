import { refuses } from '../../contracts/leniency.ts';
import type { ProgramIo, ProgramSpace } from '../../contracts/programs.ts';
import { notSimulatedNote } from '../../contracts/support.ts';
import { baseName, exists } from '../shell/world.ts';
import { human, humanRoundedUp, KIB } from './bytes.ts';
import type { ContainerCall, ToolCall } from './call.ts';
import { optionsOf } from './options.ts';

const DEV: ProgramSpace = {
  device: 'tmpfs',
  type: 'tmpfs',
  mountPoint: '/dev',
  isReadOnly: false,
  totalBytes: 64 * KIB * KIB,
  usedBytes: 0,
};

/** The root, what the runtime mounts into every container, and the pod's volumes. */
function fileSystems({ files }: ProgramIo): readonly ProgramSpace[] {
  const [root, ...volumes] = files.mounted();
  const node = { ...root, device: '/dev/vda1', type: 'ext4' };
  const usual = [
    DEV,
    { ...DEV, device: 'shm', mountPoint: '/dev/shm' },
    ...['/etc/hosts', '/etc/hostname', '/etc/resolv.conf'].map((mountPoint) => ({ ...node, mountPoint })),
  ];
  return [root, ...usual.filter(({ mountPoint }) => !files.isVolume(mountPoint)), ...volumes];
}

/** The file systems that `df` reports. */
export interface Mounts {
  readonly all: readonly ProgramSpace[];
  readonly spaceAt: (path: string) => ProgramSpace;
}

/** `df` in a container. */
export function df(call: ContainerCall): number {
  const all = fileSystems(call.io);
  const spaceAt: Mounts['spaceAt'] = (path) => all.find((one) => one.mountPoint === path) ?? call.io.files.space(path);
  return reportSpace(call, { all, spaceAt }, false);
}

/** `df [-hkmT] [PATH…]`, laid out like GNU's or BusyBox's. */
export function reportSpace(call: ToolCall, { all, spaceAt }: Mounts, hasGnuLayout: boolean): number {
  const { words, out, err, files, world } = call;
  const { options, rest } = optionsOf(words);
  const unit = options.has('m') ? KIB * KIB : KIB;
  const isNarrow = hasGnuLayout && options.has('h');
  const [readable, deviceWidth, typeWidth] = hasGnuLayout ? [humanRoundedUp, 14, 5] : [human, 20, 10];
  const round = hasGnuLayout ? Math.ceil : Math.floor;
  const shown = (bytes: number): string => (options.has('h') ? readable(bytes) : String(round(bytes / unit)));
  const row = (device: string, type: string, sizes: readonly string[], end: string): void => {
    const cells = sizes.map((size) => size.padStart(isNarrow ? 5 : 9)).join(' ');
    out(`${device.padEnd(deviceWidth)} ${options.has('T') ? `${type.padEnd(typeWidth)} ` : ''}${cells} ${end}\n`);
  };
  const title = options.has('h') ? 'Size' : options.has('m') ? '1M-blocks' : '1K-blocks';
  row('Filesystem', 'Type', [title, 'Used', isNarrow ? 'Avail' : 'Available'], 'Use% Mounted on');
  const isThere = (path: string): boolean => exists(files, path) || spaceAt(path).mountPoint === path;
  const missing = rest.filter((name) => !isThere(call.path(name)));
  for (const name of missing)
    err(`df: ${name}: ${world.isGnu ? 'No such file or directory' : "can't find mount point"}\n`);
  const named = rest.filter((name) => !missing.includes(name)).map((name) => spaceAt(call.path(name)));
  for (const { device, type, mountPoint, totalBytes, usedBytes } of rest.length > 0 ? named : all) {
    const sizes = [totalBytes, usedBytes, Math.max(0, totalBytes - usedBytes)].map(shown);
    row(device, type, sizes, `${`${Math.ceil((usedBytes * 100) / totalBytes)}%`.padStart(4)} ${mountPoint}`);
  }
  return Number(missing.length > 0);
}

/** `mount [-t TYPE]` lists the mounts. Mounting and unmounting need `SYS_ADMIN`, and aren't simulated. */
export function mount({ words, out, err, io, world }: ContainerCall): number {
  const { options, rest } = optionsOf(words, 'to');
  const tool = baseName(words[0]);
  if ((rest.length > 0 || tool === 'umount') && refuses(world.leniency, 4)) {
    if (world.can('SYS_ADMIN')) err(`${notSimulatedNote(`${tool} in a container`, 'declare a volume in the pod')}\n`);
    else if (world.isGnu) err(`${tool}: ${rest.at(-1)}: permission denied.\n`);
    else err(`${tool}: permission denied (are you root?)\n`);
    return world.isGnu ? 32 : 1;
  }
  const [root, ...others] = fileSystems(io);
  const proc = { ...DEV, device: 'proc', type: 'proc', mountPoint: '/proc' };
  const sys = { ...DEV, device: 'sysfs', type: 'sysfs', mountPoint: '/sys', isReadOnly: true };
  for (const { device, type, mountPoint, isReadOnly } of [root, proc, sys, ...others])
    if ((options.get('t') ?? type).split(',').includes(type))
      out(`${device} on ${mountPoint} type ${type} (${isReadOnly ? 'ro' : 'rw'},relatime)\n`);
  return 0;
}

/** `mountpoint [-q] PATH`. */
export function mountpoint(call: ContainerCall): number {
  const { options, rest } = optionsOf(call.words);
  const isMounted = fileSystems(call.io).some(({ mountPoint }) => mountPoint === call.path(rest[0] ?? ''));
  if (!options.has('q')) call.out(`${rest[0]} is ${isMounted ? '' : 'not '}a mountpoint\n`);
  return Number(!isMounted);
}
