import {
  freshSession,
  type Answer,
  type ClockCommand,
  type CommandResult,
  type Frame,
  type HostMessage,
  type PaceMessage,
  type Question,
  type SessionFile,
  type SimulationCommand,
  type ViewerMessage,
} from '../../../protocol/index.ts';
import { Connection } from './connection.ts';
import { Crashes } from './crashes.ts';
import type { HostPort } from './host-port.ts';
import { findLast, findLinked, findSaved, originOfLink, standsAlone } from './found.ts';
import { afterReset, notesOf, noticesOf, withCommands, withExitCode, withGiven } from './given.ts';
import { Autosave } from './autosave.ts';
import type { Next, Reset, SessionListener, SessionNotice, StartOptions, PageSurroundings } from './listener.ts';
import { Replies, type Ending, type OnReset } from './replies.ts';
import type { SavedSessions } from './saved-sessions.ts';
import { Signing, withArrival } from './signing.ts';

/** The viewer's end of the protocol. Keeps the command log, autosaves it, and restarts a crashed host. */
export class Session {
  readonly saved: SavedSessions;
  next: Next | undefined;
  /** Called when this page is about to replace the shared cluster. `proceed` tells the server to do it. */
  onReplaceServed = (_next: SessionFile, proceed: () => void): void => proceed();
  /** Whether the user is a student of the server's class, and so can't replace the shared cluster. */
  isStudent = false;
  private port: HostPort | undefined;
  private listener: SessionListener | undefined;
  private readonly replies = new Replies();
  /** Counts requests to open a session. Only the latest one is carried out. */
  private requests = 0;
  /** Waiting commands run only under the identity that they were given under. */
  identity: object = {};
  /** Stands for a session that is about to be started. See `expectSession`. */
  expected: object | undefined;
  private branchNumber = 0;
  private current: SessionFile = freshSession();
  readonly keeper: Autosave;
  /** Whether the host on `port` has sent its first reset. */
  hasWorld = false;
  private plays = false;
  private readonly crashes = new Crashes();
  private readonly signing = new Signing();
  private playsAfterReset = true;
  private attached = false;
  /** Messages queued until the host is ready. */
  private readonly early: ViewerMessage[] = [];
  /** Commands that were sent to the host but aren't logged yet. */
  readonly given: SimulationCommand[] = [];
  private readonly notify = (notice: SessionNotice): void => this.listener?.notice(notice);
  private readonly connection = new Connection(this.notify);
  private readonly world: PageSurroundings;

  constructor(world: PageSurroundings) {
    this.world = world;
    this.saved = world.saved;
    this.keeper = new Autosave(world.saved, () => this.file, this.notify);
  }

  /** Sets the listener. Call this before `open`. */
  follow(listener: SessionListener): void {
    this.listener = listener;
  }

  /** The session file that reproduces the run so far, with pending commands at the end of its log. */
  get file(): SessionFile {
    return withGiven(this.current, this.given);
  }

  /** Opens the link's session, the server's, the saved one or a new one. `isResuming` takes the saved one, paused. */
  async open(hash: string, isResuming = false): Promise<void> {
    if (this.world.attach && !isResuming && !standsAlone(hash)) return this.attach();
    const request = ++this.requests;
    const linked = await findLinked(this.world, hash, this.notify);
    if (request !== this.requests) return;
    if (this.world.attach && !isResuming && !linked) return this.attach();
    if (!linked && this.port) return;
    const last = linked ? undefined : await findLast(this.saved, this.notify);
    if (request !== this.requests) return;
    const retry = (): unknown => this.open(hash, isResuming);
    if (last?.error) return this.notify({ about: 'unread', error: last.error, retry, isOpening: true });
    const session = linked ?? last?.session ?? this.world.first ?? freshSession();
    // Don't overwrite an unreadable session, because a newer Kubeglass may read it. A linked one gets a new ID.
    if (last && !last.session) this.keeper.leave();
    if (linked) this.keeper.leaveFor(session, { origin: originOfLink(hash) });
    this.load(session, { paused: isResuming });
    // Save right away, because the page removes the link from the URL after opening it.
    if (linked) await this.keeper.now();
    if (last?.session?.commands.length) this.notify({ about: 'restored', atUs: session.playheadUs });
  }

