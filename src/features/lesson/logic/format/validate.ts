import { splitDocuments, tryYaml } from '../../../../yaml/index.ts';
import { parseScenario } from '../../../../protocol/index.ts';
import { isStageSubject } from '../../../../protocol/teaching/stage-names.ts';
import { parseTemplate } from '../../../../simulation/apimachinery/jsonpath/parse.ts';
import { isSelectorError, parseSelector } from '../../../../simulation/apimachinery/label-selector-parser.ts';
import { celMistake } from '../conditions/cel.ts';
import { regExpOf } from '../conditions/history.ts';
import { sourceNames, sourceOf } from '../conditions/query.ts';
import { conditionFields, isTask, type Step, type StepText } from '../lesson.ts';
import type { TaskTest, Test } from '../schema.ts';
import { placeholdersIn } from '../values.ts';
import type { LessonProblem, ProblemCode } from './problems.ts';

// The rules that a schema can't express.

type Report = (field: string, reason: ProblemCode, detail?: string) => void;

const COMBINATIONS = ['not', 'any', 'all'] as const;
const COMPARISONS = ['equals', 'matches', 'atLeast', 'atMost', 'count', 'exists'];
const ALWAYS_ALLOWED = ['for', 'label', 'otherwise', 'until', 'permanent', 'weight', 'hidden'];

const regExpMistake = (source: string): string | undefined => {
  const result = regExpOf(source);
  return typeof result === 'string' ? result : undefined;
};

/** For each field that has a syntax of its own, why a text is invalid. */
const syntaxes: Readonly<Record<string, (text: string) => string | undefined>> = {
  cel: celMistake,
  where: celMistake,
  matches: regExpMistake,
  command: regExpMistake,
  output: regExpMistake,
  selector(text) {
    const selector = parseSelector(text);
    return isSelectorError(selector) ? selector.error : undefined;
  },
  jsonpath(text) {
    try {
      return parseTemplate(text).every(({ type }) => type === 'text') ? 'write it as {.status.phase}' : undefined;
    } catch (error) {
      return (error as Error).message;
    }
  },
};

function checkTest(test: Test, path: string, earlier: readonly string[], report: Report): void {
  const combination = COMBINATIONS.find((name) => test[name]);
  const source = sourceOf(test);
  const name = combination ?? source?.name;
  if (name === undefined) return report(path, 'noSource', [...sourceNames, ...COMBINATIONS].join(', '));
  const allowed = [name, ...ALWAYS_ALLOWED, ...(combination ? [] : [...source!.fields, ...COMPARISONS])];
  for (const [field, value] of Object.entries(test)) {
    const mistake = syntaxes[field]?.(String(value).replace(/\{\{\w+\}\}/g, '1'));
    if (!allowed.includes(field)) report(`${path}.${field}`, 'misplaced', name);
    else if (mistake !== undefined) report(`${path}.${field}`, 'invalid', mistake);
  }
  if (test.since !== undefined && !earlier.includes(test.since)) report(`${path}.since`, 'unknownStep', test.since);
  if (test.not) checkTest(test.not, `${path}.not`, earlier, report);
  for (const [index, part] of (test.any ?? test.all ?? []).entries())
    checkTest(part, `${path}.${name}[${index}]`, earlier, report);
}

function checkConditions(steps: readonly Step[], at: number, report: Report): void {
  const step = steps[at]!;
  const ids = steps.map(({ id }) => id);
  const reached = ids.slice(0, at + 1);
  for (const field of conditionFields)
    for (const [index, condition] of step[field].entries()) {
      const { until } = condition;
      checkTest(
        condition,
        `${field}[${index}]`,
        field === 'wait' || field === 'verify' ? ids.slice(0, at) : reached,
        report,
      );
      if (condition.label !== undefined && (field === 'wait' || field === 'verify'))
        report(`${field}[${index}].label`, 'misplaced', field);
      if (until !== undefined && !ids.includes(until, at + 1)) report(`keep[${index}].until`, 'unknownStep', until);
    }
  for (const [name, query] of Object.entries(step.values ?? {}))
    checkTest(query, `values.${name}`, ids.slice(0, at), report);
  for (const field of ['remarks', 'solvedBy'] as const)
    for (const [index, { when }] of step[field]?.entries() ?? [])
      checkTest(when, `${field}[${index}].when`, reached, report);
}

