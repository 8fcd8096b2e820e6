import { translate, type Language } from '../../i18n/index.ts';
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
