// What a traced request says about itself, without the cluster around it.
import type { FollowedPacket, FollowedRequest, PacketHop } from '../../../protocol/index.ts';
import { nameIn } from '../../../read-cluster/objects.ts';
import { translate } from '../../i18n/index.ts';
import { shortPodName } from '../../stage/pod-view.ts';
import type { Tone } from '../../ui/index.ts';

export const ipOf = (address: string): string => address.split(':')[0]!;
export const portOf = (address: string): string => address.split(':')[1] ?? '';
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

export function senderOf({ by }: FollowedRequest): string {
  return by === 'users' || by === 'terminal' ? translate('networkView')(by) : shortPodName(nameIn(by));
}

/** `GET shop.example/cart`, `TCP db:5432` or `DNS lookup of shop`. */
export function titleOf(request: FollowedRequest): string {
  const { packet } = request;
  if (!packet) return translate('networkView')('lookupOf', { name: askedName(request) });
  const { protocol, asked, host, method = 'GET', path } = packet;
  const place = host ?? (request.names.length > 0 ? `${askedName(request)}:${portOf(asked)}` : asked);
  return protocol === 'HTTP' ? `${method} ${place.replace(/:80$/, '')}${path}` : `${protocol} ${place}`;
}

export interface Outcome {
  readonly tone: Tone;
  readonly label: string;
}

export function outcomeOf(request: FollowedRequest): Outcome {
  const t = translate('networkView');
  const packet = mainOf(request);
  const { outcome, status, hops } = packet;
  if (outcome !== 'open' && hops.some(({ stopped }) => stopped)) return { tone: 'bad', label: t('outcome.blocked') };
  if (outcome === undefined) return { tone: 'wait', label: t('outcome.waiting') };
  if (outcome !== 'open') return { tone: 'bad', label: t(`outcome.${outcome}`) };
  if (status !== undefined) return { tone: status < 400 ? 'ok' : 'bad', label: `HTTP ${status}` };
  if (request.packet) return { tone: 'ok', label: t('outcome.open') };
  return isResolved(packet) ? { tone: 'ok', label: t('outcome.found') } : { tone: 'bad', label: t('outcome.unknown') };
}
