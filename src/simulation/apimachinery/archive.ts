import { byteLength, bytesOfContent } from './binary.ts';

/** A file or directory in an archive. `path` has no leading or trailing slash. */
export interface ArchiveMember {
  readonly path: string;
  readonly isDirectory: boolean;
  readonly content: string;
}

export const BLOCK = 512;
const MODE = { file: '0000644', directory: '0000755' };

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
  const parts = [
    padded(isDirectory ? `${path}/` : path, 100),
    `${isDirectory ? MODE.directory : MODE.file}\0`,
    '0000000\0',
    '0000000\0',
    `${octal(size, 11)}\0`,
    `${octal(0, 11)}\0`,
    '        ',
    type,
    padded('', 100),
    'ustar\0',
    '00',
    padded('root', 32),
    padded('root', 32),
    padded('', 16),
    padded('', 167),
  ];
  const sum = bytesOfContent(parts.join('')).reduce((total, byte) => total + byte, 0);
  parts[6] = `${octal(sum, 6)}\0 `;
  return `${parts.join('')}${isDirectory ? '' : content}${'\0'.repeat((BLOCK - (size % BLOCK)) % BLOCK)}`;
}

const octal = (value: number, digits: number): string => value.toString(8).padStart(digits, '0');
const padded = (text: string, bytes: number): string => text + '\0'.repeat(Math.max(0, bytes - byteLength(text)));
