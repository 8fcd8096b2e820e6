import { translate, type Language } from '../../i18n/index.ts';
import { actionChoices } from './actions.ts';
import { changeChoices } from './change-choices.ts';
import type { Choice, PageActions } from './choice.ts';
import { learningChoices, withFeatureChoices } from './learning-choices.ts';
import { buildChoices } from './object-choices.ts';

/** The palette's entries, other than those for the selection, for inspecting an object and for faults. */
export const generalChoices = (language: Language, actions: PageActions, onTerm: (word: string) => void): Choice[] => [
  ...learningChoices(language, onTerm),
  ...withFeatureChoices(actionChoices(translate('palette', language), actions), language),
  ...buildChoices(translate('palette', language), translate('rail', language)),
  ...changeChoices(translate('actions', language)),
];
