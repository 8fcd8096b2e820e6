import { compareStrings } from '../../apimachinery/equality.ts';
import type { ProgramSpace } from '../../contracts/programs.ts';
import type { Machine } from '../../engine/index.ts';
import { diskOf, machineFiles } from '../../linux/index.ts';
import { baseName, parentOf } from '../../userland/shell/world.ts';
import { instant, type Tool, type ToolCall } from '../../userland/terminal/index.ts';
import { humanBinary, humanRoundedUp } from '../../userland/tools/bytes.ts';
import { withCheckedOptions } from '../../userland/tools/check-options.ts';
import { type Mounts, reportSpace } from '../../userland/tools/df.ts';
import { reportUsage, type UsageTree } from '../../userland/tools/du.ts';
import { free } from '../../userland/tools/machine-state.ts';
import { contentsOf, emptyDirectoriesOf } from './disk-contents.ts';

/** `df`, `du` and `free` on a node. */
export const usageToolsOn = (machine: Machine): ReadonlyMap<string, Tool> =>
  withCheckedOptions<ToolCall>([
    ['df', instant((call) => reportSpace(call, mountsOf(machine), true))],
    ['du', instant((call) => reportUsage(call, usageTreeOf(machine), humanRoundedUp))],
    ['free', instant((call) => free(call, humanBinary))],
  ]);

/** Differs: `df` on a node lists only the root file system and memory-backed emptyDirs. */
function mountsOf(machine: Machine): Mounts {
  const { capacityBytes: totalBytes, usedBytes } = diskOf(machine);
  const root = { device: '/dev/vda1', type: 'ext4', mountPoint: '/', isReadOnly: false, totalBytes, usedBytes };
  const all: ProgramSpace[] = [root];
  for (const [mountPoint, { isInMemory, limitBytes, bytes }] of emptyDirectoriesOf(machine))
    if (isInMemory)
      all.push({ ...root, device: 'tmpfs', type: 'tmpfs', mountPoint, totalBytes: limitBytes, usedBytes: bytes });
  return { all, spaceAt: (path) => all.find(({ mountPoint }) => `${path}/`.startsWith(`${mountPoint}/`)) ?? root };
}

/** Indexes a node's files once, because listing one directory goes through all of them. */
function usageTreeOf(machine: Machine): UsageTree {
  const sizes = new Map<string, number>();
  const directories = new Map<string, Set<string>>();
  const entriesOf = (path: string): Set<string> => {
    if (directories.has(path)) return directories.get(path)!;
    if (path !== '/') entriesOf(parentOf(path)).add(baseName(path));
    return directories.set(path, new Set()).get(path)!;
  };
  const add = (path: string, bytes: number): void => {
    if (path.endsWith('/')) return void entriesOf(parentOf(path));
    entriesOf(parentOf(path)).add(baseName(path));
    sizes.set(path, (sizes.get(path) ?? 0) + bytes);
  };
  const files = machineFiles(machine);
  for (const path of new Set(files.keys())) add(`/${path}`, files.isStored(path) ? files.sizeOf(path) : 0);
  for (const { path, bytes } of contentsOf(machine)) add(path, bytes);
  const { all } = mountsOf(machine);
  return {
    has: (path) => sizes.has(path) || directories.has(path),
    open: (path) => (directories.has(path) ? [...entriesOf(path)].sort(compareStrings) : (sizes.get(path) ?? 0)),
    isMountPoint: (path) => all.some(({ mountPoint }) => mountPoint === path),
  };
}
