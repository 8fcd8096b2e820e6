import {
  isFleet,
  Messages,
  type ClockCommand,
  type CommandResult,
  type Frame,
  type DetailKeys,
  type MessageRecord,
  type SessionFile,
  type SimulationCommand,
} from '../../protocol/index.ts';
import {
  memorySessions,
  Session,
  type Origin,
  type Progress,
  type Reset,
  type SessionNotice,
} from './session/index.ts';
import { inTurn, runAtPrompt, typeInput } from './commands/act.ts';
import { ActionQueue } from './commands/queue.ts';
import { actAndNotify, lastApply } from './commands/act-and-notify.ts';
import { Activities } from './activities/activity.ts';
import { cellOf } from '../../world/cell.ts';
import { Concealment } from './world/concealment.ts';
import { Deck } from './activities/deck.ts';
import { LargeCluster } from './large-cluster/large-cluster.ts';
import type { StoreOptions } from './store-options.ts';
import { createLesson } from './activities/lesson.ts';
import { Branches } from './time/branches.ts';
import { createHighlight } from './navigation/highlight.ts';
import { DetailRequests } from './world/detail-requests.ts';
import { Marks, MAX_BOOKMARKS } from '../../world/marks.ts';
import { StageMotion } from './time/motion.ts';
import { Navigation } from './navigation/navigation.ts';
import { createNotices, type Notice } from './notices/notices.ts';
import { createPlayback, rewindsToDrop } from './time/playback.ts';
import { Replay } from './time/replay.ts';
import { announceRestore } from './notices/restore.ts';
import { createSelection, type SelectionStore } from './navigation/selection.ts';
import { notifySessionEvent } from './notices/session-notices.ts';
import { createSettings } from './storage/settings.ts';
import { isEmptyTab } from './navigation/inspector-tabs.ts';
import { Skipper } from './time/skipping.ts';
import { StepView } from './time/step-view.ts';
import { Tallies } from './world/tallies.ts';
import { createTranscript, takeOutput, truncateOutput } from './commands/transcripts.ts';
import { StoryPlayer } from './activities/story-player.ts';
import { createTrail } from './navigation/trail.ts';
import { Trips } from './world/trips.ts';
import { World } from '../../world/world.ts';

/** Holds all page state and is the only user of the session. Components read its fields and call its methods. */
export class Store {
  readonly session: Session;
  readonly world = new World();
  /** Pods and nodes of a cluster that is too large to send as full objects. Empty for a small cluster. */
  readonly largeCluster = new LargeCluster();
  readonly messages = new Messages();
  readonly marks = new Marks();
  readonly tallies = new Tallies(this.world.filter.showsUsers);
  readonly trips = new Trips();
  readonly motion: StageMotion;
  readonly playback = createPlayback();
  /** `playback.topology` as its own cell, so that subscribers aren't notified on every frame. */
  readonly topology = cellOf(this.playback, ({ topology }) => topology);
  readonly selection: SelectionStore;
  readonly notices = createNotices();
  readonly transcript = createTranscript();
  readonly activity = new Activities(this);
  readonly lesson = createLesson();
  readonly queue = new ActionQueue(this);
  readonly branches = new Branches(this);
  readonly trail = createTrail();
  readonly highlight = createHighlight();
  readonly stepView = new StepView(this);
  readonly navigation: Navigation;
  readonly view: Navigation['view'];
  readonly navigate: Navigation['navigate'];
  readonly concealment: Concealment;
  /** Plays back recorded history without running the simulation. */
  readonly replay: Replay;
  readonly storyPlayer = new StoryPlayer(this);
  /** The user's bookmarks, shown as slides. */
  readonly deck = new Deck(this);
  readonly settings: ReturnType<typeof createSettings>;
  /** Called after each frame is processed and rendered, with the real ms that took. */
  onFrame: ((workMs: number) => void) | undefined;
  /** True if rewinding paused the clock, which then resumes on returning to the present. */
  pausedToLook = false;
  private readonly detailRequests = new DetailRequests((look) => this.session.advise({ type: 'look', look }));
  private readonly skipper = new Skipper(this);
  readonly options: StoreOptions;

