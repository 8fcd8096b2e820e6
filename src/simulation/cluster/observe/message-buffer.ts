import type { Frame, LinkRate, MessageFate } from '../../../protocol/index.ts';
import { type MessageSpan, withFields } from '../../engine/index.ts';
import type { Relevance } from './relevance.ts';

/** Beyond this many messages between two frames, the older ones are reported only as rates. */
const MAX_MESSAGES = 400;

/** A replay sends one frame. It also has this many older messages that matter, because a lesson may still show one. */
const MAX_REPLAYED = 2_000;

type Rate = { -readonly [K in keyof LinkRate]: LinkRate[K] };

/** Collects messages for the next frame and keeps track of those that are still in flight. */
export class MessageBuffer {
  private messages: MessageSpan[] = [];
  /** Undefined after the first frame. */
  private replayed: MessageSpan[] | undefined = [];
  private flying: MessageSpan[] = [];
  private readonly skipped: Rate[] = [];
  /** The same rates by sender and receiver, so that counting a message doesn't build a key. */
  private readonly ratesBetween = new Map<string, Map<string, Rate[]>>();
  private readonly relevance: Relevance;
  private readonly placeOf: (actor: string) => string;

  /** `placeOf` names the end of a link for which an actor's messages are counted. */
  constructor(relevance: Relevance, placeOf: (actor: string) => string) {
    this.relevance = relevance;
    this.placeOf = placeOf;
  }

  /** `hasActed`: whether the user has changed the cluster. The messages of its setup aren't worth keeping. */
  add(span: MessageSpan, hasActed: boolean): void {
    this.messages.push(span);
    // A fast run may take no frame for a long time.
    if (this.messages.length < 2 * MAX_MESSAGES) return;
    const replayed = hasActed ? this.replayed : undefined;
    for (const old of this.messages.splice(0, MAX_MESSAGES))
      if (replayed && this.relevance.matters(old)) replayed.push(old);
      else this.countRate(old);
    for (const old of replayed?.splice(0, replayed.length - MAX_REPLAYED) ?? []) this.countRate(old);
  }

  /** The messages in flight, without background traffic. */
  *inFlight(): IterableIterator<MessageSpan> {
    for (const list of [this.flying, this.messages])
      for (const span of list) if (span.fate === 'flying' && this.relevance.matters(span)) yield span;
  }

  take(): Pick<Frame, 'messages' | 'fates' | 'rates'> {
    const fates = this.readFates();
    const kept = [...(this.replayed ?? []), ...this.messages.splice(0)];
    this.replayed = undefined;
    const rates = this.skipped.splice(0);
    this.ratesBetween.clear();
    for (const span of kept) if (span.fate === 'flying' || span.fate === 'held') this.flying.push(span);
    const messages = kept.map((span) => withFields(span, { background: !this.relevance.matters(span) }));
    return { messages, fates, rates };
  }

  clear(): void {
    this.messages = [];
    this.replayed &&= [];
    this.flying = [];
    this.skipped.length = 0;
    this.ratesBetween.clear();
  }

  private countRate({ kind, from: sender, to: receiver }: MessageSpan): void {
    const from = this.placeOf(sender);
    const to = this.placeOf(receiver);
    let receivers = this.ratesBetween.get(from);
    if (!receivers) this.ratesBetween.set(from, (receivers = new Map<string, Rate[]>()));
    let rates = receivers.get(to);
    if (!rates) receivers.set(to, (rates = []));
    for (const known of rates) if (known.kind === kind) return void known.count++;
    const rate: Rate = { from, to, kind, count: 1 };
    rates.push(rate);
    this.skipped.push(rate);
  }

  /** Returns the outcome of the messages that were in flight at the last frame. */
  private readFates(): (readonly [number, MessageFate, number])[] {
    const fates: (readonly [number, MessageFate, number])[] = [];
    const still: MessageSpan[] = [];
    for (const span of this.flying) {
      if (span.fate === 'flying' || span.fate === 'held') still.push(span);
      if (span.fate !== 'flying') fates.push([span.id, span.fate, span.receivedUs]);
    }
    this.flying = still;
    return fates;
  }
}
