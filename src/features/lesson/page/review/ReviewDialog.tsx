import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import { BlockView } from '../../../../app/guide/document/Blocks.tsx';
import { QuestionForm } from '../../../../app/guide/document/QuestionForm.tsx';
import { Text } from '../../../../app/guide/document/Text.tsx';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { Dialog } from '../../../../app/ui/Dialog.tsx';
import { Button } from '../../../../app/ui/index.ts';
import { textIn } from '../course/load.ts';
import { questionOf } from '../guide/question.ts';
import { FilledText } from '../guide/text.ts';
import { loadQuestions, recordAnswer, type MissedQuestion } from './missed.ts';

interface ReviewDialogProps {
  readonly keys: readonly string[];
  readonly onClose: () => void;
}

/** Asks missed questions again, one at a time. One that is missed again stays for the next review. */
export function ReviewDialog({ keys, onClose }: ReviewDialogProps) {
  const { t } = useTexts('lesson');
  const [questions, setQuestions] = useState<readonly MissedQuestion[] | 'loading' | 'failed'>('loading');
  const [index, setIndex] = useState(0);
  useEffect(() => void loadQuestions(keys).then(setQuestions, () => setQuestions('failed')), [keys]);
  const question = typeof questions === 'string' ? undefined : questions[index];
  const onNext = index + 1 < questions.length ? () => setIndex(index + 1) : undefined;
  return (
    <Dialog open title={t('review.title')} className="review" onClose={onClose}>
      {question ? (
        <Asked key={index} {...{ question, onNext, onClose }} current={index + 1} total={questions.length} />
      ) : (
        <>
          <p role="status">{t(`review.${typeof questions === 'string' ? questions : 'outdated'}`)}</p>
          <Button onClick={onClose}>{t('review.close')}</Button>
        </>
      )}
    </Dialog>
  );
}

interface AskedProps {
  readonly question: MissedQuestion;
  readonly current: number;
  readonly total: number;
  /** Undefined at the last question. */
  readonly onNext: (() => void) | undefined;
  readonly onClose: () => void;
}

function Asked({ question: { lesson, at, values }, current, total, onNext, onClose }: AskedProps) {
  const { t } = useTexts('lesson');
  const { t: tGuide } = useTexts('guide');
  const language = useLanguage();
  const ref = useRef<HTMLDivElement>(null);
  const [selected, setSelected] = useState<string>();
  const [answer, setAnswer] = useState<number>();
  const [step, text] = [lesson.steps[at]!, new FilledText(lesson, at, language, values)];
  const onAnswer = (choice: string): void => {
    if (answer === undefined) recordAnswer(lesson, at, step.choices![Number(choice)]!.correct === true, values);
    setAnswer(Number(choice));
  };
  // A review has no cluster that could answer a prediction.
  const question = { ...questionOf({ ...step, predict: false }, text, answer, true, language), onAnswer };
  const isSolved = question.correct !== undefined;
  useLayoutEffect(() => ref.current!.querySelector<HTMLElement>(isSolved ? '.button' : 'input')?.focus(), [isSolved]);
  return (
    <div ref={ref} className="guide__step">
      <p className="soft">{`${textIn(lesson, language).title} · ${t('review.place', { current, total })}`}</p>
      <h3 className="guide__heading">
        <Text text={text.title} />
      </h3>
      {text.step.blocks
        .map((block) => text.block(block))
        .map((block, index) => block.kind !== 'question' && <BlockView key={index} block={block} />)}
      <QuestionForm question={question} selected={selected} onSelect={setSelected} />
      <div className="dialog__buttons">
        {isSolved ? (
          <Button look="primary" onClick={onNext ?? onClose}>
            {onNext ? tGuide('next') : t('done')}
          </Button>
        ) : (
          <Button look="primary" disabled={selected === undefined} onClick={() => onAnswer(selected!)}>
            {tGuide('check')}
          </Button>
        )}
        {(!isSolved || onNext) && <Button onClick={onClose}>{t('review.close')}</Button>}
      </div>
    </div>
  );
}
