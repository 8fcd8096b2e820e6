import { expect, test } from 'vitest';
import { glossary } from '../../../app/i18n/en/glossary.ts';
import { builtInLesson } from '../../../../tests/harness/lessons.ts';
import { isSolvedByButtons } from '../logic/goal.ts';
import { isTask } from '../logic/lesson.ts';
import { HOUR } from '../page/course/paths.ts';
import { hour } from '../text/en/hour.ts';

const lessons = HOUR.map(builtInLesson);

/** Every piece of text in a value, with its style. */
function spansIn(value: unknown): { text: string; bold?: boolean; code?: boolean }[] {
  if (typeof value !== 'object' || value === null) return [];
  const isSpan = 'text' in value && typeof value.text === 'string';
  return isSpan ? ('kind' in value ? [] : [value as { text: string }]) : Object.values(value).flatMap(spansIn);
}

/** What the learner can read at each step, in order. A prediction's reasons come with its result. */
const passages = lessons.flatMap(({ id, steps, text }) => [
  { place: `before ${id}`, spans: [{ text: hour.problems[id as (typeof HOUR)[number]] }], introduced: '' },
  ...text.steps.map(({ choices, ...shown }, at) => {
    const { predict, reveal } = steps[at]!;
    const revealed = text.steps[steps.findIndex((step) => step.id === reveal)]?.choices;
    return {
      place: `${id}/${steps[at]!.id}`,
      spans: spansIn([shown, predict ? choices.map((choice) => choice.text) : choices, revealed]),
      introduced: spansIn(shown.blocks)
        .flatMap((span) => (span.bold ? span.text : []))
        .join(', '),
    };
  }),
]);

/** Docker users know the first three. The others are also ordinary words, which the lessons use that way. */
const KNOWN = ['container', 'image', 'DNS', 'watch', 'containerd'];
/** The verbs of some terms count as well. */
const PATTERNS: Readonly<Record<string, string>> = {
  eviction: '[Ee]vict',
  toleration: '[Tt]olerat',
  rollout: '[Rr]ollout|[Rr]oll(ed)? out',
};
const MORE = [
  'API server',
  'replica',
  'pod template',
  'endpoint',
  'revision',
  'NotReady',
  'imperative',
  'bind',
  'component',
  'actual state',
];
const terms = [...Object.keys(glossary.terms), ...MORE, 'Terminating'].filter((term) => !KNOWN.includes(term));

test('the hour introduces each term, in bold, in the first step that uses it', () => {
  const early = terms.flatMap((term) => {
    const initial =
      term === 'Terminating' || /^[a-z]/.test(term) ? `[${term[0]!.toUpperCase()}${term[0]!.toLowerCase()}]` : term[0];
    const pattern = new RegExp(`\\b(${PATTERNS[term] ?? `${initial}${term.slice(1)}(s|ing)?\\b`})`);
    const first = passages.find(({ spans }) => spans.some(({ text }) => pattern.test(text)));
    return first && !pattern.test(first.introduced) ? `${term} in ${first.place}` : [];
  });
  expect(early).toEqual([]);
});

test.each(lessons)('$id has one editor, and no step that only runs what was just predicted', ({ steps, text }) => {
  const otherEditors = steps.filter(
    ({ panel }, at) => panel === 'manifest' || /```yaml edit|kubectl edit/.test(text.steps[at]!.source.body),
  );
  // These have something to drag as well.
  const runs = steps.filter(
    (step, at) =>
      steps[at - 1]?.predict &&
      isTask(step) &&
      !step.reveal &&
      isSolvedByButtons(step, text.steps[at]!) &&
      !text.steps[at]!.source.body.includes('Drag '),
  );
  expect([...otherEditors, ...runs].map(({ id }) => id)).toEqual([]);
});
