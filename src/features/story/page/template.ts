import { fillIn, formatSpan, type Language } from '../../../app/i18n/index.ts';
import type { Facts } from '../../../app/state/activities/story-steps.ts';

/** A sentence, or alternatives from the most to the least specific. */
export type Template = string | readonly string[];

const PLACEHOLDER = /\{\{(?:if )?(\w+)\}\}/g;
const CONDITION = /\{\{if \w+\}\}/g;

/** Fills in the first alternative whose facts are all known, if any. Facts whose names end in `Us` are durations. */
export function fillTemplate(language: Language, template: Template, facts: Facts): string | undefined {
  const sentence = [template]
    .flat()
    .find((text) => [...text.matchAll(PLACEHOLDER)].every(([, name]) => facts[name!] !== undefined));
  if (sentence === undefined) return undefined;
  const values = Object.fromEntries(
    Object.entries(facts).map(([name, value]) => [
      name,
      typeof value === 'number' && name.endsWith('Us') ? formatSpan(value) : String(value),
    ]),
  );
  return fillIn(language, sentence.replace(CONDITION, ''), values);
}
