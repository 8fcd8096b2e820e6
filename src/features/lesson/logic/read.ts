import { fnv1a32 } from '../../../simulation/apimachinery/hash.ts';
import { actionOf } from './actions.ts';
import { isTranslation, splitFile } from './format/file.ts';
import { blocksOf, inlineOf, sectionsOf, type Section } from './format/markdown.ts';
import { withPasteProblems } from './format/paste-problems.ts';
import { parsed, type Parsed, type LessonProblem } from './format/problems.ts';
import { sessionOf } from './format/session.ts';
import { stepProblems, textProblems } from './format/validate.ts';
import { checkBlock, lineOf, loadBlock } from './format/yaml-block.ts';
import { gradedProblems, ungradedProblems } from './graded/validate.ts';
import { isTask, plainText, type Lesson, type Step, type StepText } from './lesson.ts';
import {
  frontMatter,
  stepBlock,
  type Action,
  type Condition,
  type FrontMatter,
  type StepBlock,
  type TestStep,
} from './schema.ts';

const DEFAULT_MINUTES = 5;

/** Reads a lesson file. Never throws for bad input: it returns the problems that it found. */
export const readLesson = (source: string): Parsed<Lesson> => withPasteProblems(source, lessonIn(source));

function lessonIn(source: string): Parsed<Lesson> {
  const problems: LessonProblem[] = [];
  const file = splitFile(source, problems);
  if (file && isTranslation(file)) problems.push({ line: 1, field: '', reason: 'isTranslation' });
  if (!file || isTranslation(file)) return { ok: false, problems };
  const front = checkBlock(frontMatter, file.front, file.data, problems);
  const session = front && sessionOf(front, file.front, problems);
  const sections = sectionsOf(file.body, file.bodyLine, problems);
  const steps = sections.flatMap((section, index) => stepOf(section, index, problems, front) ?? []);
  const graded = front?.graded === true ? {} : front?.graded;
  if (steps.length === sections.length) {
    for (const [at, { title, blocks, line }] of sections.entries())
      problems.push(
        ...(steps[at]!.points ? stepProblems([steps[at]!], 0) : stepProblems(steps, at)),
        ...textProblems(steps, at, { title, blocks }, line),
      );
    if (graded) problems.push(...gradedProblems(graded, steps, lineOf(file.front, 'graded')));
    else if (front) problems.push(...steps.flatMap(ungradedProblems));
    for (const { manifest, lineOf: line } of front?.challenge ? steps : [])
      if (manifest)
        problems.push({ line: line('manifest'), field: 'manifest', reason: 'misplaced', detail: 'challenge' });
    for (const step of steps) blocksOf(step.explanation ?? '', step.lineOf('explanation'), problems);
  }
  return parsed(problems, () => {
    const last = steps.at(-1)!;
    // A lesson that ends with a task or a question gets an ending without text.
    const empty = { title: [], line: last.lineOf(''), blocks: [], source: { title: '', body: '' } };
    const ending: Section[] = !graded && (isTask(last) || last.choices) ? [empty] : [];
    steps.push(...ending.map((section) => stepOf(section, steps.length, [])!));
    const texts = [...sections, ...ending].map((section, at) => textOf(section, steps[at]!));
    const { id, title, minutes = DEFAULT_MINUTES, challenge = false, language = 'en' } = front!;
    const [opening = ''] = texts[0]!.blocks.flatMap((block) =>
      block.kind === 'paragraph' ? plainText(block.text) : [],
    );
    const { summary = opening, allow, forbid, view } = front!;
    const rules = allow || forbid ? [{ allow, forbid }] : [];
    // Hand-ins and saved places name the lesson by its hash, which must not change when Kubeglass is updated.
    const { revision: _, ...cluster } = session!;
    const played = steps.map(graded ? startingPart : playedPart);
    return {
      id,
      minutes,
      isChallenge: challenge,
      ...rules[0],
      ...(graded && { graded }),
      session: session!,
      steps: steps.map((step) => (view ? { view, ...step } : step)),
      text: { language, title, summary, steps: texts, images: file.images, ...(graded && { domains: graded.domains }) },
      lineOf: (field) => lineOf(file.front, field),
      revision: revisionOf(
        JSON.stringify([cluster, played, ...rules], (name, value: unknown) => (PROSE.has(name) ? 0 : value)),
      ),
    };
  });
}

