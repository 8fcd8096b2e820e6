import { formatDuration, translate, type Language } from '../../i18n/index.ts';
import type { StatusFacts } from './facts.ts';

/** The countdown of the wait that can be skipped, and why it has started again, if it has. */
export function waitNote({ wait, nowUs, actions }: StatusFacts, language: Language): string | undefined {
  if (!wait) return undefined;
  const [untilUs, kind, about] = wait;
  const values = { name: about.split('/').at(-1)!, time: formatDuration(untilUs - nowUs, language) };
  const countdown = translate('status', language)(`waits.${kind as 'eviction'}`, values);
  const isRestarted = actions.some((one) => one.params['isTimerRestarted'] && one.wait?.objects.includes(about));
  return isRestarted ? `${countdown} ${translate('account', language)('wait.timerRestarted')}` : countdown;
}