  /** Whether the cluster runs on a server, where others may be viewing it. */
  get isServed(): boolean {
    return this.attached;
  }

  /** The complete session file. For a served cluster, it is requested from the server. */
  async whole(): Promise<SessionFile> {
    const { bookmarks } = this.current;
    return this.attached ? { ...(await this.ask({ about: 'session' })).session, bookmarks } : this.file;
  }

  /** Like `whole`, plus the state hash that lets a later replay check its result. */
  async signed(): Promise<SessionFile> {
    if (!this.attached && this.hasWorld) await this.sign().catch(() => undefined);
    return this.whole();
  }

  private async sign(): Promise<void> {
    const { arrivesAt } = await this.ask({ about: 'arrival' });
    if (arrivesAt === undefined) return;
    this.current = withArrival(this.current, arrivesAt);
    this.keeper.soon();
  }

  /** Connects to the server's cluster, and reconnects if the connection is lost. */
  private attach(): void {
    if (this.isOwn) {
      this.forgetNext();
      this.keeper.leave();
      [this.current, this.identity] = [freshSession(), {}];
    }
    this.hangUp(true);
    this.playsAfterReset = false;
    const port = this.world.attach!({
      message: (message) => void (this.port === port && this.receive(message)),
      failed: () => {
        if (this.port !== port) return;
        this.hangUp(true);
        this.connection.lost(() => this.attached && this.attach());
      },
    });
    this.port = port;
  }

  /** Starts another session. The current one is paused until the new one is ready, so `cancel` can return to it. */
  start(session: SessionFile, options: StartOptions = {}): void {
    if (this.attached && !this.isStudent && !this.connection.opensPrivately(session, options))
      return this.onReplaceServed(session, () => this.port?.post({ type: 'start', session }));
    this.requests++;
    const identity = this.expected ?? {};
    this.expected = undefined;
    this.forgetNext();
    if (!this.hasWorld || options.immediate)
      return (this.keeper.leaveFor(session, options), this.load(session, options, identity));
    if (!this.attached) this.clock({ type: 'pause' });
    this.next = { ...options, session, identity, played: this.plays && !this.attached, port: this.connect(session) };
    // A large cluster reports no progress until its machines are created.
    this.listener?.progress({ type: 'progress', what: 'start', fraction: 0, done: false });
  }

  /** Starts a saved session. If it is unreadable, notifies the user and returns false. */
  async startSaved(id: string, options?: StartOptions): Promise<boolean> {
    const taken = await findSaved(this.saved, id, this.notify, () => this.startSaved(id, options));
    if (taken && id !== this.saved.present) this.start(taken.session, { ...options, place: taken.place });
    return taken !== undefined;
  }

  /** The session that is open, or the one that is being prepared to replace it. */
  get wanted(): SessionFile {
    return this.next?.session ?? this.current;
  }

  /** Identifies the `wanted` session. It stays the same when that opens, and when its host is restarted. */
  get destination(): object {
    return this.expected ?? this.next?.identity ?? this.identity;
  }

  /** Opens a session without waiting for its cluster. Slides added before any session was found go into it. */
  private load(session: SessionFile, options?: StartOptions, identity: object = {}): void {
    this.forgetNext();
    this.replies.endReplay('canceled');
    if (this.port) this.identity = identity;
    const early = !this.port && this.branchNumber === 0 && this.current.bookmarks;
    this.replace(early ? { ...session, bookmarks: [...(session.bookmarks ?? []), ...early] } : session, options);
    if (early) void this.saveNow();
    this.listener?.loading?.(options?.place !== undefined);
  }

  /** Closes the current host immediately and starts the session on a new one. */
  private replace(session: SessionFile, { paused = false }: StartOptions = {}): void {
    this.hangUp();
    this.current = session;
    this.playsAfterReset = !paused;
    this.port = this.connect(session);
  }

