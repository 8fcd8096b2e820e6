import type { ContainerConfig, Mount } from '../../contracts/cri.ts';
import type { ProgramFiles, ProgramSpace } from '../../contracts/programs.ts';
import { type Disk, type FileOwner, FileTree } from '../../linux/index.ts';

const NOTHING: readonly Mount[] = [];
/** The most file content that a container or volume stores. Beyond this, only the size is tracked. */
const MOST_TEXT_BYTES = 16 * 1_048_576;
const FULL = 'No space left on device';
const ROOT: FileOwner = { uid: 0, gid: 0 };

/** A container's initial files, by path. A function generates its file's content on every read. */
export type FoundFiles = ReadonlyMap<string, string | (() => string)>;

/** A container's file system: its mounted volumes over a writable layer. Only files that were written exist. */
export class ContainerFiles implements ProgramFiles {
  readonly layer: FileTree;
  private readonly directories = new Set<string>([
    '/',
    '/tmp',
    '/etc',
    '/var',
    '/var/log',
    '/dev',
    '/proc',
    '/root',
    '/home',
    '/usr',
    '/bin',
    '/mnt',
  ]);
  private readonly mounts: readonly Mount[];
  private readonly disk: Disk;
  /** Called when the size of a memory-backed volume changes. */
  private readonly onMemory: () => void;
  /** Called when a volume's files are about to change. */
  private readonly onVolume: () => void;
  private readonly nowUs: () => number;
  private readonly madeAtUs: number;

  /** Returns the owner for a newly created file. */
  private readonly writer: () => FileOwner;
  private readonly fsGroup: number | undefined;
  private readonly isReadOnly: boolean;
  /** The image's files. A removed file reappears only in the next container. */
  private readonly image: FoundFiles | undefined;
  private readonly removed = new Set<string>();

  constructor(
    {
      mounts,
      readOnlyRootfs,
      security,
      workingDir = '/',
    }: Pick<ContainerConfig, 'mounts' | 'readOnlyRootfs' | 'security' | 'workingDir'>,
    image: FoundFiles | undefined,
    disk: Disk,
    onMemory: () => void,
    nowUs: () => number = () => 0,
    writer: () => FileOwner = () => ROOT,
    onVolume: () => void = () => {},
  ) {
    this.onVolume = onVolume;
    this.writer = writer;
    this.fsGroup = security?.fsGroup;
    this.mounts = mounts ?? NOTHING;
    this.isReadOnly = readOnlyRootfs === true;
    this.image = image;
    for (const path of image?.keys() ?? [])
      for (let at = parent(path); at !== '/'; at = parent(at)) this.directories.add(at);
    // The runtime creates the working directory if the image lacks it.
    for (let at = workingDir; at.length > 1; at = parent(at)) this.directories.add(at);
    this.disk = disk;
    this.onMemory = onMemory;
    this.nowUs = nowUs;
    this.madeAtUs = nowUs();
    this.layer = new FileTree(disk);
  }

  /** The size of the memory-backed volumes, which counts toward the container's memory. */
  get memoryBytes(): number {
    let bytes = 0;
    for (const { files } of this.mounts) if (files instanceof FileTree && files.isInMemory) bytes += files.bytes;
    return bytes;
  }

  read(path: string): string | undefined {
    if (path === '/dev/null') return '';
    const { files, rest } = this.place(path);
    const text = files.get(rest);
    if (text !== undefined || files !== this.layer || this.removed.has(path)) return text;
    const found = this.image?.get(path);
    return typeof found === 'function' ? found() : found;
  }

  write(path: string, content: string, append: boolean): string | undefined {
    if (path === '/dev/null') return undefined;
    const { files, rest, readOnly } = this.placeToWrite(path);
    if (readOnly) return 'Read-only file system';
    if (!this.isDirectory(parent(path))) return 'nonexistent directory';
    if (files instanceof FileTree) {
      if (!files.has(rest)) this.sign(files, rest);
      if (!append) files.fill(rest, 0);
      if (content.length > files.roomBytes) return FULL;
    }
    if (files instanceof FileTree && content.length > 0 && files.textBytes + content.length > MOST_TEXT_BYTES)
      files.fill(rest, files.sizeOf(rest) - (files.get(rest)?.length ?? 0) + content.length);
    else files.set(rest, append ? (this.read(path) ?? '') + content : content);
    if (files instanceof FileTree) files.stamp(rest, this.nowUs());
    this.onMemory();
    return undefined;
  }

  fill(path: string, bytes: number): { readonly written: number; readonly problem?: string } {
    const problem = path === '/dev/null' ? undefined : this.write(path, '', false);
    if (problem !== undefined) return { written: 0, problem };
    const { files, rest } = this.place(path);
    if (path === '/dev/null' || !(files instanceof FileTree)) return { written: bytes };
    const written = files.fill(rest, bytes);
    this.onMemory();
    return written < bytes ? { written, problem: FULL } : { written };
  }

  sizeOf(path: string): number {
    const { files, rest } = this.place(path);
    return files instanceof FileTree && files.has(rest) ? files.sizeOf(rest) : (this.read(path)?.length ?? 0);
  }

  space(path: string): ProgramSpace {
    const { files } = this.place(path);
    if (!(files instanceof FileTree) || !files.isInMemory)
      return { device: 'overlay', totalBytes: this.disk.capacityBytes, usedBytes: this.disk.usedBytes };
    return { device: 'tmpfs', totalBytes: files.limitBytes, usedBytes: files.bytes };
  }

