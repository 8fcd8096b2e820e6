// A traced request's sender, title and outcome, in words.
import type { FollowedRequest } from '../../../protocol/index.ts';
import { nameIn } from '../../../read-cluster/objects.ts';
import { askedName, ipOf, isPing, isResolved, mainOf, portOf } from '../../../read-cluster/traced-requests.ts';
import { translate } from '../../i18n/index.ts';
import { shortPodName } from '../../../read-cluster/pod-names.ts';
import type { Tone } from '../../ui/index.ts';

export function senderOf({ by }: FollowedRequest): string {
  return by === 'users' || by === 'terminal' ? translate('networkView')(by) : shortPodName(nameIn(by));
}

/** `GET shop.example/cart`, `TCP db:5432` or `DNS lookup of shop`. */
export function titleOf(request: FollowedRequest): string {
  const { packet } = request;
  if (!packet) return translate('networkView')('lookupOf', { name: askedName(request) });
  const { protocol, asked, host, method = 'GET', path } = packet;
  if (isPing(packet)) return `ping ${request.names.length > 0 ? askedName(request) : ipOf(asked)}`;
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
  if (isPing(packet))
    return outcome === 'refused'
      ? { tone: 'ok', label: t('outcome.reply') }
      : { tone: 'bad', label: t('outcome.noReply') };
  if (outcome !== 'open') return { tone: 'bad', label: t(`outcome.${outcome}`) };
  if (status !== undefined) return { tone: status < 400 ? 'ok' : 'bad', label: `HTTP ${status}` };
  if (request.packet) return { tone: 'ok', label: t('outcome.open') };
  return isResolved(packet) ? { tone: 'ok', label: t('outcome.found') } : { tone: 'bad', label: t('outcome.unknown') };
}