  private connect(session: SessionFile): HostPort {
    const port = this.world.connect({
      // Messages from a closed host may still arrive.
      message: (message) => {
        if (this.next?.port === port) this.prepare(message);
        else if (this.port === port) this.receive(message);
      },
      failed: (reason) => {
        if (this.next?.port === port) this.giveUp({ about: 'not-started', message: reason });
        else if (this.port === port) this.recover(reason, this.file);
      },
    });
    port.post({ type: 'start', session });
    return port;
  }

  private giveUp(notice: SessionNotice): void {
    this.cancel();
    this.notify(notice);
  }

  /** Handles messages from the next session's host until it is ready. */
  private prepare(message: HostMessage): void {
    if (message.type === 'progress') return message.done ? undefined : this.listener?.progress(message);
    if (message.type === 'crashed') return this.giveUp({ about: 'not-started', message: message.message });
    const { port, session, identity, paused = false, ...options } = this.next!;
    if (message.type === 'download' && message.state === 'failed')
      return this.giveUp({ about: 'download-failed', retry: () => this.start(session, { ...options, paused }) });
    if (message.type !== 'reset') return;
    [this.identity, this.next] = [identity, undefined];
    // Save first, because `hangUp` clears the pending commands.
    this.keeper.leaveFor(session, options);
    this.replies.endReplay('canceled');
    this.hangUp();
    this.port = port;
    this.current = session;
    this.playsAfterReset = !paused;
    this.listener?.replaced();
    this.receive(message);
  }

  private forgetNext(): void {
    this.next?.port.close();
    this.next = undefined;
  }

  /** Sends a message, or queues it until the host is ready. */
  private say(message: ViewerMessage): void {
    if (!this.hasWorld) return void this.early.push(message);
    if (message.type === 'command' && !this.attached) this.given.push(message.command);
    this.port?.post(message);
  }

  /** Runs a command. Rejects with `Interrupted` if its branch or host ends before the result arrives. */
  command(command: SimulationCommand): Promise<CommandResult> {
    const result = this.replies.result((id) => this.say({ type: 'command', id, command }));
    void this.saveNow();
    return result;
  }

  clock(command: ClockCommand): void {
    this.say({ type: 'clock', command });
  }

  /** Tells the host which objects of a large cluster to send in full, or a worker how to pace its clock. */
  advise(message: PaceMessage | Extract<ViewerMessage, { type: 'look' }>): void {
    if (message.type === 'look' || !this.isServed) this.port?.post(message);
  }

  /** Queries the simulation's internal state. The answer's type matches the question's `about`. */
  ask<Q extends Question>(question: Q): Promise<Extract<Answer, { about: Q['about'] }>> {
    return this.replies.answer<Q>((id) => this.say({ type: 'ask', id, question }));
  }

  /** Saves data with the session that doesn't affect the simulation. */
  annotate(notes: Pick<SessionFile, 'bookmarks' | 'futures'>): void {
    this.current = { ...this.current, ...notes };
    void this.saveNow();
  }

  /** Replays the log. It's done once the page has the new branch's cluster. Call this only in a turn of the queue. */
  branch(message: ViewerMessage & { type: 'branch' }, onReset: OnReset): Promise<Ending> {
    this.playsAfterReset = false;
    return this.replies.replayed(onReset, () => this.port?.post(message));
  }

  /** Cancels a start or replay and returns to the previous state, or to a new session if there was none. */
  cancel(): void {
    if (!this.next && !this.hasWorld && !this.attached) return this.start(freshSession());
    if (!this.next) return this.port?.post({ type: 'cancel' });
    const { played } = this.next;
    this.forgetNext();
    this.listener?.progress({ type: 'progress', what: 'start', fraction: 1, done: true });
    if (played) this.clock({ type: 'play' });
  }