  constructor(options: StoreOptions) {
    this.session = new Session(options);
    this.options = options;
    this.motion = new StageMotion(this.session);
    this.replay = new Replay(this, options.nextFrame);
    this.selection = options.beside?.selection ?? createSelection((target, view) => isEmptyTab(this, target, view));
    this.navigation = options.beside?.navigation ?? new Navigation();
    this.view = this.navigation.view;
    this.navigate = this.navigation.navigate;
    this.concealment = new Concealment(this);
    this.settings = options.beside?.settings ?? createSettings(options.storage, options.languages, options.wishes);
    this.session.follow({
      replaced: () => {
        this.playback.setState({ ghosts: [] });
        this.forget(({ key, failed }) => /^(astray|restored|forked|undone|cluster-stays)$/.test(key) || failed);
      },
      loading: (isSaved) => {
        this.playback.setState({ loading: isSaved ? 'restoring' : 'starting', progress: null });
        this.takeSession();
      },
      reset: (reset) => this.reset(reset),
      frame: (frame) => this.frame(this.concealment.filter(frame)),
      logged: () => this.countCommands(),
      progress: (progress) => this.progress(progress),
      notice: (notice) => this.showSessionNotice(notice),
    });
    this.selection.subscribe(({ selected }) =>
      this.requestDetails('selection', selected?.kind === 'object' ? [selected.key] : []),
    );
  }

  /** Opens the link's session, the saved session, or a new one. */
  open(hash: string, isResuming = false): Promise<void> {
    return this.session.open(hash, isResuming);
  }

  /** Starts another session. The current one stays on screen until the new one is ready. */
  start(session: SessionFile, origin?: Origin['kind']): void {
    this.session.start(session, { origin });
  }

  /** Prepares a session that the user is likely to start, for example while they hover over its name. */
  prefetch(session: SessionFile): void {
    if (!this.session.isServed) this.options.prefetch?.(session);
  }

  /**
   * Runs a command in its turn. In the past, this first forks a new branch, runs its clock, and keeps the old one as a
   * ghost lane. Rejects with `Excess`, or with `Interrupted` if it's refused or its branch ends before its result.
   */
  async act(command: SimulationCommand): Promise<CommandResult> {
    const result = await inTurn(this, command, () => this.session.command(command));
    if (command.type === 'apply') lastApply.setState({ manifest: command.manifest, stderr: result.stderr });
    return result;
  }

  /** Runs a command and shows a notice with its command line (`code`) and any error, or only an error if `isQuiet`. */
  actAndNotify(command: SimulationCommand, code: string, isQuiet = false): Promise<CommandResult | undefined> {
    return actAndNotify(this, command, code, isQuiet);
  }

  /** Sends input to the terminal. The output goes to the transcript. Calls `onRefused` if the input wasn't sent. */
  type(input: string, columns?: number, terminal = this.transcript.getState().active, onRefused?: () => void): void {
    void typeInput(this, input, terminal, columns).then((wasSent) => wasSent || onRefused?.());
  }

  /** Opens the terminal with a line at the prompt. With `runs`, the line runs instead, without waiting for the panel. */
  offerLine(line = '', runs = false, focuses = true): void {
    this.settings.getState().change({ drawerOpen: true, drawerPanel: 'terminal' });
    this.transcript.setState({ offered: runs ? '' : line, focuses, isBrowsing: false });
    if (runs) runAtPrompt(this, line);
  }

  /** In a large cluster, requests the full records of these objects, replacing the previous request from `who`. */
  requestDetails(who: string, keys: DetailKeys): void {
    const { topology } = this.playback.getState();
    if (topology && isFleet(topology)) this.detailRequests.set(who, keys);
  }

  tell(notice: Omit<Notice, 'id'>): void {
    this.notices.getState().tell(notice);
  }

  /** Whether the page shows a class's shared cluster. */
  get isInClass(): boolean {
    return this.session.isServed && this.options.feed?.getState().class !== undefined;
  }

  /** Whether only the teacher may use this control. If so, tells the student. */
  isForTeacher(control: 'clock' | 'faults' | 'history'): boolean {
    const { isLocked } = this.playback.getState();
    if (isLocked) this.tell({ tone: 'info', key: `teacher.${control}`, params: {} });
    return isLocked;
  }

