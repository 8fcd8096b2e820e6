import { fnv1a32 } from '../../../../simulation/apimachinery/hash.ts';
import type { Lesson } from '../../logic/lesson.ts';

/** Changes when a stored answer to the step's question may mean something else. Saved places hold these hashes. */
export function questionHash({ steps, text }: Lesson, index: number): string {
  const [{ id, choices = [] }, words] = [steps[index]!, text.steps[index]!];
  const lines = [words.title, ...words.choices.map((choice) => choice.text)];
  const plain = lines.map((spans) => spans.map((span) => span.text).join(''));
  return fnv1a32(JSON.stringify([id, plain, choices.findIndex(({ correct }) => correct)])).toString(36);
}
