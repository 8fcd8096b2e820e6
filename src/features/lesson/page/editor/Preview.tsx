import { useMemo } from 'react';
import { describeAction } from '../../logic/actions.ts';
import { splitFile } from '../../logic/format/file.ts';
import { splitImages, type Images } from '../../logic/format/images.ts';
import { sectionsOf, type Section } from '../../logic/format/markdown.ts';
import type { Step, StepText, TextBlock } from '../../logic/lesson.ts';
import { BlockView } from '../../../../app/guide/document/Blocks.tsx';
import { letterOf, compact, type Block, type Question } from '../../../../app/guide/document/model.ts';
import { QuestionForm } from '../../../../app/guide/document/QuestionForm.tsx';
import { Text } from '../../../../app/guide/document/Text.tsx';
import { translate, useTexts, type Translate } from '../../../../app/i18n/index.ts';
import { imageBlock } from '../guide/image-block.ts';
import type { FileName } from './drafts.ts';
import type { Reading } from './reading.ts';

const ignore = (): void => {};

function sectionsIn(text: string): readonly Section[] {
  const file = splitFile(text, []);
  return file ? sectionsOf(file.body, file.bodyLine, []) : [];
}

function blockOf(block: TextBlock, images: Images): Exclude<Block, Question> {
  if (block.kind === 'image') return imageBlock(block, images);
  if (block.kind !== 'code') return block;
  const { button, text } = block;
  if (button === 'run') return { kind: 'command', line: text, run: ignore };
  return { kind: 'yaml', text, ...(button && { action: { label: translate('lesson')(button) } }) };
}

/** What the learner sees only after acting or asking. */
function hiddenBlocks(step: Step, text: StepText, t: Translate<'lessonEditor'>): Exclude<Block, Question>[] {
  const feedback = compact(
    ...text.wait,
    ...text.verify,
    ...text.check,
    ...text.keep,
    ...text.remarks,
    ...text.solvedBy,
    text.solved,
  );
  const group = (name: 'explanations' | 'hints' | 'feedback' | 'solution', blocks: Exclude<Block, Question>[]) =>
    blocks.length === 0 ? [] : [{ kind: 'heading', text: t(`preview.${name}`) } as const, ...blocks];
  const whys = text.choices.flatMap(({ why }, index) =>
    why ? [[{ text: `${letterOf(index)}: `, bold: true }, ...why]] : [],
  );
  return [
    ...group(
      'explanations',
      whys.map((why) => ({ kind: 'paragraph', text: why })),
    ),
    ...group(
      'hints',
      text.hints.map((hint) => ({ kind: 'hint', text: hint })),
    ),
    ...group(
      'feedback',
      feedback.map((message) => ({ kind: 'note', text: message })),
    ),
    ...group(
      'solution',
      step.solution.map((action) => ({ kind: 'command', line: describeAction(action) })),
    ),
  ];
}

const questionOf = ({ choices = [] }: Step, text: StepText): Question => ({
  kind: 'question',
  label: translate('guide')('question'),
  choices: text.choices.map((choice, index) => ({ id: String(index), text: choice.text })),
  correct: String(choices.findIndex(({ correct }) => correct)),
});

interface PreviewProps {
  readonly file: FileName;
  readonly text: string;
  readonly reading: Reading;
  /** The line of the cursor, counted from 1. */
  readonly line: number;
}

/** Shows the step at the cursor as the guide does. While the file has problems, it shows only the step's Markdown. */
export function Preview({ file, text, reading: { lesson, translated }, line }: PreviewProps) {
  const { t } = useTexts('lessonEditor');
  const { t: tGuide } = useTexts('guide');
  const sections = useMemo(() => sectionsIn(text), [text]);
  const images = useMemo(() => ({ ...lesson?.text.images, ...splitImages(text).images }), [lesson, text]);
  const index = Math.max(
    0,
    sections.findLastIndex((section) => section.line <= line),
  );
  const lessonText = file === 'source' ? lesson?.text : translated;
  const [step, stepText] = [lesson?.steps[index], lessonText?.steps[index]];
  const shown = stepText ?? sections[index];
  const view = (block: Exclude<Block, Question>, key: number) => <BlockView key={key} block={block} />;
  return (
    <section className="card lesson-editor__preview guide" aria-label={t('preview.label')} tabIndex={0}>
      {shown ? (
        <>
          <p className="guide__eyebrow">
            <span>{lessonText?.title}</span>
            <span className="guide__count">{tGuide('progress', { current: index + 1, total: sections.length })}</span>
          </p>
          <fieldset className="guide__step" disabled>
            <h3 className="guide__title">
              <Text text={shown.title} />
            </h3>
            {shown.blocks.map((block) => blockOf(block, images)).map(view)}
            {step?.choices && stepText && (
              <QuestionForm question={questionOf(step, stepText)} selected={undefined} onSelect={ignore} />
            )}
          </fieldset>
          {step && stepText && (
            <div className="guide__step lesson-editor__hidden">{hiddenBlocks(step, stepText, t).map(view)}</div>
          )}
        </>
      ) : (
        <p className="guide__note">
          <Text text={t(file === 'source' ? 'preview.noSteps' : 'preview.noTranslation')} />
        </p>
      )}
    </section>
  );
}
