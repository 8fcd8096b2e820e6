import { splitFile } from './format/file.ts';
import { blocksOf, inlineOf, sectionsOf, type Section } from './format/markdown.ts';
import { withPasteProblems } from './format/paste-problems.ts';
import { parsed, type Parsed, type LessonProblem } from './format/problems.ts';
import { textProblems } from './format/validate.ts';
import { checkBlock, lineOf, loadBlock } from './format/yaml-block.ts';
import type { CodeBlock, Inline, Lesson, LessonText, StepText, TextBlock } from './lesson.ts';
import { choiceText } from './read.ts';
import { translatedFrontMatter, translatedStepBlock, type TranslatedStepBlock } from './schema.ts';

/** Reads the translation of a lesson. It must have the same steps, code blocks and texts as the original. */
export const readTranslation = (source: string, lesson: Lesson): Parsed<LessonText> =>
  withPasteProblems(source, translationIn(source, lesson));

function translationIn(source: string, lesson: Lesson): Parsed<LessonText> {
  const problems: LessonProblem[] = [];
  const file = splitFile(source, problems);
  if (!file) return { ok: false, problems };
  const front = checkBlock(translatedFrontMatter, file.front, file.data, problems);
  if (front && front.id !== lesson.id)
    problems.push({ line: lineOf(file.front, 'id'), field: 'id', reason: 'mismatch', detail: lesson.id });
  const domains = Object.keys(lesson.text.domains ?? {}).join(', ');
  if (front && Object.keys(front.domains ?? {}).join(', ') !== domains)
    problems.push({ line: lineOf(file.front, 'domains'), field: 'domains', reason: 'mismatch', detail: domains });
  const sections = sectionsOf(file.body, file.bodyLine, problems);
  const originals = lesson.text.steps;
  const count = originals.filter(({ title }) => title.length > 0).length;
  if (sections.length !== count) {
    problems.push({ line: file.bodyLine, field: '##', reason: 'mismatch', detail: String(count) });
    return { ok: false, problems };
  }
  const steps = originals.map((original, at) =>
    sections[at] ? translateStep(sections[at], lesson, at, problems) : original,
  );
  return parsed(problems, () => {
    const { translation: language, title, summary = lesson.text.summary } = front!;
    const images = { ...lesson.text.images, ...file.images };
    return { language, title, summary, steps, images, ...(domains !== '' && { domains: front!.domains }) };
  });
}

function translateStep(section: Section, lesson: Lesson, at: number, problems: LessonProblem[]): StepText {
  const { step: block, line } = section;
  const original = lesson.text.steps[at]!;
  const fields: TranslatedStepBlock | undefined = block
    ? checkBlock(translatedStepBlock, block, loadBlock(block, problems), problems)
    : {};
  if (!fields) return original;
  const expect = (field: string, found: string | number, wanted: string | number): void => {
    if (found !== wanted)
      problems.push({ line: block ? lineOf(block, field) : line, field, reason: 'mismatch', detail: String(wanted) });
  };
  const texts = <T extends Inline | undefined>(
    field: string,
    originals: readonly T[],
    translations = fields[field as keyof TranslatedStepBlock] as readonly string[] | undefined,
  ): T[] => {
    const given = [...(translations ?? [])];
    expect(field, given.length, originals.filter(Boolean).length);
    return originals.map((text) => (text && inlineOf(given.shift() ?? '')) as T);
  };
  const sentence = (field: 'waiting' | 'solved'): Inline | undefined =>
    texts(field, [original[field]], fields[field] === undefined ? [] : [fields[field]])[0];
  const { id } = lesson.steps[at]!;
  const choices = (fields.choices ?? []).map(choiceText);
  expect('id', fields.id ?? id, id);
  expect('choices', choices.length, original.choices.length);
  expect('choices.why', choices.filter(({ why }) => why).length, original.choices.filter(({ why }) => why).length);
  expect('tests', fields.tests?.length ?? 0, original.tests.length);
  expect('runs', fields.runs?.length ?? 0, original.runs?.length ?? 0);
  expect('slider', Number(fields.slider !== undefined), Number(original.slider !== undefined));
  expect('explanation', Number(Boolean(fields.explanation)), Number(original.explanation !== undefined));
  const text = {
    title: section.title,
    blocks: withOriginalCode(section, original.blocks, problems),
    wait: texts('wait', original.wait),
    verify: texts('verify', original.verify),
    check: texts('check', original.check),
    keep: texts('keep', original.keep),
    labels: texts('labels', original.labels),
    tests: original.tests.slice(0, fields.tests?.length ?? 0).map(({ otherwise }, index) => ({
      name: inlineOf(fields.tests![index]!.name),
      otherwise: texts(`tests[${index}].otherwise`, otherwise, fields.tests![index]!.otherwise),
    })),
    hints: texts('hints', original.hints),
    remarks: texts('remarks', original.remarks),
    choices,
    slider: fields.slider,
    runs: fields.runs,
    waiting: sentence('waiting'),
    solved: sentence('solved'),
    solvedBy: texts('solvedBy', original.solvedBy),
    notes: fields.notes ?? original.notes,
    ...(fields.explanation && { explanation: blocksOf(fields.explanation, lineOf(block!, 'explanation'), problems) }),
    source: original.source,
  };
  problems.push(...textProblems(lesson.steps, at, text, line));
  return text;
}

const isCode = (block: TextBlock): block is CodeBlock => block.kind === 'code';

/** An empty code block stands for the original's. A block with a button can't differ from the original's. */
function withOriginalCode(
  { blocks, line }: Section,
  originals: readonly TextBlock[],
  problems: LessonProblem[],
): TextBlock[] {
  const code = originals.filter(isCode);
  if (blocks.filter(isCode).length !== code.length) {
    problems.push({ line, field: '```', reason: 'mismatch', detail: String(code.length) });
    return blocks;
  }
  return blocks.map((block) => {
    if (!isCode(block)) return block;
    const original = code.shift()!;
    if (block.text === '' || block.text === original.text) return original;
    if (original.button) problems.push({ line: block.line, field: '```', reason: 'mismatch', detail: original.text });
    return { ...original, text: block.text };
  });
}
