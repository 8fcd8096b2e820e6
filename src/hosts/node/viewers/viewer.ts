import type { ClassMessage, HostMessage, DetailKeys, Frame } from '../../../protocol/index.ts';
import type { ConnectedPage, Seat } from '../plugin.ts';
import type { ServerHost } from '../server-host.ts';
import type { ChroniclePlace } from './chronicle.ts';
import type { Frames } from './frames.ts';

/** The connection to one page. */
export interface ViewerWire {
  send(message: HostMessage | ClassMessage): void;
  close(reason: string): void;
  /** Sends a frame, given its sequence number and the bytes that follow it. `personal` has this page's own fields. */
  sendFrame(seq: number, rest: Buffer, personal?: Pick<Frame, 'output' | 'own'>, isDeflated?: boolean): void;
  /** Bytes that are queued but not yet transmitted. */
  readonly waitingBytes: number;
}

/** A page with more queued data than this gets no frames until the queue drains. */
const MAX_WAITING_BYTES = 8 * 1024 * 1024;

/**
 * One connected page. It gets a frame only after acknowledging the previous one, so a slow page gets fewer frames and
 * never delays the others.
 */
export class Viewer implements ConnectedPage {
  /** The page can't control the simulation or read Secrets. A student's page can still run commands. */
  readonly readOnly: boolean;
  /** Undefined under the default access rules. */
  readonly seat: Seat | undefined;
  /** The read position. If undefined, the next frame contains the full state. */
  private place: ChroniclePlace | undefined;
  private seq = 0;
  private acked = 0;
  /** The `clock` value of the last frame sent. */
  private clock = '';
  private nowUs = 0;
  /** The page's history is complete only from this time. */
  private earliestUs = 0;
  /** The last frame without its news, and how far the page has the terminals' output. */
  private still: Buffer | undefined;
  private outputEnd = 0;
  /** The `step` in which the last frame was sent. */
  private step = -1;
  /** The parts of a large cluster that the page wants in full detail. */
  looksAt: DetailKeys = [];
  /** False while the page doesn't draw the cluster. It catches up afterward. */
  wantsFrames = true;
  private readonly serverHost: ServerHost;
  readonly frames: Frames;
  private readonly wire: ViewerWire;

  constructor(serverHost: ServerHost, frames: Frames, wire: ViewerWire, readOnly: boolean, seat?: Seat) {
    this.seat = seat;
    this.serverHost = serverHost;
    this.frames = frames;
    this.wire = wire;
    this.readOnly = readOnly;
    if (this.mayWatch) this.tellReset(false);
  }

  /** False for a guest in a class, who gets nothing of the cluster. */
  get mayWatch(): boolean {
    return this.seat?.mayWatch ?? true;
  }

  send(message: HostMessage | ClassMessage): void {
    this.wire.send(message);
  }

  close(reason: string): void {
    this.wire.close(reason);
  }

  ack(seq: number): void {
    if (seq <= this.seq) this.acked = Math.max(this.acked, seq);
  }

  /** Call this when the run is replaced. With `place`, the page keeps its history up to that position, if it has it. */
  reset(place: ChroniclePlace | undefined): void {
    const keepsPast = place !== undefined && this.place !== undefined && this.earliestUs <= this.serverHost.nowUs;
    this.place = keepsPast ? place : undefined;
    if (!keepsPast) this.earliestUs = 0;
    this.acked = this.seq;
    this.clock = '';
    this.nowUs = this.outputEnd = 0;
    this.still = undefined;
    this.tellReset(keepsPast);
  }

  /** Sends the next frame if there is anything new and the page is ready for it. */
  turn(): void {
    if (!this.wantsFrames || this.acked < this.seq || this.wire.waitingBytes > MAX_WAITING_BYTES) return;
    const { place, frames } = this;
    const { chronicle } = this.serverHost;
    if (this.step === frames.step) return this.sendOutput();
    if (place !== undefined && chronicle.isBehind(place)) return this.reset(undefined);
    if (place !== undefined && frames.clock === this.clock && chronicle.isAtEnd(place)) return;
    const frame = frames.after(place, this.nowUs, this.readOnly);
    const { rest, still, isDeflated, clock, earliestUs, nowUs, next, own } = frame;
    const output = frame.output.slice(Math.max(0, frame.output.length - (next.output - this.outputEnd)));
    Object.assign(this, { clock, nowUs, still, place: next, step: frames.step });
    this.earliestUs = Math.max(this.earliestUs, earliestUs);
    this.outputEnd = Math.max(this.outputEnd, next.output);
    this.wire.sendFrame(++this.seq, rest, this.seat?.ownPart({ output, own }), isDeflated);
  }

  /** A student's terminal doesn't wait for the next step. */
  private sendOutput(): void {
    const { output: all } = this.serverHost.chronicle;
    if (!this.seat || !this.still || all.end <= this.outputEnd) return;
    const personal = this.seat.ownPart({ output: all.read(this.outputEnd), own: new Map() });
    this.outputEnd = all.end;
    if (personal.output.length > 0) this.wire.sendFrame(++this.seq, this.still, personal);
  }

  private tellReset(keepsPast: boolean): void {
    const { serverHost } = this;
    const readOnly = this.readOnly && !this.seat;
    const { astrayUs, divergence: full } = serverHost.run;
    // A command's text can contain a Secret, or another student's work.
    const divergence = full && this.readOnly ? { ...full, changedExit: undefined } : full;
    const { topology, nowUs } = serverHost.run.cluster;
    this.wire.send({
      type: 'reset',
      branch: serverHost.branch,
      keepsPast,
      atUs: nowUs,
      topology,
      seed: serverHost.seed,
      naming: serverHost.run.naming,
      revision: serverHost.run.revision,
      log: [],
      ...(readOnly ? { readOnly } : {}),
      ...(astrayUs === undefined ? {} : { astrayUs, divergence }),
    });
  }
}
