import { translate, type Language } from '../../i18n/index.ts';
import { droppedPod } from '../../stage/interactions/dropped-pod.ts';
import { shortPodName } from '../../stage/pod-view.ts';
import type { Block } from '../document/model.ts';
import type { StatusFacts } from './facts.ts';

/** Says that pods can't move, from the time that one is dropped on another node until the user's next change. */
export function droppedPodHint({ actions }: StatusFacts, language: Language): Block | false {
  const name = droppedPod.getState();
  const latest = actions.at(-1);
  if (name === '' || latest?.kind !== 'delete-pod' || !latest.subjects[0]?.endsWith(`/${name}`)) return false;
  return { kind: 'hint', text: translate('status', language)('cannotMove', { name: shortPodName(name) }) };
}