const playedPart = (step: Step): unknown => ({
  ...step,
  view: undefined,
  subject: undefined,
  looksBack: undefined,
  slow: undefined,
  manifest: undefined,
  accepts: undefined,
  waiting: undefined,
  solved: undefined,
  solvedBy: undefined,
  tests: step.tests.length === 0 ? undefined : step.tests.map((test) => test.steps),
});

/** A graded task's points and tests aren't part of the revision, so that a hand-out without them has the same one. */
const startingPart = ({ id, scenario, variables, files, setup, wait, values, choices }: Step): unknown => [
  { id, scenario, variables, files, setup, wait, values },
  choices?.length,
];

const PROSE: ReadonlySet<string> = new Set(['otherwise', 'hints', 'text', 'why', 'label', 'notes']);

const revisionOf = (text: string): string => fnv1a32(text).toString(36);

const listOf = (actions: StepBlock['solution'] = []): readonly Action[] => [actions].flat() as Action[];

function stepOf(section: Section, index: number, problems: LessonProblem[], front?: FrontMatter): Step | undefined {
  const { step: block, line, blocks } = section;
  const fields: StepBlock | undefined = block ? checkBlock(stepBlock, block, loadBlock(block, problems), problems) : {};
  if (!fields) return undefined;
  const { id = `step-${index + 1}`, wait = [], verify = [], check = [], keep = [], tests = [] } = fields;
  const { accepts = [], rejects = [], scenario } = fields;
  const buttons = isTask({ check, tests }) ? blocks.flatMap((one) => (one.kind === 'code' && actionOf(one)) || []) : [];
  return {
    ...fields,
    id,
    wait,
    verify,
    check,
    keep,
    tests,
    setup: listOf(fields.setup),
    solution: listOf(fields.solution ?? buttons),
    accepts: accepts.map(listOf),
    rejects: rejects.map(listOf),
    ...(scenario && front && { session: sessionOf({ ...front, scenario, startAtMs: undefined }, block!, problems) }),
    lineOf: (field) => (block ? lineOf(block, field) : line),
  };
}

function textOf({ title, blocks, source }: Section, step: Step): StepText {
  const optional = (text: string | undefined) => (text === undefined ? undefined : inlineOf(text));
  const otherwise = (parts: readonly (Condition | TestStep)[]) =>
    parts.map((part) => optional(typeof part === 'object' && 'otherwise' in part ? part.otherwise : undefined));
  return {
    title,
    blocks,
    wait: otherwise(step.wait),
    verify: otherwise(step.verify),
    check: otherwise(step.check),
    keep: otherwise(step.keep),
    labels: [...step.check, ...step.keep].map(({ label }) => optional(label)),
    tests: step.tests.map(({ name, steps }) => ({ name: inlineOf(name), otherwise: otherwise(steps) })),
    hints: (step.hints ?? []).map(inlineOf),
    remarks: (step.remarks ?? []).map(({ text }) => inlineOf(text)),
    choices: (step.choices ?? []).map(choiceText),
    slider: step.slider?.label,
    runs: step.runs?.map(({ label }) => label),
    waiting: optional(step.waiting),
    solved: optional(step.solved),
    solvedBy: (step.solvedBy ?? []).map(({ text }) => inlineOf(text)),
    notes: step.notes,
    ...(step.explanation && { explanation: blocksOf(step.explanation, 0, []) }),
    source,
  };
}

export const choiceText = ({ text, why }: Pick<NonNullable<Step['choices']>[number], 'text' | 'why'>) => ({
  text: inlineOf(String(text)),
  why: why === undefined ? undefined : inlineOf(why),
});