  isVolume(path: string): boolean {
    return this.place(path).files !== this.layer;
  }

  canWrite(path: string): boolean {
    return !this.place(path).readOnly;
  }

  remove(path: string): boolean {
    const { files, rest, readOnly } = this.placeToWrite(path);
    if (readOnly) return false;
    const was = files === this.layer && !this.removed.has(path) && this.image?.has(path) === true;
    if (was) this.removed.add(path);
    return files.delete(rest) || was;
  }

  makeDirectory(path: string): string | undefined {
    const { files, rest, readOnly } = this.placeToWrite(path);
    if (readOnly) return 'Read-only file system';
    // Store the directory in the volume so that other containers see it and it outlives this container.
    if (files !== this.layer && rest !== '' && !this.isDirectory(path)) {
      files.set(`${rest}/`, '');
      if (files instanceof FileTree) this.sign(files, `${rest}/`);
    }
    for (let at = path; at !== '/' && at !== ''; at = parent(at)) this.directories.add(at);
    return undefined;
  }

  removeDirectory(path: string): void {
    const { files, rest, readOnly } = this.placeToWrite(path);
    if (readOnly) return;
    const below = rest === '' ? '' : `${rest}/`;
    for (const known of [...files.keys()]) if (known.startsWith(below)) files.delete(known);
    const inside = `${path}/`;
    for (const known of this.image?.keys() ?? []) if (known.startsWith(inside)) this.removed.add(known);
    for (const known of [...this.directories])
      if (known === path || known.startsWith(inside)) this.directories.delete(known);
  }

  /** Sets a new file's owner to the writer. In the pod's volumes, its group is the `fsGroup` if one is set. */
  private sign(files: FileTree, rest: string): void {
    const { uid, gid } = this.writer();
    const group = files === this.layer ? gid : (this.fsGroup ?? gid);
    if (uid !== 0 || group !== 0) files.own(rest, { uid, gid: group });
  }

  ownerOf(path: string): Required<FileOwner> {
    const { files, rest, readOnly } = this.place(path);
    const isFolder = this.isDirectory(path);
    // A writable volume's root is world-writable. With an `fsGroup` it's also setgid, so new files inherit the group.
    if (isFolder && rest === '' && files !== this.layer && !readOnly)
      return { uid: 0, gid: this.fsGroup ?? 0, mode: this.fsGroup === undefined ? 'rwxrwxrwx' : 'rwxrwsrwx' };
    const known = files instanceof FileTree ? (files.ownerOf(rest) ?? files.ownerOf(`${rest}/`)) : undefined;
    return { ...(known ?? ROOT), mode: known?.mode ?? (isFolder ? 'rwxr-xr-x' : 'rw-r--r--') };
  }

  setMode(path: string, mode: string): void {
    const { files, rest } = this.place(path);
    if (files instanceof FileTree) files.own(rest, { ...this.ownerOf(path), mode });
  }

  changedAtUs(path: string): number {
    const { files, rest } = this.place(path);
    return (files instanceof FileTree ? files.changedAtUs(rest) : undefined) ?? this.madeAtUs;
  }

  list(path: string): readonly string[] | undefined {
    const names = new Set<string>();
    const { files, rest } = this.place(path);
    const below = rest === '' ? '' : `${rest}/`;
    if (files !== this.layer)
      for (const name of files.keys())
        if (name.startsWith(below) && name !== below) names.add(name.slice(below.length).split('/')[0]);
    if (names.size === 0 && !this.isDirectory(path)) return undefined;
    const prefix = path === '/' ? '/' : `${path}/`;
    for (const known of [
      ...this.layer.keys(),
      ...[...(this.image?.keys() ?? [])].filter((one) => !this.removed.has(one)),
      ...this.directories,
      ...this.mounts.map(({ containerPath }) => containerPath),
    ]) {
      if (!known.startsWith(prefix) || known.length === prefix.length) continue;
      // A mount hides the files underneath it.
      if (files === this.layer || this.mounts.some(({ containerPath }) => containerPath === known))
        names.add(known.slice(prefix.length).split('/')[0]);
    }
    return [...names].sort((a, b) => (a < b ? -1 : a > b ? 1 : 0));
  }

  private isDirectory(path: string): boolean {
    if (this.directories.has(path)) return true;
    for (const { containerPath, files } of this.mounts)
      if (containerPath === path ? !files.has('') : containerPath.startsWith(`${path}/`)) return true;
    const { files, rest } = this.place(path);
    if (files === this.layer || rest === '') return false;
    for (const known of files.keys()) if (known.startsWith(`${rest}/`)) return true;
    return false;
  }

  private placeToWrite(path: string): ReturnType<ContainerFiles['place']> {
    const place = this.place(path);
    if (place.files !== this.layer && !place.readOnly) this.onVolume();
    return place;
  }

  /** Resolves a path to a volume and the path within it, or to the container's writable layer. */
  private place(path: string): { files: Map<string, string>; rest: string; readOnly: boolean } {
    for (const { containerPath, files, readOnly } of this.mounts) {
      if (path === containerPath) return { files, rest: '', readOnly };
      if (path.startsWith(containerPath === '/' ? '/' : `${containerPath}/`))
        return { files, rest: path.slice(containerPath.length + 1), readOnly };
    }
    return { files: this.layer, rest: path, readOnly: this.isReadOnly };
  }
}

const parent = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/';