  /** Controls the clock. Any command that advances time returns to the present first. */
  clock(command: ClockCommand): void {
    if (this.isForTeacher('clock')) return;
    this.skipper.cancel();
    if (command.type === 'pause') this.pausedToLook = false;
    else if (command.type !== 'speed') this.toPresent();
    else if (typeof command.speed === 'number') this.playback.setState({ fixedSpeed: command.speed });
    this.session.clock(command);
  }

  /** Shows the cluster at time `us`, pausing the clock. A time at or after the present returns to the present. */
  seek(us: number): void {
    const { nowUs, clock } = this.playback.getState();
    if (us >= nowUs) return this.toPresent();
    // A shared cluster keeps running while one viewer rewinds.
    if (!clock.paused && !this.pausedToLook && !this.session.isServed) {
      this.pausedToLook = true;
      this.session.clock({ type: 'pause' });
    }
    const earliestUs = Math.max(this.world.earliestUs, this.largeCluster.earliestUs, this.concealment.fromUs);
    const playheadUs = Math.max(Math.min(earliestUs, nowUs), Math.round(us));
    // Set the playhead first, because subscribers of the world may read it.
    this.playback.setState({ playheadUs });
    this.world.seekTo(playheadUs);
    this.largeCluster.seekTo(playheadUs);
    this.playback.setState({ revision: this.world.revision });
  }

  scrub(scrubbing: boolean): void {
    this.playback.setState({ scrubbing });
  }

  /** A clock that rewinding has paused runs again, unless the caller is about to rewind once more. */
  toPresent({ resumes = true } = {}): void {
    if (this.playback.getState().playheadUs !== null) {
      this.world.seekTo(Infinity);
      this.largeCluster.seekTo(Infinity);
      this.playback.setState(({ nowRevision }) => ({ playheadUs: null, revision: nowRevision }));
    }
    if (resumes && this.pausedToLook) this.session.clock({ type: 'play' });
    if (resumes) this.pausedToLook = false;
  }

  /** Starts the clock in a new branch, because a command completes only as time passes. */
  runInNewBranch(): void {
    this.pausedToLook = false;
    this.session.clock({ type: 'play' });
  }

  /** Skips to the end of `wait` or the next upcoming wait and shows a notice. Without one, goes to the next event. */
  skip(wait?: readonly [number, string, string]): void {
    if (this.isForTeacher('clock')) return;
    this.skipper.start(wait, !this.playback.getState().clock.paused || this.pausedToLook);
  }

  /** Creates a store with its own host for comparing another branch. It shares the settings, view and selection. */
  sibling(): Store {
    return new Store({ ...this.options, attach: undefined, saved: memorySessions(), beside: this });
  }

  private reset({ branch, keepsPast, atUs, seed, topology }: Reset): void {
    if (!keepsPast) this.pausedToLook = false;
    if (keepsPast) this.keepUntil(atUs);
    else this.forgetAll();
    this.skipper.cancel();
    const { revision } = this.world;
    this.playback.setState((state) => ({
      branch,
      seed,
      topology,
      nowUs: atUs,
      revision,
      nowRevision: revision,
      earliestUs: Math.max(this.world.earliestUs, this.largeCluster.earliestUs),
      playheadUs: null,
      isLocked: this.session.isServed && this.session.isStudent,
      progress: null,
      loading: keepsPast ? null : this.session.isServed ? 'connecting' : (state.loading ?? 'starting'),
      upcoming: [],
      bookmarks: keepsPast ? state.bookmarks.filter((bookmark) => bookmark.atUs <= atUs) : [],
    }));
    if (isFleet(topology)) this.detailRequests.resend();
    this.motion.resend();
    this.countCommands();
    // A different branch reuses the same IDs for different messages.
    this.follow(null);
    this.storyPlayer.over();
    if (!keepsPast) this.takeSession();
  }

  private takeSession(): void {
    this.activity.update();
    this.deck.over();
    const { bookmarks = [], futures = [] } = this.session.file;
    this.playback.setState({ ownBookmarks: bookmarks });
    this.branches.take(futures);
  }

  /**
   * Traces a span's causes on the stage and in the causes panel, or stops if null. `onward` starts at the root cause.
   */
  follow(span: number | null, onward = false): void {
    this.trail.setState({ span, onward, steps: [], at: -1 });
    if (span === null) return;
    this.navigate({ view: 'cluster' });
    this.settings.getState().change({ drawerOpen: true, drawerPanel: 'causes' });
  }