/** `known` are the names of the lesson's values. A test has no `since`, because its history starts with it. */
function checkTaskTest({ name, steps }: TaskTest, path: string, known: readonly string[], report: Report): void {
  const names = [...known];
  for (const value of unknownValues(name, names)) report(`${path}.name`, 'unknownValue', value);
  if (steps.length === 0) report(`${path}.steps`, 'required');
  for (const [index, step] of steps.entries()) {
    const field = `${path}.steps[${index}]`;
    const queries = typeof step === 'object' && 'values' in step ? step.values : {};
    for (const [value, query] of Object.entries(queries)) checkTest(query, `${field}.values.${value}`, [], report);
    names.push(...Object.keys(queries));
    for (const value of unknownValues(step, names)) report(field, 'unknownValue', value);
    if (typeof step === 'string') continue;
    if ('expect' in step) checkTest(step.expect, `${field}.expect`, [], report);
    if ('keep' in step) checkTest(step.keep, `${field}.keep`, [], report);
    if (!('run' in step)) continue;
    if (step.output !== undefined) checkTest({ output: step.output }, field, [], report);
    if (step.exitCode !== undefined && step.fails !== undefined) report(`${field}.fails`, 'misplaced', 'exitCode');
  }
}

function checkStructure(steps: readonly Step[], at: number, report: Report): void {
  const step = steps[at]!;
  // A graded task has its own rules for these, in graded/validate.ts.
  const isGraded = step.points !== undefined;
  const { id, choices, predict, reveal, show = [] } = step;
  if (steps.findIndex((other) => other.id === id) < at) report('id', 'duplicateId', id);
  if (choices && isTask(step)) report('choices', 'misplaced', 'check');
  const isRevealed = steps.slice(at + 1).some((later) => later.reveal === id);
  const correct = choices?.filter((choice) => choice.correct).length;
  // A poll is a prediction without an answer. Nothing grades a prediction until it's revealed.
  const isPoll = predict && correct === 0 && !isRevealed && !step.scored;
  if (choices && !isGraded && (choices.length < 2 || (correct !== 1 && !isPoll))) report('choices', 'choices');
  if (step.speed && !isTask(step)) report('speed', 'needs', 'check');
  if (step.countdown && !step.speed) report('countdown', 'needs', 'speed');
  for (const name of step.runs?.flatMap(({ yours, kubernetes }) => [yours, kubernetes]) ?? [])
    if (!steps.slice(0, at).some((earlier) => earlier.id === name)) report('runs', 'unknownStep', name);
  if (step.scored !== undefined && !predict) report('scored', 'needs', 'predict');
  if (predict && !choices) report('predict', 'needs', 'choices');
  if (predict && !isRevealed && !isPoll) report('predict', 'unrevealed', id);
  if (reveal !== undefined && !steps.slice(0, at).some((earlier) => earlier.id === reveal && earlier.predict))
    report('reveal', 'unknownStep', reveal);
  if (reveal !== undefined && !step.message && step.wait.length + step.verify.length === 0)
    report('reveal', 'needs', 'verify');
  for (const field of ['solution', 'accepts', 'rejects', 'hints', 'solved'] as const)
    if (!isGraded && !isTask(step) && step[field]?.length) report(field, 'needs', 'check');
  if (step.looksBack !== undefined && !steps.slice(0, at).some((earlier) => earlier.id === step.looksBack))
    report('looksBack', 'unknownStep', step.looksBack);
  if (step.looksBack !== undefined && (isTask(step) || step.message))
    report('looksBack', 'misplaced', step.message ? 'message' : 'check');
  if (step.solvedBy && step.solved === undefined) report('solvedBy', 'needs', 'solved');
  if (!isGraded && step.setup.some((action) => typeof action === 'object' && 'sleep' in action))
    report('setup', 'misplaced', 'sleep');
  for (const [index, name] of show.entries())
    if (!isStageSubject(name.replace(/\{\{\w+\}\}/g, 'x'))) report(`show[${index}]`, 'unknownSubject', name);
  if (step.subject && !isStageSubject(step.subject.replace(/\{\{\w+\}\}/g, 'x')))
    report('subject', 'unknownSubject', step.subject);
}

function checkManifest(step: Step, report: Report): void {
  if (!step.manifest) return;
  const { objects, text, file } = step.manifest;
  if (!isTask(step)) report('manifest', 'needs', 'check');
  if ((objects ?? text ?? file) === undefined) report('manifest', 'noSource', 'objects, text, file');
  if (file && (objects ?? text) !== undefined) report('manifest.file', 'misplaced', objects ? 'objects' : 'text');
  for (const part of splitDocuments(text?.replace(/\{\{\w+\}\}/g, 'x') ?? '')) {
    const result = tryYaml(part.text);
    if ('error' in result) report('manifest.text', 'invalid', result.error.message);
  }
}

