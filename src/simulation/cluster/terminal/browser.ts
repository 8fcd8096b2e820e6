import type { VisitResult } from '../../../protocol/records/records.ts';
import type { Actor, Process, Task } from '../../engine/index.ts';
import { instant, type Tool } from '../../userland/tools/call.ts';
import type { NetworkIo } from '../../userland/tools/network-io.ts';
import { MOST_TURNS, reach, reason, SECOND_US, targetOf } from '../../userland/tools/reach.ts';

const TIMEOUT_US = 30 * SECOND_US;
const MAX_BODY_CHARACTERS = 200_000;
const MAX_URL_CHARACTERS = 2_000;
const MAX_PORT = 65_535;

/** Called without a result when a request starts, and with one when the visit ends. */
type VisitListener = (url: string, result?: VisitResult) => void;

/**
 * A web browser with one tab, on the terminal's machine. It sends a GET request the way curl does, and follows redirects.
 * Differs: the browser loads only the page itself, and accepts untrusted certificates with a warning.
 */
export class Browser {
  private task: Task | undefined;
  private readonly actor: Actor;
  private readonly io: NetworkIo;
  private readonly onVisit: VisitListener;

  constructor(actor: Actor, io: NetworkIo, onVisit: VisitListener) {
    this.actor = actor;
    this.io = io;
    this.onVisit = onVisit;
  }

  /** `xdg-open URL`. It returns without waiting for the page. */
  readonly tool: Tool = instant(({ words, err }) => {
    if (words.length !== 2) return (err(`usage: ${words[0]} URL\n`), 1);
    this.open(words[1]);
    return 0;
  });

  /** Whether the code that is running now is the browser's. */
  get isRunning(): boolean {
    return this.task !== undefined && this.actor.engine.task === this.task;
  }

  /** Starts loading a page, and cancels the previous one. */
  open(address: string): void {
    this.task?.cancel();
    this.task = this.actor.spawn(this.visit(address.includes('://') ? address : `http://${address}`, MOST_TURNS));
  }

  private *visit(url: string, redirectsLeft: number): Process<void> {
    const end = (result: VisitResult): void => this.onVisit(url.slice(0, MAX_URL_CHARACTERS), result);
    const target = url.length > MAX_URL_CHARACTERS ? undefined : targetOf(url.replace(/#.*/, ''));
    if (!target || target.port > MAX_PORT) return end({ error: 'address' });
    this.onVisit(url);
    const request = reach(this.io, target, TIMEOUT_US, { agent: 'Mozilla/5.0', method: 'GET' }, () => {});
    const reached = yield* request;
    if (reached === 'unresolved') return end({ error: reached });
    if ('failed' in reached) return end({ error: reached.failed });
    if ('error' in reached || !reached.http) return end({ error: 'empty' });
    if (target.secure && !reached.secure) return end({ error: 'tls' });
    const { status, body, location } = reached.http;
    if (location !== undefined && status >= 300 && status < 400) {
      if (redirectsLeft === 0) return end({ error: 'redirects' });
      const origin = `${target.secure ? 'https' : 'http'}://${target.place}`;
      return yield* this.visit(redirectUrl(origin, target.path, location), redirectsLeft - 1);
    }
    end({
      status: `${status} ${reason(status)}`,
      body: body.slice(0, MAX_BODY_CHARACTERS),
      isCut: body.length > MAX_BODY_CHARACTERS,
      isUntrusted: target.secure && !reached.isPublic,
    });
  }
}

function redirectUrl(origin: string, path: string, location: string): string {
  if (/^https?:\/\//.test(location)) return location;
  return location.startsWith('/') ? origin + location : origin + path.replace(/[^/?]*(\?.*)?$/, '') + location;
}
