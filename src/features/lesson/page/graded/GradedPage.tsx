import { useEffect, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { LanguageButton } from '../../../../app/shell/LanguageButton.tsx';
import { store } from '../../../../app/state/index.ts';
import { canSaveWork } from '../../../../app/state/storage/stored-work.ts';
import { contributions } from '../../../../app/feature-api/index.ts';
import { Notices } from '../../../../app/shell/Notices.tsx';
import { OpenDialog } from '../../../../app/shell/OpenDialog.tsx';
import { usePageActions } from '../../../../app/shell/usePageActions.ts';
import { useScreen } from '../../../../app/shell/useScreen.ts';
import { Dialog } from '../../../../app/ui/Dialog.tsx';
import { Button, Icon, IconButton, useKeyBindings } from '../../../../app/ui/index.ts';
import { textIn } from '../course/load.ts';
import { Introduction } from './Introduction.tsx';
import { leave, resumeAttempt } from './open.ts';
import { Result } from './Result.tsx';
import type { AttemptController } from './attempt-controller.ts';
import { shownRun } from './shown.ts';
import { leaveTaskCluster } from './task-session.ts';
import { isRunning, useLeaveGuard } from './useLeaveGuard.ts';
import { Work } from './Work.tsx';
import '../../../../app/guide/document/guide.css';
import './graded.css';

const runIds = new WeakMap<AttemptController, number>();
let lastId = 0;

/** A new attempt has the key of the one that it replaces. */
const idOf = (run: AttemptController): number => runIds.get(run) ?? (runIds.set(run, ++lastId), lastId);

/** The whole page during a graded lesson or an exam. It has no timeline and no undo. */
export function GradedPage() {
  const run = useStore(shownRun);
  // That notice is about the user's own session, which this page hides.
  const restored = useStore(store().notices, ({ notices }) => notices.find(({ key }) => key === 'restored'));
  useEffect(() => void (restored && store().notices.getState().dismiss(restored.id)), [restored]);
  return run && <RunPage key={idOf(run)} run={run} />;
}

function RunPage({ run }: { readonly run: AttemptController }) {
  const { t } = useTexts('graded');
  const { student } = useStore(run.attempt);
  const screen = useScreen();
  const actions = usePageActions();
  const [pending, setPending] = useLeaveGuard(run);
  // There is nothing to present.
  useKeyBindings('presenting', { f: () => undefined });
  const { phase } = run;
  useEffect(() => void (phase === 'end' && leaveTaskCluster()), [phase]);
  const End = (student && contributions('HandInPage')[0]) ?? Result;
  const proceed = (): void => leave(run);
  return (
    <div
      className={`graded graded--${phase} ${screen.hasKeyboard ? 'graded--typing' : ''}`}
      style={{ height: screen.heightAboveKeyboard || undefined }}
    >
      <header className="graded__bar">
        <h1>
          {textIn(run.lesson, useLanguage()).title}
          {student && <bdi> · {student.name}</bdi>}
        </h1>
        {isRunning(run) && <TimeLeft run={run} />}
        {isRunning(run) && <Finish run={run} />}
        <LanguageButton />
        <IconButton label={t('leave.label')} onClick={() => (isRunning(run) ? setPending({ proceed }) : proceed())}>
          <Icon name="close" />
        </IconButton>
      </header>
      {phase === 'work' ? <Work run={run} /> : phase === 'end' ? <End run={run} /> : <Introduction run={run} />}
      {pending && (
        <Question
          title={t('leave.title')}
          text={t(!canSaveWork() ? 'notSaved' : run.limitMs === undefined ? 'leave.saved' : 'leave.timed')}
          onClose={() => setPending(undefined)}
        >
          <Button onClick={pending.proceed}>{t('leave.label')}</Button>
        </Question>
      )}
      <StaleDialog run={run} />
      {phase !== 'work' && <Notices presenting={false} />}
      <OpenDialog actions={actions} isNarrow={screen.isNarrow} />
    </div>
  );
}

interface QuestionProps {
  readonly title: string;
  readonly text: string;
  readonly onClose: () => void;
  /** The button that goes on. */
  readonly children: ReactNode;
}

function Question({ children, ...props }: QuestionProps) {
  const { t } = useTexts('graded');
  return (
    <Dialog open {...props}>
      <div className="dialog__buttons">
        <Button onClick={props.onClose}>{t('keepWorking')}</Button>
        {children}
      </div>
    </Dialog>
  );
}

function StaleDialog({ run }: { readonly run: AttemptController }) {
  const { t } = useTexts('graded');
  const reload = (): void => void resumeAttempt(run.key);
  useEffect(() => {
    const check = (): void => run.checkStale();
    // A tab that the browser suspended may have missed the storage events.
    const events = ['storage', 'focus', 'pageshow'];
    for (const event of events) addEventListener(event, check);
    return () => events.forEach((event) => removeEventListener(event, check));
  }, [run]);
  return (
    <Dialog
      open={useStore(run.isStale)}
      onClose={reload}
      title={t('stale.title')}
      text={t(run.hasLostChange ? 'stale.text' : 'stale.outdated')}
    >
      <Button look="primary" onClick={reload}>
        {t('stale.open')}
      </Button>
    </Dialog>
  );
}

const WARNING_SECONDS = 300;
const twoDigits = (value: number): string => String(Math.floor(value)).padStart(2, '0');

/** Counts down, and finishes the attempt when the time is up. */
function TimeLeft({ run }: { readonly run: AttemptController }) {
  const { t } = useTexts('graded');
  const [nowMs, setNowMs] = useState(Date.now);
  const { deadlineAtMs } = run;
  useEffect(() => {
    if (deadlineAtMs === Infinity) return undefined;
    const timer = setInterval(() => (Date.now() >= deadlineAtMs ? run.finish() : setNowMs(Date.now())), 500);
    return () => clearInterval(timer);
  }, [run, deadlineAtMs]);
  if (deadlineAtMs === Infinity) return null;
  const seconds = Math.max(0, Math.ceil((deadlineAtMs - nowMs) / 1_000));
  const hours = seconds >= 3_600 ? `${Math.floor(seconds / 3_600)}:` : '';
  const isLow = seconds <= WARNING_SECONDS;
  return (
    <p className={`graded__time ${isLow ? 'is-low' : ''}`}>
      <Icon name="slow" />
      <span role="timer" aria-label={t('timeLeft')}>
        {`${hours}${twoDigits((seconds / 60) % 60)}:${twoDigits(seconds % 60)}`}
      </span>
      <span className="visually-hidden" role="status">
        {isLow && t('timeLow')}
      </span>
    </p>
  );
}

function Finish({ run }: { readonly run: AttemptController }) {
  const { t } = useTexts('graded');
  const [isAsking, setAsking] = useState(false);
  const { student, flagged } = run.now;
  const untouched = run.tasks.filter((task) => !run.isTouched(task)).length;
  const text = [
    untouched > 0 && t('finish.untouched', { count: untouched }),
    flagged.length > 0 && t('finish.flagged', { count: flagged.length }),
    t(student ? 'finish.handIn' : 'finish.final'),
  ];
  return (
    <>
      <Button onClick={() => (run.record(), setAsking(true))}>{t('finish.label')}</Button>
      {isAsking && (
        <Question title={t('finish.title')} text={text.filter(Boolean).join(' ')} onClose={() => setAsking(false)}>
          <Button look="primary" onClick={() => run.finish()}>
            {t('finish.label')}
          </Button>
        </Question>
      )}
    </>
  );
}
