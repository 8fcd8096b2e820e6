/** Keeps a user's work on a page that `kubeglass serve` provides: the slides, and a cluster that they replace. */
import type { Store } from '../../../app/state/index.ts';
import type { OwnBookmark, SessionFile } from '../../../protocol/index.ts';
import { beforeReplacing } from '../../../app/state/session/index.ts';
import { hasWork } from '../../../app/state/session/user-work.ts';
import { backUp } from '../../../app/state/storage/backup.ts';
import { builtInDeckOf } from '../../slides/logic/built-in.ts';
import { isLent, markLent, textOf } from './served-deck.ts';
import type { ServerFeed } from '../../../app/state/activities/server-feed.ts';
import type { ServerRequest } from './server-request.ts';
import { SLIDES_KEY, slidesIn } from './stored-slides.ts';
import { StorageWarning } from '../../../app/state/storage/storage-warning.ts';
import { StoredWork } from '../../../app/state/storage/stored-work.ts';

type Slides = readonly OwnBookmark[];

class ServedWork {
  private readonly store: Store;
  private readonly feed: ServerFeed;
  private readonly request: ServerRequest;
  private readonly stored = new StoredWork(SLIDES_KEY, {
    // Another tab's slides need no backup if they came through the server.
    isWork: (text) => slidesIn(text).length > 0 && !this.heard.includes(textOf(slidesIn(text))),
    keep: (text) => this.backUpSlides(slidesIn(text)),
  });
  private readonly warning = new StorageWarning((notice) => this.store.tell(notice));
  /** The slides that were last stored or restored. Undefined while the page doesn't show the shared cluster. */
  private slides: Slides | undefined;
  /** The session that this page has told the server to start. */
  private requested: SessionFile | undefined;
  /** The last two decks that the server sent on this connection, newest first. */
  private heard: string[] = [];
  /** The decks that this page sent and the server hasn't sent back yet, oldest first. */
  private sent: string[] = [];
  private isSending = false;
  /** Whether the page shows the server's deck in a private cluster. */
  private isCarried = false;
  /** The slides that didn't fit in the browser's storage. */
  private unstored: Slides | undefined;

  constructor(store: Store, feed: ServerFeed, request: ServerRequest) {
    this.store = store;
    this.feed = feed;
    this.request = request;
  }

  start(): void {
    const { session, playback } = this.store;
    session.onReplaceServed = (next, proceed) => {
      this.requested = next;
      // Otherwise the server may start the next session before it has sent this one.
      void this.backUpServed('shared-kept').finally(proceed);
    };
    // Every reset brings a new topology object, and sets the slides after it. A microtask runs when it is complete.
    playback.subscribe((state, before) => {
      const isReset = state.topology !== before.topology;
      if (isReset || state.ownBookmarks !== before.ownBookmarks) queueMicrotask(() => this.update(isReset));
    });
    this.feed.subscribe(({ deck, connection }, before) => {
      if (connection !== before.connection) [this.heard, this.sent] = [[], []];
      if (deck !== before.deck) queueMicrotask(() => this.receive());
    });
    if (playback.getState().topology) this.update(true);
    this.receive();
  }

  /** Students and read-only viewers keep their own slides in their browser only. */
  private get mayWrite(): boolean {
    const { readOnly, class: view } = this.feed.getState();
    return readOnly === false && (view === undefined || view.role === 'teacher');
  }

  private update(isReset: boolean): void {
    const { session, playback, deck } = this.store;
    if (!session.isServed) return this.updatePrivately(isReset);
    if (this.isCarried && !isReset) return;
    if (this.isCarried) [this.isCarried, this.slides] = [false, undefined];
    if (!this.slides) this.show((this.slides = [...this.fromBrowser(), ...deck.slides]));
    if (isReset && this.requested?.seed === playback.getState().seed) {
      this.show(this.requested.bookmarks ?? []);
      this.requested = undefined;
    }
    if (textOf(deck.slides) === textOf(this.slides)) return;
    this.keepInBrowser();
    void this.send();
  }

