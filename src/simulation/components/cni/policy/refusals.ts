import { compareStrings } from '../../../apimachinery/equality.ts';
import { objectKey } from '../../../apimachinery/meta.ts';
import type { Actor } from '../../../engine/index.ts';
import type { Direction, Door, End, PolicyRules } from './rules.ts';

const DNS_PORT = 53;
/** Repeated denials with the same reason are reported once in this interval. */
const SAID_AGAIN_US = 5_000_000;
const MOST_REMEMBERED = 1_000;

export const namesOf = (policies: readonly PolicyRules[]): readonly string[] =>
  policies.map(({ name }) => name).toSorted(compareStrings);

/** Reports which connections were dropped and why. The pods themselves get no error. */
export class Refusals {
  private readonly saidUs = new Map<string, number>();
  private readonly self: Actor;

  constructor(self: Actor) {
    this.self = self;
  }

  tell(direction: Direction, own: End, peer: End, { port, protocol }: Door, policies: readonly PolicyRules[]): void {
    const { nowUs } = this.self.engine;
    const pod = objectKey(own.pod!);
    const other = peer.pod ? (peer.pod.metadata.name ?? '') : peer.ip;
    const key = `${pod} ${direction} ${peer.pod ? objectKey(peer.pod) : 'outside'} ${port}`;
    if (nowUs - (this.saidUs.get(key) ?? -Infinity) < SAID_AGAIN_US) return;
    if (this.saidUs.size >= MOST_REMEMBERED) this.saidUs.clear();
    this.saidUs.set(key, nowUs);
    const names = namesOf(policies);
    const reason = direction === 'ingress' ? 'kept-out' : port === DNS_PORT ? 'kept-from-names' : 'kept-in';
    this.self.why(`network-policy.${reason}`, `pods/${pod}`, {
      other,
      port,
      protocol,
      policies: names.slice(0, 3).join(', '),
      count: names.length,
    });
  }
}
