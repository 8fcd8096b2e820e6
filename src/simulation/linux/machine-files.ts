import { getOrInsert } from '../../protocol/collections.ts';
import type { Machine } from '../engine/index.ts';
import { type Disk, diskOf } from './disk.ts';
import { FileTree } from './file-tree.ts';
import { runningKernel } from './kernel.ts';
import { memoryInfo } from './machine-usage.ts';
import { systemFilesOf } from './system-files.ts';
import { FILES, tellWatcher } from './watched-directory.ts';

/** Files that are generated when they're read, by path without a leading slash. The caller owns the map. */
export type LiveFiles = () => Map<string, () => string>;

/** All of a machine's files, by path without a leading slash. An empty directory is a path with a trailing slash. */
class MachineFiles extends FileTree {
  /** The container logs. Undefined until a kubelet has started. */
  live: LiveFiles | undefined;
  private readonly machine: Machine;
  private isWritten = false;

  constructor(disk: Disk, machine: Machine) {
    super(disk);
    this.machine = machine;
  }

  override set(path: string, text: string): this {
    super.set(path, text);
    tellWatcher(this.machine, path, text);
    return this;
  }

  override delete(path: string): boolean {
    // A generated file has no space to free.
    if (!super.has(path) && this.written().has(path)) return false;
    const was = super.delete(path);
    if (was) tellWatcher(this.machine, path, undefined);
    return was;
  }

  override get(path: string): string | undefined {
    this.begin();
    return super.get(path) ?? this.written().get(path)?.();
  }

  override has(path: string): boolean {
    this.begin();
    return super.has(path) || this.written().has(path);
  }

  override *keys(): MapIterator<string> {
    this.begin();
    yield* super.keys();
    yield* this.written().keys();
  }

  /** False for a file that's generated when it's read. */
  isStored(path: string): boolean {
    return super.has(path);
  }

  /** Returns whether the path is the root or has entries under it. */
  isDirectory(path: string): boolean {
    const below = path === '' ? '' : `${path}/`;
    for (const known of this.keys()) if (known.startsWith(below)) return true;
    return false;
  }

  private written(): ReturnType<LiveFiles> {
    const files = this.live?.() ?? new Map<string, () => string>();
    const kernel = runningKernel(this.machine);
    return kernel ? files.set('proc/meminfo', () => memoryInfo(kernel)) : files;
  }

  /** Writes the system files on first access, because most machines are never inspected. */
  private begin(): void {
    if (this.isWritten) return;
    this.isWritten = true;
    for (const [path, text] of systemFilesOf(this.machine.name)) if (!super.has(path)) super.set(path, text);
    for (const path of ['tmp', 'var/tmp', 'dev/shm']) this.own(path, { uid: 0, gid: 0, mode: 0o1777 });
  }
}

/** Returns a machine's files, which survive reboots. */
export function machineFiles(machine: Machine): MachineFiles {
  return getOrInsert(machine.disk, FILES, () => new MachineFiles(diskOf(machine), machine)) as MachineFiles;
}
