// What a traced request says about itself, without the cluster around it.
import type { FollowedPacket, FollowedRequest, PacketHop } from '../protocol/index.ts';

export const ipOf = (address: string): string => address.split(':')[0]!;

export const portOf = (address: string): string => address.split(':')[1] ?? '';

/** The simulation has no ICMP. `ping` connects to port 0, and takes the refusal as its reply. */
export const isPing = ({ asked }: Pick<FollowedPacket, 'asked'>): boolean => portOf(asked) === '0';

/** `A web.default.svc.cluster.local.` → `web.default.svc.cluster.local` */
export const questionOf = ({ path }: FollowedPacket): string => path.replace(/^\S+ /, '').replace(/\.$/, '');

export const isResolved = ({ found = [] }: FollowedPacket): boolean => found.length > 0;

/** The request's own packet, or the query that decided its lookup if it sent nothing else. */
export const mainOf = ({ packet, names }: FollowedRequest): FollowedPacket =>
  packet ?? names.find(isResolved) ?? names.at(-1)!;

/** The request that a server made last in order to respond to this packet. */
export const onwardOf = ({ hops }: FollowedPacket): FollowedRequest | undefined => hops.at(-1)?.onward?.at(-1);

/** The hops of a request and of the requests that it caused. */
export function hopsOf(request: FollowedRequest): PacketHop[] {
  const packet = mainOf(request);
  const onward = onwardOf(packet);
  return [...packet.hops, ...(onward ? hopsOf(onward) : [])];
}

/** The name that was looked up, before a search domain was added to it. */
export function askedName({ names }: FollowedRequest): string {
  const all = names.map(questionOf).map((name) => name.replace(/\.[^.]+\.svc\.cluster\.local$/, ''));
  return all[0] ?? '';
}