  /** Slides that have their own clusters take the deck to a private cluster. It's still the server's deck there. */
  private updatePrivately(isReset: boolean): void {
    const { slides } = this.store.deck;
    const names = new Set(slides.map(({ name }) => name));
    const known = this.slides ?? this.fromBrowser();
    const missing = known.filter(({ name }) => !names.has(name)).length;
    const cluster = slides[0]?.cluster;
    // The running order keeps the built-in decks. As the server's deck, one would be a second copy with its own edits.
    const isOwn = cluster !== undefined && (known.length > 0 || !builtInDeckOf(cluster));
    // An edit renames or deletes one slide at a time.
    const isSameDeck = isOwn && missing <= (this.isCarried && !isReset ? 1 : 0);
    if (!this.isCarried) this.leftServer();
    this.isCarried = isSameDeck && this.mayWrite;
    if (!this.isCarried) return void (this.slides = undefined);
    this.keepInBrowser();
    void this.send();
  }

  private fromBrowser(): Slides {
    return this.unstored ?? slidesIn(this.stored.read());
  }

  private keepInBrowser(): void {
    const slides = (this.slides = this.store.deck.slides);
    this.unstored = this.stored.write(() => JSON.stringify(slides)) === 'stored' ? undefined : slides;
    this.warning.report(this.unstored !== undefined && !this.mayWrite, { key: 'slides-not-saved' });
  }

  /** Handles the server's deck. If it conflicts with this page's, the one that loses is saved in Sessions. */
  private receive(): void {
    const remote = this.feed.getState().deck?.slides;
    if (!remote || !this.slides || !this.mayWrite) return;
    const [text, own, [last]] = [textOf(remote), textOf(this.slides), this.heard];
    if (text === last) return;
    this.heard = last === undefined ? [text] : [text, last];
    if (this.sent.includes(text)) return void this.sent.splice(0, this.sent.indexOf(text) + 1);
    if (text === own) return;
    if (isLent(text)) return last === undefined ? void this.send() : undefined;
    const keepsOwn = last === undefined ? remote.length === 0 : own !== last;
    if (keepsOwn) return (this.backUpSlides(remote), void this.send());
    if (last === undefined) this.backUpSlides(this.slides);
    this.show(remote);
    this.keepInBrowser();
  }

  /** Sends the latest slides, one request at a time. Nothing is sent before the server's own deck is known. */
  private async send(): Promise<void> {
    const { slides } = this;
    if (!slides || this.isSending || !this.mayWrite || this.heard.length === 0) return;
    const text = textOf(slides);
    if (text === (this.sent.at(-1) ?? this.heard[0])) return;
    this.sent.push(text);
    this.isSending = true;
    const { ok, status, body } = await this.request('PUT', 'deck', { slides });
    this.isSending = false;
    if (ok) return (markLent(undefined), this.send());
    this.sent = this.sent.filter((other) => other !== text);
    // A lost connection has its own notice, and the decks are compared again when it is back.
    const message = typeof body['error'] === 'string' ? body['error'] : `HTTP ${status}`;
    if (status !== 0) this.store.tell({ tone: 'error', key: 'slides-not-sent', params: { message } });
  }

  private show(bookmarks: Slides): void {
    this.store.session.annotate({ bookmarks });
    this.store.playback.setState({ ownBookmarks: bookmarks });
  }

  private leftServer(): void {
    if (!this.slides) return;
    this.slides = this.requested = undefined;
    // In a class, the class bar says this.
    if (this.feed.getState().class) return;
    const action = { label: 'goBack', run: () => void this.store.open('') } as const;
    this.store.tell({ tone: 'info', key: 'opened-privately', params: {}, action });
  }

  private backUpSlides(bookmarks: Slides): void {
    if (bookmarks.length > 0) void this.backUpServed('slides-kept', { bookmarks });
  }

  /** Adds the shared session to this browser's saved sessions. */
  private async backUpServed(key: 'slides-kept' | 'shared-kept', changes: Partial<SessionFile> = {}): Promise<void> {
    const { store } = this;
    const keep = (session: SessionFile): void =>
      backUp(
        store,
        session,
        key,
        key === 'shared-kept' ? { label: 'goBack', run: () => store.start(session) } : undefined,
      );
    const backUpIfWork = (session: SessionFile): boolean =>
      beforeReplacing({ ...session, ...changes }, { isWork: hasWork, keep });
    // If the connection is lost first, at least the slides are kept.
    const { file } = store.session;
    await store.session
      .whole()
      .catch(() => file)
      .then(backUpIfWork);
  }
}

/**
 * Keeps the slides on the server and in this browser, backs up the shared cluster before it is replaced, and notifies
 * the user when the page leaves it.
 */
export const keepServedWork = (store: Store, feed: ServerFeed, request: ServerRequest): void =>
  new ServedWork(store, feed, request).start();
