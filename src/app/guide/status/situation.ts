import type { ActionRecord } from '../../../protocol/index.ts';
import type { Language } from '../../i18n/index.ts';
import type { Action } from '../document/model.ts';
import { nameForViewer, voiceFor, type ChosenStatus } from './choose.ts';
import type { Picked } from './focus.ts';
import { stepsOf } from './steps/waits.ts';
import type { StatusFacts } from './facts.ts';
import type { StepList } from './model.ts';

/** Everything that the parts of a status depend on. */
export interface Situation extends ChosenStatus {
  readonly facts: StatusFacts;
  readonly language: Language;
  readonly picked: Picked;
  readonly pick: (picked: Picked) => void;
  /** Whether the terminal and the other panels exist. A presentation or an embedded page has none. */
  readonly hasPanels: boolean;
  /** Ends the slow motion, while there is any. */
  readonly hurry?: Action | undefined;
}

/** The action, if the headline is about it or its effects. Otherwise it's under ⋯, like the others. */
export const toldAction = ({ action, topic, eyebrow, facts, language }: Situation): ActionRecord | undefined =>
  action && (topic === 'action' || eyebrow === nameForViewer(action, facts, language)) ? action : undefined;

export const stepListOf = (action: ActionRecord, facts: StatusFacts, language: Language): StepList => ({
  action: action.id,
  steps: stepsOf(action, facts, voiceFor(action, facts, language)),
  isGrowing: !action.result,
});