  private receive(message: HostMessage): void {
    switch (message.type) {
      case 'reset':
        return this.reset(message);
      case 'frame':
        return this.frame(message, this.port);
      case 'logged':
        this.signing.logged();
        this.given.shift();
        this.current = withCommands(this.current, [message.entry]);
        void this.saveNow();
        return this.listener?.logged(message.entry);
      case 'exited':
        this.current = withExitCode(this.current, message.index, message.exitCode);
        return this.keeper.soon();
      case 'result':
      case 'answer':
        return this.replies.take(message);
      case 'progress':
        if (message.done && !this.attached) this.port?.post({ type: 'proceed' });
        return this.listener?.progress(message);
      case 'abandoned':
        if (message.isRefused) this.notify({ about: 'student-acted' });
        return this.replies.endReplay(message.ending);
      case 'hung':
        return this.listener?.notice({ ...message, about: 'hung' });
      case 'download':
        return this.listener?.notice({ about: `download-${message.state}`, retry: () => this.restart() });
      case 'crashed':
        return this.recover(message.message, message.session);
    }
  }

  private reset(message: Reset): void {
    if (this.hasWorld) this.replies.interrupt('the timeline changed before the reply arrived');
    const notices = noticesOf(message, this.current, !this.hasWorld && !this.attached);
    this.hasWorld = true;
    this.branchNumber = message.branch;
    const { commands: left } = this.current;
    this.current = afterReset(this.current, message);
    this.listener?.reset(message);
    for (const notice of notices) this.listener?.notice(notice);
    if (this.attached) this.connection.there(message.readOnly === true);
    if (this.playsAfterReset) this.clock({ type: 'play' });
    for (const said of this.early.splice(0)) this.say(said);
    this.replies.takeReset(left);
    void this.saveNow();
  }

  private frame(frame: Frame, sender: HostPort | undefined): void {
    const acknowledge = (): void => void (sender === this.port && sender?.post({ type: 'ack', seq: frame.seq }));
    if (frame.branch !== this.branchNumber) return acknowledge();
    this.plays = !frame.clock.paused;
    this.crashes.ran();
    if (!this.attached && this.signing.isDue(this.current)) void this.sign().catch(() => undefined);
    if (frame.nowUs > this.current.playheadUs) {
      this.current = { ...this.current, playheadUs: frame.nowUs };
      if (!this.attached) this.keeper.soon();
    }
    this.listener?.frame(frame);
    if (!frame.isPartial) this.replies.endReplay('done');
    this.world.nextFrame(acknowledge);
  }

  /** Recovers from a host failure by restarting with as much of the session as can run. */
  private recover(message: string, session: SessionFile): void {
    const known = { ...session, ...notesOf(this.current) };
    const { remedy, session: next, paused = false } = this.crashes.next(known);
    if (remedy === 'started-fresh') void this.world.saved.setAside(known).catch(() => undefined);
    this.listener?.notice({ about: 'crashed', message, remedy });
    if (remedy === 'started-fresh') this.keeper.leave();
    if (next) this.replace(next, { paused });
    else this.hangUp();
  }

  /** Browsers remember a failed `import()` for as long as the worker lives, so trying again takes a new one. */
  private restart(): void {
    if (this.isOwn) this.replace(this.file, { paused: !(this.hasWorld ? this.plays : this.playsAfterReset) });
  }

  /** Ends the session and closes its hosts. */
  close(): void {
    this.forgetNext();
    this.hangUp();
  }

  private hangUp(attached = false): void {
    this.attached = attached;
    this.port?.close();
    this.port = undefined;
    if (this.hasWorld) this.replies.interrupt('the simulation was restarted before the reply arrived');
    this.hasWorld = false;
    this.given.length = 0;
    this.replies.endReplay('failed');
  }

  saveNow(): Promise<void> {
    return this.isOwn ? this.keeper.now() : Promise.resolve();
  }

  /** Saves without waiting, for when the page may be about to close. */
  saveAtOnce(): void {
    if (this.isOwn) this.keeper.atOnce();
  }

  /** False for a served cluster and before a session is opened. In both cases there is nothing to save. */
  private get isOwn(): boolean {
    return !this.attached && this.port !== undefined;
  }
}
