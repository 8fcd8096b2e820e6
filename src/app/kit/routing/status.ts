import type { ObjectRecord } from '../../../protocol/index.ts';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import type { panels } from '../../i18n/en/panels.ts';
import { messagesOf, translate } from '../../i18n/index.ts';
import type { World } from '../../state/index.ts';
import { gatewayVerdict, parentOf, routeVerdict, type ControllerVerdict } from './gateway.ts';
import { classOf, listenerOf } from './ingress.ts';

/** Whether a key names an Ingress, a Gateway or an HTTPRoute. */
export const isRouter = (key: string): boolean => /^(ingresses|gateways|httproutes)\//.test(key);

export interface RouterStatus {
  /** Whether a controller handles it. */
  readonly isServed: boolean;
  /** Whether installing the nginx controller would help. */
  readonly needsController: boolean;
  readonly text: string;
}

function fromVerdict({ state, reason, message }: ControllerVerdict, served: string): RouterStatus {
  const known = messagesOf('panels')?.gateway.because[reason as keyof typeof panels.gateway.because];
  return { isServed: state === 'yes', needsController: false, text: state === 'yes' ? served : (known ?? message) };
}

/** Says whether a controller handles an Ingress, a Gateway or an HTTPRoute, and if not, why. */
export function routerStatus(record: ObjectRecord, world: World): RouterStatus {
  const t = translate('panels');
  if (record.resource === 'ingresses') {
    const listener = listenerOf(record, world);
    const needsController = listener === 'noClass' || listener === 'noController';
    return {
      isServed: listener === 'runs',
      needsController,
      text: t(`ingress.${listener}`, { name: classOf(record) }),
    };
  }
  if (record.resource === 'gateways') {
    const [verdict, name] = [gatewayVerdict(record), String(record.object['spec']?.gatewayClassName)];
    if (verdict.state !== 'unheard') return fromVerdict(verdict, t('gateway.works', { name }));
    const text = t(world.object(`gatewayclasses/${name}`) ? 'gateway.noController' : 'gateway.noClass', { name });
    return { isServed: false, needsController: name === 'nginx', text };
  }
  const [verdict, gateway] = [routeVerdict(record), parentOf(record) ?? ''];
  const { name } = splitObjectKey(gateway);
  if (verdict.state !== 'unheard') return fromVerdict(verdict, t('gateway.letsIn', { name }));
  const text = t(world.object(gateway) ? 'gateway.unheard' : 'gateway.noGateway', { name });
  return { isServed: false, needsController: false, text };
}