  /** Pauses the clock, unless the cluster is shared. The returned function resumes it and returns whether it did. */
  holdTime(): () => boolean {
    const runs = !this.playback.getState().clock.paused && !this.session.isServed;
    if (runs) this.session.clock({ type: 'pause' });
    return () => {
      if (runs) this.session.clock({ type: 'play' });
      return runs;
    };
  }

  /** Drops a message that was in flight at `atUs`. If it has already arrived, rewinds and drops it in a new branch. */
  async drop(message: MessageRecord, atUs: number): Promise<void> {
    const { id, sentUs, receivedUs, method } = message;
    if (rewindsToDrop(this.playback.getState(), message)) this.seek(Math.min(Math.max(atUs, sentUs), receivedUs - 1));
    await this.actAndNotify({ type: 'fault', fault: 'drop', target: String(id) }, `fault drop ${id} # ${method}`);
  }

  /** Updates how many commands can be undone. */
  countCommands(): void {
    // The page isn't told about other users' commands in a served cluster.
    const { file } = this.session;
    const { prepared } = this.lesson.getState();
    const ofLesson = prepared?.seed === file.seed ? prepared.commands : 0;
    const done = file.commands.length - Math.max(ofLesson, this.options.givenBefore?.(file) ?? 0);
    this.playback.setState({ done: this.session.isServed ? Infinity : done });
  }

  private keepUntil(atUs: number): void {
    this.world.truncate(atUs);
    this.largeCluster.truncate(atUs);
    if (this.largeCluster.exists) this.world.forgetMany(atUs);
    this.concealment.truncate(atUs);
    this.tallies.truncate(atUs);
    this.trips.truncate(atUs);
    truncateOutput(this.transcript, atUs);
  }

  private forgetAll(): void {
    this.world.clear();
    this.largeCluster.clear();
    this.concealment.truncate(-1);
    this.tallies.clear();
    this.trips.truncate(-1);
    truncateOutput(this.transcript, -1);
    if (!this.options.beside) this.selection.getState().select(null);
  }

  private frame(frame: Frame): void {
    const startMs = performance.now();
    const { playheadUs, bookmarks } = this.playback.getState();
    this.world.append(frame.changes, playheadUs === null, frame.sinceUs);
    if (frame.fleet) this.largeCluster.take(frame.fleet, playheadUs === null);
    this.marks.take(frame.marks);
    this.tallies.take(frame.tallies ?? []);
    this.trips.take(frame.trips ?? []);
    takeOutput(this.transcript, frame.output);
    this.playback.setState({
      clock: frame.clock,
      nowUs: frame.nowUs,
      nowRevision: frame.revision,
      ...(playheadUs === null ? { revision: frame.revision } : {}),
      earliestUs: Math.max(this.world.earliestUs, this.largeCluster.earliestUs),
      upcoming: frame.upcoming,
      ready: true,
      loading: frame.isPartial ? 'connecting' : null,
      ...(frame.bookmarks.length > 0 ? { bookmarks: [...bookmarks, ...frame.bookmarks].slice(-MAX_BOOKMARKS) } : {}),
    });
    // Update messages after the clock, so that subscribers can tell delivered messages from those in flight.
    this.messages.take(frame.messages, frame.fates, frame.rates);
    this.skipper.arrive(frame.nowUs);
    // React renders the changes in a microtask that was queued before this one.
    queueMicrotask(() => this.onFrame?.(performance.now() - startMs));
  }

  private progress({ what, fraction, done }: Progress): void {
    this.playback.setState({ progress: done ? null : { what, fraction } });
  }

  showSessionNotice(notice: SessionNotice): void {
    if (notice.about === 'connected') this.forget(({ key }) => key === 'disconnected');
    if (notice.about === 'restored') void announceRestore(this, notice);
    else notifySessionEvent(notice, this);
  }

  /** Dismisses the notices that no longer apply. */
  forget(isOver: (notice: Notice) => unknown): void {
    const { notices, dismiss } = this.notices.getState();
    for (const notice of notices) if (isOver(notice)) dismiss(notice.id);
  }
}
