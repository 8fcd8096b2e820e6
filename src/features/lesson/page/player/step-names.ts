import type { HighlightState } from '../../../../app/state/navigation/highlight.ts';
import type { Step } from '../../logic/lesson.ts';
import { fillAll, type Values } from '../../logic/values.ts';

/** Whether all values in a name have been read. */
export const isKnown = (name: string): boolean => !name.includes('{{');

/** The names that the stage has to draw for a step, including what its choices stand for. */
export function namesIn(step: Step | undefined, values: Values = {}): Pick<HighlightState, 'shown' | 'offered'> {
  const objects = step?.choices?.flatMap(({ object }) => object ?? []);
  const [named = [], chosen = []] = [step?.show, objects].map((names = []) => fillAll(names, values).filter(isKnown));
  const offered = chosen.filter((name) => !named.includes(name));
  return { shown: [...named, ...offered], offered };
}
