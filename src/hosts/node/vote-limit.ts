// A class behind one NAT address looks like a single client, so the limits leave room for a full lecture hall.
/** New voters that one client can add at once. */
const BURST = 100;
/** After the burst, one more voter is admitted per interval. */
const INTERVAL_MS = 200;
/** A quarter of what a poll holds. */
export const MAX_VOTERS_PER_CLIENT = 500;

/** Limits how fast, and how often, each client adds voters to one poll. */
export class VoteLimit {
  /** `refilledAtMs` is when the client has its whole burst again. */
  private readonly clients = new Map<string, { readonly voters: number; readonly refilledAtMs: number }>();

  /** Counts a new voter from an IP address if it is within the limits. `nowMs` is any monotonic clock. */
  admit(address: string, nowMs: number): 'admitted' | 'too-fast' | 'too-many' {
    const client = clientOf(address);
    const { voters, refilledAtMs } = this.clients.get(client) ?? { voters: 0, refilledAtMs: nowMs };
    if (voters >= MAX_VOTERS_PER_CLIENT) return 'too-many';
    const nextMs = Math.max(refilledAtMs, nowMs) + INTERVAL_MS;
    if (nextMs - nowMs > BURST * INTERVAL_MS) return 'too-fast';
    this.clients.set(client, { voters: voters + 1, refilledAtMs: nextMs });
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
