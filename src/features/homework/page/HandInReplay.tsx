import { useEffect, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { SimulationCommand } from '../../../protocol/index.ts';
import { textIn } from '../../lesson/page/course/load.ts';
import { DocumentView } from '../../../app/guide/document/DocumentView.tsx';
import type { GuideDocument } from '../../../app/guide/document/model.ts';
import { formatVirtual, translate, useLanguage, useTexts, type Language } from '../../../app/i18n/index.ts';
import { store, useCurrentActivity, viewUs, wordsOf } from '../../../app/state/index.ts';
import { Button } from '../../../app/ui/index.ts';
import { openHomework } from './open.ts';
import { remarksOf, stepTitle } from './remarks.ts';
import type { Replayed } from './replay.ts';
import { Remarks } from './Results.tsx';
import { leaveActivity } from '../../../app/state/activity-switch.ts';
import './bar.css';

/** A command is shown this long after it was given, so that its output and first effects can be seen. */
const EFFECT_US = 3_000_000;

/** A step that the student reached, or a command that they gave. */
interface Moment {
  readonly atUs: number;
  readonly text: string;
  readonly isStep: boolean;
}

function momentsOf({ lesson, entry: { handIn, grade } }: Replayed, language: Language): Moment[] {
  const t = translate('homework', language);
  const steps = handIn!.steps.slice(0, lesson.steps.length).map(({ reachedUs }, index) => {
    const title = stepTitle(textIn(lesson, language), index);
    const text = index === lesson.steps.length - 1 ? t('replay.end') : t('replay.step', { step: index + 1, title });
    return { atUs: reachedUs, text, isStep: true };
  });
  const isShown = ({ type }: SimulationCommand): boolean => type !== 'fetched';
  const commands = grade!.commands
    .filter(({ command }) => isShown(command))
    .map(({ atUs, command }) => ({ atUs, text: wordsOf(command), isStep: false }));
  return [...steps, ...commands].sort((a, b) => a.atUs - b.atUs);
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
        { kind: 'figure', content: <Moments {...{ moments, current, go }} /> },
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

/** The moment that the stage shows. It follows the timeline, and starts at the first one. */
function useCurrentMoment(moments: readonly Moment[], endUs: number) {
  // Several moments can have the same time.
  const [chosen, setChosen] = useState(0);
  const shownUs = (index: number): number => {
    const { atUs = 0, isStep = true } = moments[index] ?? {};
    return isStep ? atUs : Math.max(atUs, Math.min(atUs + EFFECT_US, (moments[index + 1]?.atUs ?? endUs) - 1));
  };
  const current = useStore(store().playback, (playback) =>
    viewUs(playback) === shownUs(chosen) ? chosen : moments.findLastIndex(({ atUs }) => atUs <= viewUs(playback)),
  );
  const startUs = moments[0]?.atUs;
  useEffect(() => {
    store().settings.getState().change({ railTab: '', drawerOpen: true, drawerPanel: 'terminal' });
    if (startUs !== undefined) store().seek(startUs);
  }, [startUs]);
  return { current, go: (index: number): void => (setChosen(index), store().seek(shownUs(index))) };
}

interface MomentsProps {
  readonly moments: readonly Moment[];
  readonly current: number;
  readonly go: (index: number) => void;
}

function Moments({ moments, current, go }: MomentsProps) {
  const { t } = useTexts('homework');
  const list = useRef<HTMLOListElement>(null);
  useEffect(
    () => void (current > 0 && list.current?.children[current]?.scrollIntoView({ block: 'nearest' })),
    [current],
  );
  return (
    <ol ref={list} className="homework-moments" aria-label={t('replay.moments')}>
      {moments.map(({ atUs, text, isStep }, index) => (
        <li key={index}>
          <button type="button" aria-current={index === current ? 'step' : undefined} onClick={() => go(index)}>
            <span>{formatVirtual(atUs).slice(0, -4).replace(/^00:/, '')}</span>
            {isStep ? <b>{text}</b> : <code>{text}</code>}
          </button>
        </li>
      ))}
    </ol>
  );
}
