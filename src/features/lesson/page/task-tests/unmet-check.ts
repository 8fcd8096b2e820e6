import { translate, type Language } from '../../../../app/i18n/index.ts';
import type { Inline } from '../../logic/lesson.ts';
import type { Failure } from '../../logic/playthrough.ts';
import { conditionSentence } from './condition-sentence.ts';
import { messageOf } from './sentence.ts';

/** What a `check` found, if it has no `otherwise` text or fails by a difference that the learner can't see. */
export function unmetCheckText({ field, evidence }: Failure, hasText: boolean, language: Language): Inline | undefined {
  const sentence = field === 'check' && evidence && conditionSentence(evidence, translate('taskTests', language));
  const isUseful = sentence && (hasText ? sentence.role === 'cause' : sentence.role !== 'fallback');
  return isUseful ? messageOf(undefined, sentence) : undefined;
}
