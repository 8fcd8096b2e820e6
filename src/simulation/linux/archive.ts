/** A file or directory in an archive. `path` has no leading or trailing slash. */
export interface ArchiveMember {
  readonly path: string;
  readonly isDirectory: boolean;
  readonly content: string;
}

const BLOCK = 512;
const MODE = { file: '0000644', directory: '0000755' };

/**
 * Packs members into a tar archive held in a string. Sizes count UTF-8 bytes, since text is transferred as UTF-8. A
 * name over 99 bytes gets GNU's long-name header. Source: POSIX.1-1988, ustar interchange format.
 */
export function packArchive(members: readonly ArchiveMember[]): string {
  return `${members.map(pack).join('')}${'\0'.repeat(2 * BLOCK)}`;
}

function pack(member: ArchiveMember): string {
  if (bytesIn(member.path) < 100) return packEntry(member, member.isDirectory ? '5' : '0');
  const longName = packEntry({ path: '././@LongLink', isDirectory: false, content: `${member.path}\0` }, 'L');
  return longName + pack({ ...member, path: 'long-name' });
}

function packEntry({ path, isDirectory, content }: ArchiveMember, type: string): string {
  const size = isDirectory ? 0 : bytesIn(content);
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
  const header = parts.join('');
  const sum = bytesOf(header).reduce((total, byte) => total + byte, 0);
  parts[6] = `${octal(sum, 6)}\0 `;
  return `${parts.join('')}${isDirectory ? '' : content}${'\0'.repeat((BLOCK - (size % BLOCK)) % BLOCK)}`;
}

const octal = (value: number, digits: number): string => value.toString(8).padStart(digits, '0');
const padded = (text: string, bytes: number): string => text + '\0'.repeat(Math.max(0, bytes - bytesIn(text)));

/**
 * Returns an archive's files and directories, skipping other entries. Returns undefined if it isn't a valid archive.
 */
export function unpackArchive(archive: string): readonly ArchiveMember[] | undefined {
  const members: ArchiveMember[] = [];
  const reader = new Reader(archive);
  let longName: string | undefined;
  for (;;) {
    const [name, , size, , type, , prefix] = [100, 24, 12, 20, 1, 188, 155].map((bytes) => reader.take(bytes));
    reader.take(12);
    if (name === '' || name.startsWith('\0')) return members;
    if (reader.isShort) return undefined;
    const bytes = Number.parseInt(textOf(size), 8);
    if (Number.isNaN(bytes)) return undefined;
    const content = reader.take(bytes);
    reader.take((BLOCK - (bytes % BLOCK)) % BLOCK);
    const path = longName ?? [textOf(prefix), textOf(name)].filter((part) => part !== '').join('/');
    longName = type === 'L' ? textOf(content) : undefined;
    if (type === '0' || type === '\0' || type === '5')
      members.push({ path: path.replace(/^\.?\/+|\/+$/g, ''), isDirectory: type === '5', content });
  }
}

const textOf = (field: string): string => field.replace(/\0[\s\S]*$/, '').trim();

/** Reads text by its length in UTF-8 bytes. */
class Reader {
  private readonly text: string;
  private at = 0;
  isShort = false;

  constructor(text: string) {
    this.text = text;
  }

  take(bytes: number): string {
    const from = this.at;
    for (let left = bytes; left > 0 && this.at < this.text.length;) {
      const rune = this.text.codePointAt(this.at)!;
      left -= widthOf(rune);
      this.at += rune > 0xffff ? 2 : 1;
    }
    this.isShort ||= bytes > 0 && from === this.at;
    return this.text.slice(from, this.at);
  }
}

const widthOf = (rune: number): number => (rune < 0x80 ? 1 : rune < 0x800 ? 2 : rune < 0x10000 ? 3 : 4);

function bytesIn(text: string): number {
  let bytes = 0;
  for (const rune of text) bytes += widthOf(rune.codePointAt(0)!);
  return bytes;
}

/** Encodes text as UTF-8. */
const bytesOf = (text: string): number[] =>
  [...text].flatMap((rune) => {
    const code = rune.codePointAt(0)!;
    if (code < 0x80) return [code];
    const tail = (shift: number): number => 0x80 | ((code >> shift) & 0x3f);
    if (code < 0x800) return [0xc0 | (code >> 6), tail(0)];
    return code < 0x10000 ? [0xe0 | (code >> 12), tail(6), tail(0)] : [0xf0 | (code >> 18), tail(12), tail(6), tail(0)];
  });
