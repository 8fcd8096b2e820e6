import type { LessonProblem, ProblemCode } from '../format/problems.ts';
import { conditionFields, isTask, type Step } from '../lesson.ts';
import { gradedTaskFields, type Grading } from '../schema.ts';

// The rules of graded lessons that a schema can't express.

type Report = (field: string, reason: ProblemCode, detail?: string) => void;

/** These need steps that are played in order. */
const SEQUENTIAL = [
  ...['verify', 'message', 'story', 'compare', 'slider', 'manifest', 'remarks', 'slow', 'speed'],
  ...['showSolution', 'predict', 'reveal', 'slide', 'solvedBy', 'looksBack'],
] as readonly (keyof Step)[];

const has = (step: Step, field: string): boolean => [step[field as keyof Step] ?? []].flat().length > 0;

function problemsOf(step: Step, check: (report: Report) => void): LessonProblem[] {
  const problems: LessonProblem[] = [];
  check((field, reason, detail) => problems.push({ line: step.lineOf(field), field, reason, detail }));
  return problems;
}

/** The paths of a field in the entries of a step's lists, such as `check[0].weight`. */
const pathsOf = (step: Step, lists: readonly ('tests' | (typeof conditionFields)[number])[], field: string): string[] =>
  lists.flatMap((list) => step[list].flatMap((entry, index) => (field in entry ? `${list}[${index}].${field}` : [])));

/** The fields in a step of an ordinary lesson that would have no effect. */
export const ungradedProblems = (step: Step): LessonProblem[] =>
  problemsOf(step, (report) => {
    const inLists = ['weight', 'hidden'].flatMap((field) => pathsOf(step, [...conditionFields, 'tests'], field));
    const [first] = [...Object.keys(gradedTaskFields).filter((field) => has(step, field)), ...inLists];
    if (first !== undefined) report(first, 'needs', 'graded: true');
  });

function checkTask(step: Step, { domains, handedOut }: Grading, report: Report): void {
  const { choices, domain, variables = {} } = step;
  if (!handedOut && !choices && !isTask(step)) report('points', 'noSource', 'check, tests, choices');
  const correct = choices?.filter((choice) => choice.correct).length;
  if (choices && (choices.length < 2 || (correct !== 1 && !handedOut))) report('choices', 'choices');
  if (choices && step.keep.length > 0) report('keep', 'misplaced', 'choices');
  if (domains && domain === undefined) report('domain', 'required');
  else if (domain !== undefined && !domains) report('domain', 'needs', 'graded.domains');
  else if (domain !== undefined && !Object.hasOwn(domains!, domain))
    report('domain', 'noSource', Object.keys(domains!).join(', '));
  for (const list of ['check', 'keep'] as const)
    for (const [index, { label }] of step[list].entries()) if (!label) report(`${list}[${index}].label`, 'required');
  for (const path of ['until', 'permanent'].flatMap((field) => pathsOf(step, ['keep'], field)))
    report(path, 'misplaced', 'points');
  for (const path of [...pathsOf(step, ['wait', 'keep'], 'weight'), ...pathsOf(step, ['wait'], 'hidden')])
    report(path, 'misplaced', path.slice(0, 4));
  for (const [name, variable] of Object.entries(variables)) {
    if (!('min' in variable) && variable.length === 0) report(`variables.${name}`, 'required');
    if ('min' in variable && variable.min > variable.max) report(`variables.${name}`, 'invalid', 'min > max');
    if (name in (step.values ?? {})) report(`variables.${name}`, 'misplaced', `values.${name}`);
  }
}

/** The problems of a graded lesson's steps. `line` is that of `graded` in the front matter. */
export function gradedProblems(grading: Grading, steps: readonly Step[], line: number): LessonProblem[] {
  const problems = steps.flatMap((step, at) =>
    problemsOf(step, (report) => {
      for (const field of SEQUENTIAL) if (has(step, field)) report(field, 'misplaced', 'graded');
      if (step.points && steps.findIndex(({ id }) => id === step.id) < at) report('id', 'duplicateId', step.id);
      // Only the first step can be an introduction.
      const fields = [...conditionFields, ...Object.keys(gradedTaskFields), 'tests', 'choices', 'setup', 'values'];
      if (step.points) checkTask(step, grading, report);
      else if (at > 0 || fields.some((field) => has(step, field))) report('points', 'required');
    }),
  );
  if (problems.length === 0 && !steps.some(({ points }) => points))
    problems.push({ line, field: 'graded', reason: 'needs', detail: 'points' });
  if (grading.timeLimit !== undefined && !/^0*[1-9]\d*[sm]$/.test(grading.timeLimit))
    problems.push({ line, field: 'graded.timeLimit', reason: { code: 'format', limit: '90s, 45m' } });
  return problems;
}
