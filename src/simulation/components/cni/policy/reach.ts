import type { PodReach, ReachSide } from '../../../../protocol/insides/cni.ts';
import { compareStrings } from '../../../apimachinery/equality.ts';

import { objectKey, type Typed } from '../../../apimachinery/meta.ts';
import type { Pod } from 'kubernetes-types/core/v1.d.ts';
import { type Enforcer, type Isolation, letsThrough } from './enforcer.ts';
import type { Direction, Door, End } from './rules.ts';

const MOST_LISTED = 50;
/** An arbitrary internet host, with an address that no policy is likely to name. Source: RFC 5737. */
const OUTSIDER: End = { ip: '198.51.100.0', pod: undefined, namespaceLabels: {} };
const OPEN: Isolation = { labels: {}, ingress: [], egress: [] };

/** Computes a pod's allowed ingress and egress peers, applying the policies at both ends. */
export function reachOf(enforcer: Enforcer, own: End, others: Iterable<End>): PodReach {
  const isolation = enforcer.isolationOf(own.pod!);
  const found: Record<Direction, string[]> = { ingress: [], egress: [] };
  for (const other of others) {
    const theirs = enforcer.isolationOf(other.pod!);
    if (found.ingress.length <= MOST_LISTED && mayTalk(other, theirs, own, isolation))
      found.ingress.push(objectKey(other.pod!));
    if (found.egress.length <= MOST_LISTED && mayTalk(own, isolation, other, theirs))
      found.egress.push(objectKey(other.pod!));
  }
  const side = (direction: Direction): ReachSide => ({
    policies: isolation[direction].map(({ name }) => name).toSorted(compareStrings),
    pods: found[direction].slice(0, MOST_LISTED).toSorted(compareStrings),
    more: found[direction].length > MOST_LISTED,
    outside:
      direction === 'ingress' ? mayTalk(OUTSIDER, OPEN, own, isolation) : mayTalk(own, isolation, OUTSIDER, OPEN),
  });
  return { ingress: side('ingress'), egress: side('egress') };
}

/** Returns whether `from` can reach `to` on one of its declared ports, or on any port if it declares none. */
function mayTalk(from: End, { egress }: Isolation, to: End, { ingress }: Isolation): boolean {
  const doors = to.pod ? doorsOf(to.pod) : [];
  return (doors.length === 0 ? [undefined] : doors).some(
    (door) => letsThrough(egress, 'egress', to, door) && letsThrough(ingress, 'ingress', from, door),
  );
}

const doorsOf = (target: Typed<Pod>): Door[] =>
  (target.spec?.containers ?? []).flatMap(({ ports = [] }) =>
    ports.map(({ containerPort, protocol }) => ({
      port: containerPort,
      protocol: protocol === 'UDP' ? 'UDP' : 'TCP',
      target,
    })),
  );
