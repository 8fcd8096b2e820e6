import { Budget } from '../../../hosts/node/budget.ts';

// A class behind one NAT address looks like a single client, so the limits leave room for a full lecture hall.
/** New voters that one client can add at once. */
const BURST = 100;
/** New voters per second after the burst. */
const PER_SECOND = 5;
/** A quarter of what a poll holds. */
export const MAX_VOTERS_PER_CLIENT = 500;

/** Limits how fast, and how often, each client adds voters to one poll. */
export class VoteLimit {
  private readonly clients = new Map<string, { voters: number; readonly budget: Budget }>();
  private readonly nowMs: () => number;

  /** `nowMs` is any monotonic clock. */
  constructor(nowMs: () => number) {
    this.nowMs = nowMs;
  }

  /** Counts a new voter from an IP address if it is within the limits. */
  admit(address: string): 'admitted' | 'too-fast' | 'too-many' {
    const key = clientOf(address);
    const client = this.clients.get(key) ?? { voters: 0, budget: new Budget(BURST, PER_SECOND, this.nowMs) };
    if (client.voters >= MAX_VOTERS_PER_CLIENT) return 'too-many';
    if (!client.budget.take()) return 'too-fast';
    client.voters++;
    this.clients.set(key, client);
    return 'admitted';
  }
}

/** One machine can use any address in 127.0.0.0/8 or in its IPv6 /64, so each of those is one client. */
export function clientOf(address: string): string {
  const plain = address.replace(/^::ffff:(?=\d+\.)/, '');
  if (!plain.includes(':')) return plain.startsWith('127.') ? '127.0.0.1' : plain;
  const [head = [], tail = []] = plain.split('::').map((part) => part.split(':').filter(Boolean));
  const zeros = Array.from({ length: 8 - head.length - tail.length }, () => '0');
  return [...head, ...zeros, ...tail].slice(0, 4).join(':');
}
