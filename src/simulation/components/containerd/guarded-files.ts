import type { FileAccess } from '../../contracts/programs.ts';
import { type FileOwner, FileTree, mayChange, permits, STICKY } from '../../linux/index.ts';
import { ContainerFiles, parent, READ_ONLY } from './files.ts';
import { NO_SPACE } from '../../contracts/no-space.ts';

const DENIED = 'Permission denied';
const NOT_PERMITTED = 'Operation not permitted';
const MAX_LINKS = 40;

/**
 * A container's files as its processes see them: symbolic links are followed, and owners and modes are enforced.
 * Differs: the owners and modes of an image's own files aren't known, so only a shell is kept from writing to system
 * directories. ConfigMap and Secret volumes hold plain files instead of links to `..data`. NFS volumes have no owners.
 */
export class GuardedFiles extends ContainerFiles {
  denial(path: string, access: FileAccess): string | undefined {
    const real = this.resolve(path);
    if (access === 'w' && this.place(real).readOnly) return READ_ONLY;
    if (this.isLenient || (access !== 'x' && this.identity().capabilities.has('DAC_OVERRIDE'))) return undefined;
    for (let at = parent(real); at !== '/'; at = parent(at)) if (!this.allows(at, 'x')) return DENIED;
    return this.allows(real, access) ? undefined : DENIED;
  }

  override read(path: string): string | undefined {
    return super.read(this.resolve(path));
  }

  override list(path: string): readonly string[] | undefined {
    return super.list(this.resolve(path));
  }

  override sizeOf(path: string): number {
    return super.sizeOf(this.resolve(path));
  }

  override ownerOf(path: string): FileOwner {
    return super.ownerOf(this.resolve(path));
  }

  override write(path: string, content: string, append: boolean): string | undefined {
    if (path === '/dev/null') return undefined;
    const real = this.resolve(path);
    if (this.isFullDevice(real)) return content === '' ? undefined : NO_SPACE;
    const isNew = super.read(real) === undefined;
    const problem =
      isNew && !this.isDirectory(parent(real)) ? undefined : this.denial(isNew ? parent(real) : real, 'w');
    return problem ?? super.write(real, content, append);
  }

  override fill(path: string, bytes: number): ReturnType<ContainerFiles['fill']> {
    return super.fill(this.resolve(path), bytes);
  }

  override pad(path: string, bytes: number): string | undefined {
    return super.pad(this.resolve(path), bytes);
  }

  override makeDirectory(path: string): string | undefined {
    const real = this.resolve(path);
    let existing = real;
    while (existing !== '/' && !this.isDirectory(existing)) existing = parent(existing);
    return (existing === real ? undefined : this.denial(existing, 'w')) ?? super.makeDirectory(real);
  }

  override remove(path: string): boolean {
    const entry = this.entryOf(path);
    return this.mayRemove(entry) && super.remove(entry);
  }

  override removeDirectory(path: string): void {
    const entry = this.entryOf(path);
    if (!this.mayRemove(entry)) return;
    if (this.linkAt(entry) === undefined) super.removeDirectory(entry);
    else super.remove(entry);
  }

  change(path: string, change: Partial<FileOwner>): string | undefined {
    const real = this.resolve(path);
    const { files, rest, readOnly } = this.place(real);
    if (!this.isLenient) {
      const owner = this.knownOwner(real);
      if (readOnly) return READ_ONLY;
      if (owner && !mayChange(this.identity(), owner, change)) return NOT_PERMITTED;
    }
    if (files instanceof FileTree) files.own(rest, { ...this.ownerOf(real), ...change });
    return undefined;
  }

  linkOf(path: string): string | undefined {
    return this.linkAt(this.entryOf(path));
  }

  link(path: string, target: string): string | undefined {
    const entry = this.entryOf(path);
    const { files, rest } = this.place(entry);
    if (!(files instanceof FileTree)) return 'Operation not supported';
    const problem = this.write(entry, target, false);
    if (problem === undefined) files.own(rest, { ...this.ownerOf(entry), mode: 0o777, isLink: true });
    return problem;
  }

  private allows(path: string, access: FileAccess): boolean {
    const who = this.identity();
    const owner = this.knownOwner(path);
    if (!owner || permits(who, owner, access)) return true;
    return who.capabilities.has('DAC_OVERRIDE') && this.isDirectory(path);
  }

  /** In a sticky directory, only the owner of a file or of the directory may remove the file. */
  private mayRemove(path: string): boolean {
    if (this.isLenient) return true;
    const directory = this.knownOwner(parent(path));
    if (!directory) return true;
    const owners = [directory, this.knownOwner(path) ?? directory];
    const isOwner = owners.some((owner) => mayChange(this.identity(), owner, { mode: 0 }));
    return this.denial(parent(path), 'w') === undefined && (isOwner || (directory.mode & STICKY) === 0);
  }

  private linkAt(path: string): string | undefined {
    const { files, rest } = this.place(path);
    return files instanceof FileTree && files.ownerOf(rest)?.isLink ? files.get(rest) : undefined;
  }

  /** Follows the links in a path's directories, but not a link that the path itself names. */
  private entryOf(path: string): string {
    return this.resolve(parent(path)).replace(/\/$/, '') + path.slice(path.lastIndexOf('/'));
  }

  /** Follows every link in a path. A loop leads to a path that doesn't exist. */
  private resolve(path: string): string {
    if (!this.layer.hasLinks && !this.mounts.some(({ files }) => files instanceof FileTree && files.hasLinks))
      return path;
    const steps = path.split('/');
    let real = '';
    for (let links = 0; steps.length > 0;) {
      const step = steps.shift()!;
      if (step === '..') real = real.slice(0, Math.max(0, real.lastIndexOf('/')));
      if (step === '' || step === '.' || step === '..') continue;
      const target = this.linkAt(`${real}/${step}`);
      if (target === undefined) real += `/${step}`;
      else if (++links > MAX_LINKS) return `${real}/${step}/${step}`;
      else steps.unshift(...target.split('/'));
      if (target?.startsWith('/')) real = '';
    }
    return real || '/';
  }
}