const SLOW_SOURCES = ['decision', 'event', 'probe', 'fault', 'message', 'users'] as const;

function checkSlow({ slow = [] }: Step, report: Report): void {
  for (const [index, event] of slow.entries()) {
    const [source, ...others] = SLOW_SOURCES.filter((name) => event[name] !== undefined);
    if (!source) report(`slow[${index}]`, 'noSource', SLOW_SOURCES.join(', '));
    const takesAbout = source !== 'message' && source !== 'users';
    for (const field of [...others, ...(event.about === undefined || takesAbout ? [] : ['about'])])
      report(`slow[${index}].${field}`, 'misplaced', source);
  }
}

/** A slide shows a recorded moment, so nothing is performed or checked. Its question can be a poll without an answer. */
function checkSlide(steps: readonly Step[], at: number, report: Report): void {
  const step = steps[at]!;
  if (!steps[0]!.slide) report('slide', 'needs', 'slide (## 1)');
  if (steps.findIndex(({ id }) => id === step.id) < at) report('id', 'duplicateId', step.id);
  for (const field of [...conditionFields, 'tests', 'setup', 'values', 'message', 'manifest', 'slow'] as const)
    if (Object.keys(step[field] ?? {}).length > 0) report(field, 'misplaced', 'slide');
  if ((step.choices ?? []).filter(({ correct }) => correct).length > 1) report('choices', 'choices');
  for (const [index, name] of (step.show ?? []).entries())
    if (!isStageSubject(name)) report(`show[${index}]`, 'unknownSubject', name);
  const scenario = step.slide!.scenario && parseScenario(step.slide!.scenario);
  if (scenario?.ok === false) report('slide.scenario', 'invalid', scenario.refusal.field);
}

const valueNames = (steps: readonly Step[]): string[] =>
  steps.flatMap(({ variables, values }) => Object.keys({ ...variables, ...values }));

const unknownValues = (data: unknown, known: readonly string[]): string[] =>
  [...new Set(placeholdersIn(JSON.stringify(data) ?? ''))].filter((name) => !known.includes(name));

/** The problems of the step at `at`. */
export function stepProblems(steps: readonly Step[], at: number): LessonProblem[] {
  const step = steps[at]!;
  const problems: LessonProblem[] = [];
  const report: Report = (field, reason, detail) => problems.push({ line: step.lineOf(field), field, reason, detail });
  if (step.slide) return (checkSlide(steps, at, report), problems);
  checkStructure(steps, at, report);
  checkConditions(steps, at, report);
  checkSlow(step, report);
  checkManifest(step, report);
  const { tests, session: _, ...fields } = step;
  for (const [index, test] of tests.entries())
    checkTaskTest(test, `tests[${index}]`, valueNames(steps.slice(0, at + 1)), report);
  for (const [index, entry] of step.diagnosis?.entries() ?? [])
    if (typeof entry !== 'string') checkTest({ output: entry.output }, `diagnosis[${index}]`, [], report);
  for (const [field, data] of Object.entries(fields)) {
    // These are used before the step's own values are read.
    const isEarly = ['setup', 'waiting', 'wait', 'message', 'files'].includes(field);
    const known = [...valueNames(steps.slice(0, isEarly ? at : at + 1)), ...Object.keys(step.variables ?? {})];
    for (const name of unknownValues(data, known)) report(field, 'unknownValue', name);
  }
  return problems;
}

/** Only the texts of a test can use the values that it reads. */
function unknownInText(steps: readonly Step[], { tests = [], waiting, ...text }: Partial<StepText>): string[] {
  const known = valueNames(steps);
  const ownNames = (index: number): string[] =>
    steps
      .at(-1)!
      .tests[index]!.steps.flatMap((step) =>
        typeof step === 'object' && 'values' in step ? Object.keys(step.values) : [],
      );
  return [
    ...unknownValues({ ...text, source: undefined }, known),
    ...unknownValues(waiting, valueNames(steps.slice(0, -1))),
    ...tests.flatMap((test, index) => unknownValues(test, [...known, ...ownNames(index)])),
  ];
}

/** The `{{values}}` in a step's text that aren't defined. `line` is the line of its heading. */
export const textProblems = (
  steps: readonly Step[],
  at: number,
  text: Partial<StepText>,
  line: number,
): LessonProblem[] =>
  (steps[at]!.slide ? [] : unknownInText(steps.slice(steps[at]!.points ? at : 0, at + 1), text)).map((detail) => ({
    line,
    field: '',
    reason: 'unknownValue',
    detail,
  }));
