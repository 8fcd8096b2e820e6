import type { ActionRecord, ActionStep } from '../../../protocol/index.ts';
import { translate, type Language } from '../../i18n/index.ts';
import { nodesIn, say, stepOf, subjectOf } from '../../kit/steps/names.ts';
import type { Words } from './steps/waits.ts';
import type { StatusFacts } from './facts.ts';

/** The outages that end without a repair, when an instance has taken the Lease. */
const PASSING = /^(restart|former|lease|taking)$/;

/** What a control plane outage means right now. */
export function outageWords(
  outage: NonNullable<StatusFacts['outage']>,
  language: Language,
): Words & { eyebrow: string } {
  const t = translate('status', language);
  const { component, other = '', waiting, next, few } = outage;
  const name = component === 'cloud' ? t('outage.cloud') : component;
  const isOff = outage.state === 'off' && outage.isOnWorker;
  const pending = waiting > 0 && translate('steps', language)('blocked.title.kube-scheduler', { count: waiting });
  const context = PASSING.test(next) ? 'paused' : undefined;
  return {
    eyebrow: t('outage.eyebrow', { name }),
    title: pending || t(`outage.title.${component}`, { context }),
    text:
      few && next !== 'restart' ? t('outage.quorum', few) : t(`outage.text.${isOff ? 'off' : next}`, { name, other }),
  };
}

/** Whether kubectl can't work now. */
export const isApiDown = ({ outage }: StatusFacts): boolean => /^(etcd|kube-apiserver)$/.test(outage?.component ?? '');

/** The step in which CoreDNS lost power with a control plane machine that is still off. */
export const lostDns = ({ actions }: StatusFacts): ActionStep | undefined =>
  actions
    .flatMap(({ wait, steps }) => (wait?.kind === 'repair' ? steps : []))
    .find(({ kind, params }) => kind === 'halted' && /dns/i.test(String(params['verb'])));

/** What an action that powered off the control plane, or a node during an outage, means. Undefined for any other. */
export function powerLossWords(
  action: ActionRecord,
  facts: StatusFacts,
  lookupsFail: boolean,
  language: Language,
): Words | undefined {
  const [voice, dns, { kind, wait }] = [{ language }, lostDns(facts), action];
  const t = (key: string, values?: object): string => say(voice, `outage.${key}`, values);
  const cause = dns && lookupsFail ? t('dnsText', { nodes: nodesIn(dns.objects, voice) }) : '';
  if (kind === 'node-failure' && wait?.kind === 'notice' && wait.obstacle) {
    const until = say(voice, `blocked.until.${wait.obstacle}`);
    return { title: t('nodeTitle', { name: subjectOf(action, voice) }), text: `${t('nodeText', { until })} ${cause}` };
  }
  if (wait?.kind !== 'repair' || !stepOf(action, 'halted')) return undefined;
  if (cause) return { title: t('dnsTitle'), text: `${cause} ${t('dnsAdvice')}` };
  if (facts.outage?.component !== 'kube-apiserver') return undefined;
  return { title: t('title'), text: `${t('frozen')} ${dns?.params['verb'] === 'dns' ? t('noLookups') : ''}` };
}
