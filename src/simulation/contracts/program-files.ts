/**
 * A program's view of its container's files. Paths are absolute and normalized. Errors are errno strings such as `No
 * such file or directory`.
 */
export interface ProgramFiles {
  read(path: string): string | undefined;
  /** Returns an error string, or undefined on success. */
  write(path: string, content: string, append: boolean): string | undefined;
  remove(path: string): boolean;
  /** Lists the mounted file systems, starting with the root. */
  mounted(): readonly ProgramSpace[];
  /** Creates a file of `bytes` zeros, or as many as fit. */
  fill(path: string, bytes: number): { readonly written: number; readonly problem?: string };
  /** Appends `bytes` zeros to a file that was just written, or as many as fit. Returns an error string on failure. */
  pad(path: string, bytes: number): string | undefined;
  /** In bytes; 0 when there is no such file. */
  sizeOf(path: string): number;
  /** Returns the file system that contains a path. */
  space(path: string): ProgramSpace;
  /** Returns an error string, or undefined on success. */
  makeDirectory(path: string): string | undefined;
  /** Removes a directory recursively. */
  removeDirectory(path: string): void;
  /** Returns the sorted names in a directory, or undefined if it doesn't exist. */
  list(path: string): readonly string[] | undefined;
  /** Returns why the container's user can't access a file, or undefined if it can. `read` and `list` don't check. */
  denial(path: string, access: FileAccess): string | undefined;
  isVolume(path: string): boolean;
  ownerOf(path: string): FileAttributes;
  /** Changes the mode, or the owner and group. Returns an error string, or undefined on success. */
  change(path: string, change: Partial<FileAttributes>): string | undefined;
  /** Creates a symbolic link. Returns an error string, or undefined on success. */
  link(path: string, target: string): string | undefined;
  /** Returns the target of a symbolic link, or undefined for any other path. */
  linkOf(path: string): string | undefined;
  /** When a file was last written, in virtual time. */
  changedAtUs(path: string): number;
}

export type FileAccess = 'r' | 'w' | 'x';

/** A file's numeric owner and group, and its mode, such as 0o755. */
export interface FileAttributes {
  readonly uid: number;
  readonly gid: number;
  readonly mode: number;
}

/** A file system's size and usage. */
export interface ProgramSpace {
  readonly device: string;
  readonly type: string;
  readonly mountPoint: string;
  readonly isReadOnly: boolean;
  readonly totalBytes: number;
  readonly usedBytes: number;
}
