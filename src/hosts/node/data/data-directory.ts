import { mkdirSync, rmdirSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { otherVersion, thisEngine } from '../../../protocol/sessions/engine.ts';
import { SECOND_US } from '../../../protocol/time.ts';
import type { Identity } from '../auth/certificates.ts';
import type { ServeOptions } from '../options.ts';
import type { PluginStorage } from '../plugin.ts';
import type { ServerHost } from '../server-host.ts';
import type { RunningServer } from '../server.ts';
import { Journal } from './journal.ts';
import { lockDirectory } from './lock.ts';
import { LogFile } from './log-file.ts';
import { type JournalRecord, recordsOf, restore, type Saved, sessionRecord, valueRecord } from './records.ts';
import { accessWarnings, resumedOptions, type Settings, settingsOf } from './settings.ts';

/** A larger journal is rewritten at startup without its obsolete records. */
const COMPACT_ABOVE_BYTES = 1024 * 1024;
/** Replaying more virtual time than this can take long enough to need a message. */
const SLOW_REPLAY_US = 600_000_000;

const NOT_WRITABLE = "isn't writable by you. Change its permissions, or choose another directory";
const NOT_DIRECTORY = "isn't a directory. Choose a new or existing directory";
const reasons: Readonly<Record<string, string>> = {
  ENOSPC: 'the disk is full. Free some space, or move the directory to another disk',
  EDQUOT: 'your disk quota is used up. Free some space, or move the directory to another disk',
  EFBIG: 'the journal has reached the maximum file size. Raise the limit, or move the directory to another disk',
  EROFS: 'is on a read-only file system. Copy it to a writable one, or choose another directory',
  EACCES: NOT_WRITABLE,
  EPERM: NOT_WRITABLE,
  EEXIST: NOT_DIRECTORY,
  ENOTDIR: NOT_DIRECTORY,
};

function problemWith(path: string, error: unknown): Error {
  const { code = '', message } = error as NodeJS.ErrnoException;
  return new Error(`--data ${path}: ${reasons[code] ?? message}`, { cause: error });
}

const warn = (text: string): void => console.error(`serve: --data: ${text}`);

/**
 * The directory of a saved session. Construct it, start a server with its `options` and `surroundings`, and then call
 * `record`. The journal isn't changed until then. Errors say what to do.
 */
export class DataDirectory implements PluginStorage {
  /** The command line's options, with the saved session, port and speed. */
  readonly options: ServeOptions;
  /** What the plug-ins wrote before `record` was called. */
  private readonly unsaved: Record<string, unknown> = {};
  readonly path: string;
  private readonly file: LogFile<JournalRecord>;
  private readonly saved: Saved;
  private readonly settings: Settings | undefined;
  private readonly lastUsed: Date | undefined;
  /** The outermost directory that didn't exist before. */
  private readonly created: string | undefined;
  private unlock: (() => void) | undefined;
  private host: ServerHost | undefined;
  private journal: Journal | undefined;

  /** Creates the directory if necessary, locks it and reads it. Call `close` to release it. */
  constructor(path: string, options: ServeOptions) {
    this.path = path;
    this.file = new LogFile(join(path, 'journal'));
    try {
      this.created = mkdirSync(resolve(path), { recursive: true, mode: 0o700 });
      this.unlock = lockDirectory(path);
      this.saved = restore(this.file.read());
      this.lastUsed = statSync(this.file.path, { throwIfNoEntry: false })?.mtime;
      this.settings = this.saved.values.get('settings') as Settings | undefined;
      this.options = this.settings ? resumedOptions(options, this.saved, this.settings) : options;
    } catch (error) {
      this.close();
      throw problemWith(path, error);
    }
    const { session } = this.saved;
    if (session && (session.playheadUs > SLOW_REPLAY_US || this.file.bytes > COMPACT_ABOVE_BYTES))
      console.error(
        `Replaying ${session.commands.length} command${session.commands.length === 1 ? '' : 's'} and ${Math.round(session.playheadUs / 60e6)} min of virtual time from ${path}…`,
      );
  }

  /** What to pass to `startServer`. */
  get surroundings() {
    return {
      storage: this as PluginStorage,
      authority: this.authority,
      onHost: (host: ServerHost) => this.resume(host),
    };
  }

  read(prefix: string): Record<string, unknown> {
    const values = [...this.saved.values].filter(([key]) => key.startsWith(prefix));
    return Object.fromEntries(values.map(([key, value]) => [key.slice(prefix.length), value]));
  }

  write(prefix: string, values: object, { sync }: { readonly sync: boolean }): void {
    const prefixed = Object.fromEntries(Object.entries(values).map(([key, value]) => [prefix + key, value]));
    if (this.journal) this.journal.set(prefixed);
    else Object.assign(this.unsaved, prefixed);
    if (sync) this.journal?.save();
  }

  /** A line for the startup message. */
  get summary(): string {
    const { session, clock, values } = this.saved;
    if (!session) return `Saving ${this.options.class ? 'a new class' : 'the session'} in ${this.path}`;
    const paused = clock?.paused ? '. The clock is paused, as it was before' : '';
    const { length } = (values.get('class.students') ?? []) as readonly unknown[];
    const when = this.lastUsed?.toLocaleString('en-US', { dateStyle: 'full', timeStyle: 'short' });
    if (this.options.class)
      return `Continuing the class of ${when} (${length} student${length === 1 ? '' : 's'}), saved in ${this.path}${paused}`;
    return `Continuing the session in ${this.path} at ${Math.floor(session.playheadUs / SECOND_US)} s of virtual time${paused}`;
  }

  /** The certificate authority of an earlier start with `--tls`. */
  private get authority(): Identity | undefined {
    return this.saved.values.get('authority') as Identity | undefined;
  }

  /** Call this before the host's clock first runs. Ends the requests of the previous server's clients. */
  private resume(host: ServerHost): void {
    this.host = host;
    if (!this.saved.session) return;
    if (this.saved.clock?.paused) host.pause();
    const { log, cluster } = host.run;
    for (const { command } of log)
      if (command.type === 'api' && cluster.calls.isOpen(command.call))
        void host.execute({ type: 'hang-up', call: command.call });
  }

  /**
   * Call this as soon as the server listens. From then on, changes are saved before they are acknowledged. If that
   * fails, `onFailure` must end the process.
   */
  record({ port, pki }: RunningServer, onFailure: (error: Error) => void): void {
    const host = this.host!;
    const authority = pki && { certificate: pki.authority, key: pki.authorityKey };
    const settings = settingsOf(this.options, port, this.settings);
    const values = new Map(this.saved.values);
    const current = { settings, ...(authority && { authority }), ...this.unsaved };
    for (const [key, value] of Object.entries(current)) values.set(key, value);
    for (const warning of this.warnings(settings, authority)) warn(warning);
    try {
      this.begin({ session: host.run.session(), clock: this.saved.clock, values });
    } catch (error) {
      throw problemWith(this.path, error);
    }
    const journal = new Journal(this.file, host, values, (error) => onFailure(problemWith(this.path, error)));
    host.journal = this.journal = journal;
    journal.save();
  }

  /** Also removes the directories that were created, if they're still empty because the server didn't start. */
  close(): void {
    this.host?.journal?.close();
    this.file.close();
    this.unlock?.();
    try {
      for (let path = resolve(this.path); this.created && path.length >= this.created.length; path = dirname(path))
        rmdirSync(path);
    } catch {
      // It has a journal, or another server's files.
    }
  }

  /** Brings the file up to date with the state at startup. */
  private begin(now: Saved): void {
    const { file, saved } = this;
    if (!saved.session) return file.rewrite(recordsOf(now));
    if (file.bytes > COMPACT_ABOVE_BYTES)
      try {
        return file.rewrite(recordsOf(now));
      } catch (error) {
        // There may still be room to append.
        if (!['ENOSPC', 'EDQUOT'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
      }
    const changed = [...now.values].filter(([key, value]) => value !== saved.values.get(key));
    file.append([
      ...changed.map(([key, value]) => valueRecord(key, undefined, value)),
      sessionRecord(saved.session.commands, now.session!),
    ]);
    file.sync();
  }

  private warnings(settings: Settings, authority: Identity | undefined): readonly string[] {
    const version = otherVersion(this.saved.session?.engine ?? thisEngine);
    const isRenewed = authority && this.authority && authority.certificate !== this.authority.certificate;
    return [
      ...(this.file.tornBytes > 0 ? ['removed an incomplete last record, which no client had a response to'] : []),
      ...(version === undefined ? [] : [`Kubeglass ${version} saved this session; it may replay differently`]),
      ...(isRenewed ? ["the certificates have expired and were replaced, so existing kubeconfigs won't work"] : []),
      ...(this.settings ? accessWarnings(this.settings, settings, this.saved) : []),
    ];
  }
}
