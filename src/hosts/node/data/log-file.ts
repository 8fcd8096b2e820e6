import { createHash } from 'node:crypto';
import {
  closeSync,
  existsSync,
  fdatasyncSync,
  fstatSync,
  fsyncSync,
  openSync,
  readFileSync,
  renameSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { dirname } from 'node:path';
import { openPrivate } from './private-file.ts';

const CHECKSUM_LENGTH = 8;
const NEWLINE = 10;

/** Includes the previous line's checksum, so that a missing or moved line is detected too. */
const checksumOf = (previous: string, json: string | Buffer): string =>
  createHash('sha256').update(previous).update(json).digest('hex').slice(0, CHECKSUM_LENGTH);

/** An append-only file with one checksummed JSON record per line. Methods throw the errors of `node:fs`. */
export class LogFile<Entry> {
  readonly path: string;
  /** The length of the complete records that `read` found. */
  bytes = 0;
  /** The length of an incomplete last record that `read` found. The next write removes it. */
  tornBytes = 0;
  private checksum = '';
  private descriptor: number | undefined;

  constructor(path: string) {
    this.path = path;
  }

  /**
   * Returns the records, or none if there is no file. Call it before `append`. Throws an Error that says what to do if
   * a complete line is damaged. It never changes the file.
   */
  read(): Entry[] {
    if (!existsSync(this.path)) return [];
    const content = readFileSync(this.path);
    const records: Entry[] = [];
    for (let end; (end = content.indexOf(NEWLINE, this.bytes)) >= 0; this.bytes = end + 1) {
      const json = content.subarray(this.bytes + CHECKSUM_LENGTH + 1, end);
      this.checksum = checksumOf(this.checksum, json);
      if (content.toString('latin1', this.bytes, this.bytes + CHECKSUM_LENGTH) !== this.checksum)
        throw this.damaged(records.length + 1);
      records.push(JSON.parse(json.toString()) as Entry);
    }
    // The file is created by a rename, so its first line can't be torn.
    if (records.length === 0) throw this.damaged(1);
    this.tornBytes = content.length - this.bytes;
    return records;
  }

  /** The records survive the end of this process. They survive a power failure only after `sync`. */
  append(records: readonly Entry[]): void {
    if (this.tornBytes > 0) truncateSync(this.path, this.bytes);
    this.tornBytes = 0;
    this.descriptor ??= openPrivate(this.path, 'a');
    writeFileSync(this.descriptor, records.map((record) => this.lineOf(record)).join(''));
  }

  sync(): void {
    if (this.descriptor === undefined) return;
    fdatasyncSync(this.descriptor);
    if (fstatSync(this.descriptor).nlink === 0) throw new Error(`${this.path} was deleted or replaced`);
  }

  /** Creates or replaces the file atomically. If this fails, the file is unchanged. */
  rewrite(records: readonly Entry[]): void {
    const [temporary, { checksum }] = [`${this.path}.new`, this];
    this.close();
    try {
      this.checksum = '';
      this.descriptor = openPrivate(temporary, 'w');
      for (const record of records) writeFileSync(this.descriptor, this.lineOf(record));
      this.sync();
      this.close();
      renameSync(temporary, this.path);
    } catch (error) {
      this.close();
      this.checksum = checksum;
      rmSync(temporary, { force: true });
      throw error;
    }
    this.tornBytes = 0;
    syncDirectory(dirname(this.path));
  }

  close(): void {
    if (this.descriptor !== undefined) closeSync(this.descriptor);
    this.descriptor = undefined;
  }

  private lineOf(record: Entry): string {
    const json = JSON.stringify(record);
    this.checksum = checksumOf(this.checksum, json);
    return `${this.checksum} ${json}\n`;
  }

  private damaged(line: number): Error {
    const remedy =
      line === 1
        ? 'Restore it from a backup, or choose another directory'
        : `Restore it from a backup. Or, to continue from the ${line - 1} intact lines, make a copy of the file and then delete line ${line} and all lines after it`;
    return new Error(`${this.path}:${line}: this line is damaged. The file wasn't changed. ${remedy}`);
  }
}

/** Makes a rename durable. Windows can't open a directory. */
function syncDirectory(path: string): void {
  if (process.platform === 'win32') return;
  const descriptor = openSync(path, 'r');
  try {
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
}
