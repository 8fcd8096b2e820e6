import { CORE_SCHEMA, dump } from 'js-yaml';
import { splitFile } from '../format/file.ts';
import { sectionsOf } from '../format/markdown.ts';
import { loadBlock, type YamlBlock } from '../format/yaml-block.ts';
import type { Lesson, Step } from '../lesson.ts';
import type { Grading, StepBlock, TranslatedStepBlock } from '../schema.ts';

type Fields = Readonly<Record<string, unknown>>;

const isShown = ({ hidden }: { readonly hidden?: boolean | undefined }): boolean => !hidden;

/** What an original and a translation have in common, without what students may not see. */
function withoutHelp(fields: StepBlock | TranslatedStepBlock, { exam, hints = true, solutions }: Grading): Fields {
  const choices = fields.choices?.map(({ why: _, ...choice }) => ({ ...choice, correct: undefined }));
  return {
    ...fields,
    ...{ accepts: undefined, rejects: undefined, notes: undefined },
    ...((exam || !hints) && { hints: undefined }),
    ...((exam || !solutions) && {
      solution: undefined,
      diagnosis: undefined,
      subject: undefined,
      explanation: undefined,
      choices,
    }),
  };
}

const withoutHidden = ({ check, keep, tests }: StepBlock): Fields => ({
  check: check?.filter(isShown),
  keep: keep?.filter(isShown),
  tests: tests?.filter(isShown),
});

/** A translation lists its texts in the order of the original's conditions and tests. */
function withoutHiddenTexts({ check, keep, labels, tests }: TranslatedStepBlock, step: Step): Fields {
  const shown = <T>(texts: readonly T[] | undefined, owners: readonly Parameters<typeof isShown>[0][]) =>
    texts?.filter((_, index) => isShown(owners[index]!));
  const withMessage = (conditions: Step['check']) => conditions.filter(({ otherwise }) => otherwise !== undefined);
  return {
    check: shown(check, withMessage(step.check)),
    keep: shown(keep, withMessage(step.keep)),
    labels: shown(labels, [...step.check, ...step.keep]),
    tests: shown(tests, step.tests),
  };
}

/** Writes the front matter and the step blocks anew, which also drops their comments. */
function rewritten<Block>(source: string, front: Fields, change: (fields: Block, at: number) => Fields): string {
  const file = splitFile(source, [])!;
  const lines = source.replace(/^\uFEFF/, '').split(/\r\n?|\n/);
  const replace = ({ text, line }: YamlBlock, fields: Fields): void => {
    // With this indentation, a code fence inside a text can't close the block.
    const yaml = dump(JSON.parse(JSON.stringify(fields)), { schema: CORE_SCHEMA, indent: 4, lineWidth: -1 });
    lines.splice(line - 1, text.split('\n').length - 1, yaml.replace(/\n$/, ''));
  };
  for (const [at, { step }] of [...sectionsOf(file.body, file.bodyLine, []).entries()].reverse())
    if (step) replace(step, change(loadBlock(step, []) as Block, at));
  replace(file.front, { ...(file.data as Fields), ...front });
  return lines.join('\n');
}

/**
 * The files of a valid graded lesson as students get them: without solutions, correct choices and hidden tests, unless
 * the lesson offers them. The copy has the revision of the original, which is needed to grade it.
 */
export function studentsCopy(lesson: Lesson, files: { readonly source: string; readonly translation: string }) {
  const { graded = {}, steps } = lesson;
  const source = rewritten<StepBlock>(files.source, { graded: { ...graded, handedOut: true } }, (fields) => ({
    ...withoutHelp(fields, graded),
    ...withoutHidden(fields),
  }));
  if (files.translation.trim() === '') return { source, translation: '' };
  const translation = rewritten<TranslatedStepBlock>(files.translation, {}, (fields, at) => ({
    ...withoutHelp(fields, graded),
    ...withoutHiddenTexts(fields, steps[at]!),
  }));
  return { source, translation };
}
