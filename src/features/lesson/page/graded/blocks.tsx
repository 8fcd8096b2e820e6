import { BlockView } from '../../../../app/guide/document/Blocks.tsx';
import { compact, type Block } from '../../../../app/guide/document/model.ts';
import { translate, type Language } from '../../../../app/i18n/index.ts';
import { describeAction } from '../../logic/actions.ts';
import type { GradedTask } from '../../logic/graded/tasks.ts';
import { plainText } from '../../logic/lesson.ts';
import type { Action } from '../../logic/schema.ts';
import { fillAll, type Values } from '../../logic/values.ts';
import { textIn, type LoadedLesson } from '../course/load.ts';
import { FilledText } from '../guide/text.ts';

export const Blocks = ({ blocks }: { readonly blocks: readonly Block[] }) =>
  blocks.map((block, index) => block.kind !== 'question' && <BlockView key={index} block={block} />);

/** A task's title where its values aren't known. */
export const titleOf = (lesson: LoadedLesson, { at }: GradedTask, language: Language): string =>
  plainText(textIn(lesson, language).steps[at]!.title).replace(/\{\{\w+\}\}/g, '…');

/** An action as it can be typed in the terminal. */
const lineOf = (action: Action): string =>
  typeof action === 'object' && 'apply' in action
    ? `kubectl apply -f - <<'EOF'\n${action.apply.trimEnd()}\nEOF`
    : describeAction(action);

/** A task's solution or correct choice, and its explanation. */
export function modelAnswer(
  lesson: LoadedLesson,
  { at, step }: GradedTask,
  language: Language,
  values: Values,
): Block[] {
  const text = new FilledText(lesson, at, language, values);
  const choice = text.step.choices[step.choices?.findIndex(({ correct }) => correct) ?? -1];
  return compact<Block>(
    { kind: 'heading', text: translate('graded', language)('modelAnswer') },
    choice && { kind: 'paragraph', text: text.inline(choice.text) },
    choice?.why && { kind: 'note', text: text.inline(choice.why) },
    step.solution.length > 0 && { kind: 'yaml', text: fillAll(step.solution, values).map(lineOf).join('\n') },
    ...(text.step.explanation ?? []).map((block) => text.block(block)),
  );
}
