import { translate, type Language } from '../../i18n/index.ts';
import { droppedPod } from '../../stage/interactions/dropped-pod.ts';
import { shortPodName } from '../../stage/pod-view.ts';
import { store } from '../../state/index.ts';
import type { Block } from '../document/model.ts';
import { lastChange, type StatusFacts } from './facts.ts';

/** Says that pods can't move, from the time that one is dropped on another node until the user's next change. */
export function droppedPodHint({ nowUs }: StatusFacts, language: Language): Block | false {
  const name = droppedPod.getState();
  if (name === '' || !lastChange(store(), nowUs)?.method.includes(`delete pod ${name} `)) return false;
  return { kind: 'hint', text: translate('status', language)('cannotMove', { name: shortPodName(name) }) };
}
