import { byteLength, bytesOfContent } from './binary.ts';

/** A file or directory in an archive. `path` has no leading or trailing slash. */
export interface ArchiveMember {
  readonly path: string;
  readonly isDirectory: boolean;
  readonly content: string;
}

export const BLOCK = 512;

/**
 * Packs members into the content of a tar archive. A name over 99 bytes gets GNU's long-name header.
 * Source: POSIX.1-1988, ustar interchange format.
 */
export function packArchive(members: readonly ArchiveMember[]): string {
  return `${members.map(pack).join('')}${'\0'.repeat(2 * BLOCK)}`;
}

function pack(member: ArchiveMember): string {
  if (byteLength(member.path) < 100) return packEntry(member, member.isDirectory ? '5' : '0');
  const longName = packEntry({ path: '././@LongLink', isDirectory: false, content: `${member.path}\0` }, 'L');
  return longName + pack({ ...member, path: 'long-name' });
}

function packEntry({ path, isDirectory, content }: ArchiveMember, type: string): string {
  const size = isDirectory ? 0 : byteLength(content);
  const name = padded(isDirectory ? `${path}/` : path, 100);
  const [mode, uid, gid, mtime] = [isDirectory ? 0o755 : 0o644, 0, 0, 0];
  const start = name + octal(mode, 8) + octal(uid, 8) + octal(gid, 8) + octal(size, 12) + octal(mtime, 12);
  const end = `${type}${padded('', 100)}${padded('ustar', 6)}00${padded('root', 32)}root`;
  const sum = checksumOf(bytesOfContent(start + octal(0, 8) + end));
  const header = padded(`${start}${octal(sum, 7)} ${end}`, BLOCK);
  return header + (isDirectory ? '' : content) + '\0'.repeat((BLOCK - (size % BLOCK)) % BLOCK);
}

/** The sum of a header's bytes. The checksum's own field counts as spaces. */
export const checksumOf = (header: Uint8Array): number =>
  header.reduce((sum, byte, i) => sum + (i >= 148 && i < 156 ? 32 : byte), 0);

const octal = (value: number, bytes: number): string => `${value.toString(8).padStart(bytes - 1, '0')}\0`;
const padded = (text: string, bytes: number): string => text + '\0'.repeat(Math.max(0, bytes - byteLength(text)));
