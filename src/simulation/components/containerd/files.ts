import type { ContainerConfig, Mount } from '../../contracts/cri.ts';
import type { ProgramIdentity, ProgramSpace } from '../../contracts/programs.ts';
import type { ImageConfig } from '../../contracts/registry.ts';
import { defaultOwner, type Disk, type FileOwner, FileTree, SETGID, STICKY } from '../../linux/index.ts';
import { FULL_DEVICE, NO_SPACE } from '../../contracts/no-space.ts';
import type { Leniency } from '../../contracts/leniency.ts';
import type { RemoteFiles } from '../../contracts/nfs.ts';

const NOTHING: readonly Mount[] = [];
/** The most file content that a container or volume stores. Beyond this, only the size is tracked. */
const MOST_TEXT_BYTES = 16 * 1_048_576;
/** Files up to this size get twice that limit, so that one huge file doesn't cost the others their content. */
const SMALL_FILE_BYTES = 4 * 1_048_576;
export const READ_ONLY = 'Read-only file system';
/** Scripts and installed programs. An image's other files aren't executable. */
const EXECUTABLE = /^(#!|.ELF)/;

interface Place {
  readonly files: Map<string, string>;
  /** The path within `files`. */
  readonly rest: string;
  readonly readOnly: boolean;
  /** Absent in the writable layer. */
  readonly mount?: Mount;
}

/** A container's initial files, by path. A function generates its file's content on every read. */
export type FoundFiles = ReadonlyMap<string, string | (() => string)>;

/** A container's file system: its mounted volumes over a writable layer. Only files that were written exist. */
export class ContainerFiles {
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
  protected readonly mounts: readonly Mount[];
  private readonly disk: Disk;
  /** Called when the size of a memory-backed volume changes. */
  private readonly onMemory: () => void;
  /** Called when a volume's files are about to change. */
  private readonly onVolume: () => void;
  private readonly nowUs: () => number;
  private readonly madeAtUs: number;

  /** Whether the session's rules leave owners, modes and the size of a disk unenforced. */
  protected readonly isLenient: boolean;
  private readonly ignoresWriteErrors: boolean;
  private readonly findIdentity: () => ProgramIdentity;
  private user: ProgramIdentity | undefined;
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
    nowUs: () => number,
    findIdentity: () => ProgramIdentity,
    onVolume: () => void,
    leniency: Leniency = {},
  ) {
    this.onVolume = onVolume;
    this.findIdentity = findIdentity;
    this.isLenient = leniency.ignoresPermissions === true;
    this.ignoresWriteErrors = leniency.ignoresWriteErrors === true;
    this.fsGroup = security?.fsGroup;
    this.mounts = mounts ?? NOTHING;
    this.isReadOnly = readOnlyRootfs === true;
    this.image = image;
    for (const path of image?.keys() ?? [])
      for (let at = parent(path); !this.directories.has(at); at = parent(at)) this.directories.add(at);
    // The runtime creates the working directory if the image lacks it.
    for (let at = workingDir; at.length > 1; at = parent(at)) this.directories.add(at);
    this.disk = disk;
    this.onMemory = onMemory;
    this.nowUs = nowUs;
    this.madeAtUs = nowUs();
    this.layer = new FileTree(disk);
  }

  /** Adds the working directory and the owners of an image that the user built. */
  withImage({ owners, workingDir = '/' }: Pick<ImageConfig, 'owners' | 'workingDir'> = {}): this {
    for (let at = workingDir; at.length > 1; at = parent(at)) this.directories.add(at);
    for (const [path, owner] of owners ?? []) this.layer.own(path, owner);
    return this;
  }

  /** The size of the memory-backed volumes, which counts toward the container's memory. */
  get memoryBytes(): number {
    let bytes = 0;
    for (const { files } of this.mounts) if (files instanceof FileTree && files.isInMemory) bytes += files.bytes;
    return bytes;
  }

  /** The container's user, which later changes to /etc/passwd don't affect. */
  identity(): ProgramIdentity {
    return (this.user ??= this.findIdentity());
  }

  read(path: string): string | undefined {
    if (path === '/dev/null') return '';
    const { files, rest } = this.place(path);
    const text = files.get(rest);
    if (text !== undefined || files !== this.layer || this.removed.has(path)) return text;
    const found = this.image?.get(path);
    return typeof found === 'function' ? found() : found;
  }

  /**
   * An append that doesn't fit writes what does. Replacing a file needs room for both versions, and keeps the old one
   * on failure. Differs: a volume's space is counted in bytes, without blocks, inodes or a reserve for root.
   */
  write(path: string, content: string, append: boolean): string | undefined {
    if (path === '/dev/null') return undefined;
    const { files, rest, readOnly } = this.placeToWrite(path);
    if (readOnly) return READ_ONLY;
    if (!this.isDirectory(parent(path))) return 'nonexistent directory';
    if (files instanceof FileTree) {
      if (this.read(path) === undefined) this.sign(path, false);
      if (!append) files.fill(rest, 0);
      const room = this.roomAt(path, files);
      if (content.length > room) {
        if (append && room > 0 && !this.ignoresWriteErrors) void this.write(path, content.slice(0, room), true);
        return NO_SPACE;
      }
    }
    if (files instanceof FileTree && content.length > 0 && !this.storesText(files, rest, content))
      files.fill(rest, files.sizeOf(rest) - (files.get(rest)?.length ?? 0) + content.length);
    else files.set(rest, append ? (this.read(path) ?? '') + content : content);
    if (files instanceof FileTree) files.stamp(rest, this.nowUs());
    this.onMemory();
    return (files as RemoteFiles).writeError === NO_SPACE && !this.ignoresWriteErrors ? NO_SPACE : undefined;
  }

  private storesText(files: FileTree, name: string, { length }: string): boolean {
    const isSmall = !this.ignoresWriteErrors && files.sizeOf(name) + length <= SMALL_FILE_BYTES;
    return files.textBytes + length <= MOST_TEXT_BYTES * (isSmall ? 2 : 1);
  }

  protected isFullDevice(path: string): boolean {
    return path === FULL_DEVICE && !this.ignoresWriteErrors;
  }

  pad(path: string, bytes: number): string | undefined {
    if (bytes <= 0 || path === '/dev/null' || this.ignoresWriteErrors) return undefined;
    if (this.isFullDevice(path)) return NO_SPACE;
    const { files, rest } = this.placeToWrite(path);
    if (!(files instanceof FileTree)) return (files as RemoteFiles).pad?.(rest, bytes);
    const room = this.roomAt(path, files);
    files.fill(rest, files.sizeOf(rest) - (files.get(rest)?.length ?? 0) + Math.min(bytes, room));
    this.onMemory();
    return bytes > room ? NO_SPACE : undefined;
  }

  fill(path: string, bytes: number): { readonly written: number; readonly problem?: string } {
    const problem = path === '/dev/null' ? undefined : this.write(path, '', false);
    if (problem !== undefined) return { written: 0, problem };
    const { files, rest } = this.place(path);
    if (path === '/dev/null' || this.isFullDevice(path) || !(files instanceof FileTree))
      return this.pad(path, bytes) === undefined ? { written: bytes } : { written: 0, problem: NO_SPACE };
    const written = files.fill(rest, Math.min(bytes, this.roomAt(path, files)));
    this.onMemory();
    return written < bytes ? { written, problem: NO_SPACE } : { written };
  }

  sizeOf(path: string): number {
    const { files, rest } = this.place(path);
    return files instanceof FileTree && files.has(rest) ? files.sizeOf(rest) : (this.read(path)?.length ?? 0);
  }

  space(path: string): ProgramSpace {
    const { files, readOnly: isReadOnly, mount } = this.place(path);
    const tree = files instanceof FileTree ? files : undefined;
    const { capacityBytes, usedBytes } = this.disk;
    const place = { mountPoint: mount?.containerPath ?? '/', isReadOnly, totalBytes: capacityBytes };
    const device = mount?.origin?.device;
    if (device) {
      const { name, type, totalBytes = capacityBytes } = device;
      return { ...place, device: name, type, totalBytes, usedBytes: tree?.bytes ?? 0 };
    }
    if (tree?.isInMemory)
      return { ...place, device: 'tmpfs', type: 'tmpfs', totalBytes: tree.limitBytes, usedBytes: tree.bytes };
    return { ...place, device: mount ? '/dev/vda1' : 'overlay', type: mount ? 'ext4' : 'overlay', usedBytes };
  }

  mounted(): readonly ProgramSpace[] {
    const paths = this.mounts.map(({ containerPath }) => containerPath).reverse();
    return [...new Set(['/', ...paths])].map((path) => this.space(path));
  }

  private roomAt(path: string, files: FileTree): number {
    const totalBytes = this.isLenient ? undefined : this.place(path).mount?.origin?.device?.totalBytes;
    return totalBytes === undefined ? files.roomBytes : Math.max(0, totalBytes - files.bytes);
  }

  isVolume(path: string): boolean {
    return this.place(path).files !== this.layer;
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
    if (readOnly) return READ_ONLY;
    const missing: string[] = [];
    for (let at = path; at !== '/' && !this.isDirectory(at); at = parent(at)) missing.unshift(at);
    for (const at of missing) this.sign(at, true);
    // Store the directory in the volume so that other containers see it and it outlives this container.
    if (files !== this.layer && rest !== '' && missing.length > 0) files.set(`${rest}/`, '');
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

  /** Gives a new file to the writer. A setgid directory passes on its group, and its setgid bit to directories. */
  private sign(path: string, isDirectory: boolean): void {
    const { files, rest } = this.place(path);
    if (!(files instanceof FileTree)) return;
    const { uid, gid } = this.identity();
    const above = this.ownerOf(parent(path));
    const inherited = above.mode & SETGID;
    files.own(rest, { uid, gid: inherited ? above.gid : gid, mode: isDirectory ? 0o755 | inherited : 0o644 });
  }

  ownerOf(path: string): FileOwner {
    const known = this.knownOwner(path);
    if (known) return known;
    if (path === '/tmp') return { uid: 0, gid: 0, mode: 0o777 | STICKY };
    const isDirectory = this.isDirectory(path);
    if (this.isVolume(path)) return { uid: 0, gid: 0, mode: isDirectory ? 0o777 : 0o666 };
    return defaultOwner(isDirectory || EXECUTABLE.test(this.read(path) ?? ''));
  }

  /** Returns undefined for the image's own files, and in volumes that don't record owners. */
  protected knownOwner(path: string): FileOwner | undefined {
    const { files, rest, mount } = this.place(path);
    if (files instanceof FileTree) return files.ownerOf(rest) ?? (mount && defaultOwner(this.isDirectory(path)));
    const { defaultMode, modes, device } = mount?.origin ?? {};
    if (defaultMode === undefined) return undefined;
    // With an fsGroup, the kubelet lets the group read the files, whatever their mode.
    const [gid, readable, setgid] = this.fsGroup === undefined ? [0, 0, 0] : [this.fsGroup, 0o440, SETGID];
    if (files.has(rest)) return { uid: 0, gid, mode: (modes?.get(rest) ?? defaultMode) | readable };
    return { uid: 0, gid, mode: (rest === '' ? 0o777 | (device ? STICKY : 0) : 0o755) | setgid };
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
    const add = (known: string): void => {
      if (known.length > prefix.length && known.startsWith(prefix)) names.add(known.slice(prefix.length).split('/')[0]);
    };
    for (const { containerPath } of this.mounts) add(containerPath);
    // A mount hides the files underneath it.
    if (files === this.layer) {
      for (const known of this.layer.keys()) add(known);
      for (const known of this.image?.keys() ?? []) if (!this.removed.has(known)) add(known);
      for (const known of this.directories) add(known);
    }
    return [...names].sort((a, b) => (a < b ? -1 : a > b ? 1 : 0));
  }

  protected isDirectory(path: string): boolean {
    if (this.directories.has(path)) return true;
    for (const { containerPath, files } of this.mounts)
      if (containerPath === path ? !files.has('') : containerPath.startsWith(`${path}/`)) return true;
    const { files, rest } = this.place(path);
    if (files === this.layer || rest === '') return false;
    for (const known of files.keys()) if (known.startsWith(`${rest}/`)) return true;
    return false;
  }

  private placeToWrite(path: string): Place {
    const place = this.place(path);
    if (place.files !== this.layer && !place.readOnly) this.onVolume();
    return place;
  }

  /** Resolves a path to a volume and the path within it, or to the container's writable layer. */
  protected place(path: string): Place {
    for (const mount of this.mounts) {
      const { containerPath } = mount;
      if (path === containerPath || path.startsWith(containerPath === '/' ? '/' : `${containerPath}/`))
        return { files: mount.files, rest: path.slice(containerPath.length + 1), readOnly: mount.readOnly, mount };
    }
    return { files: this.layer, rest: path, readOnly: this.isReadOnly };
  }
}

export const parent = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/';
