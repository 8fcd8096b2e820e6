import { useMemo } from 'react';
import { isRight } from '../logic/score.ts';
import { commandMoments, type Moment, Moments, textIn, useCurrentMoment } from '../../lesson/page/index.ts';
import { DocumentView } from '../../../app/guide/document/DocumentView.tsx';
import type { GuideDocument } from '../../../app/guide/document/model.ts';
import { translate, useLanguage, useTexts, type Language } from '../../../app/i18n/index.ts';
import { store, useCurrentActivity } from '../../../app/state/index.ts';
import { Button } from '../../../app/ui/index.ts';
import { openHomework } from './open.ts';
import { remarksOf, stepTitle } from './remarks.ts';
import type { Replayed } from './replay.ts';
import { Remarks } from './Results.tsx';
import { leaveActivity } from '../../../app/state/activities/activity-switch.ts';
import './bar.css';

function momentsOf({ lesson, entry: { handIn, grade } }: Replayed, language: Language): Moment[] {
  const t = translate('homework', language);
  const steps = handIn!.steps.slice(0, lesson.steps.length).map(({ reachedUs }, index) => {
    const title = stepTitle(textIn(lesson, language), index);
    const text = index === lesson.steps.length - 1 ? t('replay.end') : t('replay.step', { step: index + 1, title });
    const isWrong = isRight(lesson.steps[index]!, handIn!.answers) === false;
    return { atUs: reachedUs, text: isWrong ? t('replay.wrong', { text }) : text, isStep: true };
  });
  return [...steps, ...commandMoments(grade!.commands)].sort((a, b) => a.atUs - b.atUs);
}

/** Beside the stage while it shows a student's hand-in: their steps and commands, and the way back to the table. */
export function HandInReplay({ hidden }: { readonly hidden: boolean }) {
  const activity = useCurrentActivity();
  return activity.kind === 'hand-in' && !hidden ? <Replay shown={activity.replayed} /> : null;
}

function Replay({ shown }: { readonly shown: Replayed }) {
  const { t } = useTexts('homework');
  const language = useLanguage();
  const { lesson, entry, session } = shown;
  const moments = useMemo(() => momentsOf(shown, language), [shown, language]);
  const { current, go } = useCurrentMoment(moments, session.playheadUs);
  const remarks = useMemo(() => remarksOf(lesson, [entry], language)[0]!, [lesson, entry, language]);
  const text = textIn(lesson, language);
  const document: GuideDocument = {
    source: 'lesson',
    label: t('replay.label'),
    eyebrow: text.title,
    step: {
      id: 'replay',
      title: [],
      blocks: [
        { kind: 'figure', content: <Remarks remarks={remarks} /> },
        { kind: 'figure', content: <Moments label={t('replay.moments')} {...{ moments, current, go }} /> },
      ],
    },
    back: { label: t('replay.back'), run: current > 0 ? () => go(current - 1) : undefined },
    next: { label: t('replay.next'), run: current < moments.length - 1 ? () => go(current + 1) : undefined },
    leave: { label: t('replay.leave'), run: () => void leaveActivity(store()) },
  };
  return (
    <>
      <div className="homework-bar">
        <span>{t('replay.of', { name: entry.name })}</span>
        <Button onClick={() => openHomework({ view: 'grade' })}>{t('replay.table')}</Button>
      </div>
      <DocumentView document={document} />
    </>
  );
}
