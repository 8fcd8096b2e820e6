import { formatDuration, translate, type Language } from '../../i18n/index.ts';
import { nameOf } from '../../stage/account/names.ts';
import { shortPodName } from '../../stage/pod-view.ts';
import type { StatusFacts } from './facts.ts';

/** The countdown of the wait that can be skipped. */
export function waitNote({ wait, nowUs }: StatusFacts, language: Language): string | undefined {
  if (!wait) return undefined;
  const [untilUs, kind, about] = wait;
  const values = {
    name: about.startsWith('pods/') ? shortPodName(nameOf(about)) : nameOf(about),
    time: formatDuration(untilUs - nowUs, language),
  };
  return translate('status', language)(`waits.${kind as 'eviction'}`, values);
}
