import { isTask, type CodeBlock, type Lesson } from '../../logic/lesson.ts';

/** The commands that print only a confirmation, because their result is on the stage. */
const CONFIRMS =
  /^(kubectl (apply|create|delete|scale|label|annotate|set|patch|replace|run|expose|taint|(un)?cordon|autoscale|rollout (undo|restart|pause|resume))|sed -i) (?!.*( -it | -o |--dry-run))/;

const onlyConfirms = (script: string): boolean =>
  script
    .replace(/\\\n/g, '')
    .trim()
    .split(/\n(?=\S)|&&|;/)
    .every((line) => CONFIRMS.test(line.trim()));

const runBlocksAt = ({ text }: Lesson, at: number): CodeBlock[] =>
  (text.steps[at]?.blocks ?? []).flatMap((block) => (block.kind === 'code' && block.button === 'run' ? block : []));

/** Whether an open panel still matters at a step: it has a command to run, or may refer to the last one's output. */
export function keepsPanel(lesson: Lesson, at: number): boolean {
  const [step, previous] = [lesson.steps[at], lesson.steps[at - 1]];
  if (step?.panel || runBlocksAt(lesson, at).length > 0) return true;
  if (!step || !previous || at === lesson.steps.length - 1 || step.message || step.manifest) return false;
  const scripts = previous.solution.filter((action) => typeof action === 'string');
  if (scripts.length === 0) return false;
  const typesAgain = isTask(step) && !step.slider && step.solution.some((action) => typeof action === 'string');
  if (typesAgain) return true;
  // A question about the picture needs all of it.
  if (step.choices?.some(({ object }) => object)) return false;
  if (previous.check.some(({ command, output }) => command ?? output)) return true;
  return !step.choices && (runBlocksAt(lesson, at - 1).some(({ fails }) => fails) || !scripts.every(onlyConfirms));
}
