import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { panels } from '../../../../app/panels/registry.ts';
import { ViByDefault } from '../../../../app/panels/terminal/vi-by-default.ts';
import { Notices } from '../../../../app/shell/Notices.tsx';
import { useScreen } from '../../../../app/shell/useScreen.ts';
import { store } from '../../../../app/state/index.ts';
import { Button, ErrorBoundary, Icon, IconButton } from '../../../../app/ui/index.ts';
import { requestFocus } from '../../../../app/ui/pending-focus.ts';
import { titleOf } from './blocks.tsx';
import type { AttemptController } from './attempt-controller.ts';
import { TaskSession } from './task-session.ts';
import { TaskStage } from './TaskStage.tsx';
import { TaskText } from './TaskText.tsx';

const Terminal = panels.find(({ id }) => id === 'terminal')!.component;

/** The current task beside its stage and terminal, or on a phone above them. An exam has no stage. */
export function Work({ run }: { readonly run: AttemptController }) {
  const { t } = useTexts('graded');
  const [session] = useState(() => new TaskSession(run));
  const [isFolded, setFolded] = useState(false);
  const { isPhone, isShort } = useScreen();
  const [wantsStage, setWantsStage] = useState(!isPhone && !isShort);
  const showsStage = run.offers.stage && wantsStage;
  const state = useStore(session.state);
  useEffect(() => session.begin(), [session]);
  const { task } = run;
  const { values, isOpen = false, error } = state.task === task ? state : {};
  // The focus would open a phone's keyboard, which covers the task.
  useEffect(() => {
    if (!isOpen || task.step.choices || matchMedia('(pointer: coarse)').matches) return;
    requestFocus();
    store().transcript.setState({ offered: '', focuses: true });
  }, [isOpen, task]);
  return (
    <>
      <section className={`graded__task ${isFolded ? 'is-folded' : ''}`} aria-label={t('task')}>
        <div className="graded__navigation">
          {run.tasks.length > 1 ? <TaskList run={run} /> : <b>{t(run.now.practiced ? 'practice' : 'task')}</b>}
          {run.offers.stage && (
            <Button look="quiet" className="graded__switch" onClick={() => setWantsStage(!wantsStage)}>
              {t(wantsStage ? 'hideStage' : 'showStage')}
            </Button>
          )}
          <IconButton
            label={t(isFolded ? 'unfold' : 'fold')}
            className="graded__fold"
            onClick={() => setFolded(!isFolded)}
          >
            <Icon name={isFolded ? 'chevronDown' : 'chevronUp'} />
          </IconButton>
        </div>
        <div key={task.at} className="graded__text" tabIndex={0}>
          {values && <TaskText {...{ run, session, values, isOpen }} />}
        </div>
        <Notices presenting={false} />
        {run.tasks.length > 1 && <Footer run={run} />}
      </section>
      <main className="graded__cluster">
        {showsStage && <TaskStage isOpen={isOpen} />}
        <section className="graded__terminal" aria-label={t('terminal')}>
          <ViByDefault value>
            <ErrorBoundary part="panel">{isOpen && <Terminal />}</ErrorBoundary>
          </ViByDefault>
          {!isOpen && (
            <div className="graded__waiting">
              <p role="status">{error === undefined ? t('preparing') : `${t('notPrepared')} ${error}`}</p>
              {error === undefined ? (
                <progress aria-label={t('preparing')} />
              ) : (
                <Button onClick={() => void session.open()}>{t('tryAgain')}</Button>
              )}
            </div>
          )}
        </section>
      </main>
    </>
  );
}

/** Below the scrolling text, so that the buttons are in the same place for every task. */
function Footer({ run }: { readonly run: AttemptController }) {
  const { t } = useTexts('graded');
  const index = run.tasks.indexOf(run.task);
  const button = (label: string, task: AttemptController['task'] | undefined) => (
    <Button aria-disabled={!task} onClick={() => task && run.goTo(task)}>
      {label}
    </Button>
  );
  return (
    <div className="graded__footer">
      {button(t('previous'), run.tasks[index - 1])}
      {button(t('next'), run.tasks[index + 1])}
    </div>
  );
}

function TaskList({ run }: { readonly run: AttemptController }) {
  const { t } = useTexts('graded');
  const language = useLanguage();
  const list = useRef<HTMLElement>(null);
  const current = run.task;
  useEffect(
    () => void list.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest', inline: 'center' }),
    [current],
  );
  return (
    <nav ref={list} aria-label={t('taskList')}>
      {run.tasks.map((task, index) => {
        const [isTouched, isFlagged] = [run.isTouched(task), run.now.flagged.includes(task.step.id)];
        const name = `${index + 1}. ${titleOf(run.lesson, task, language)}`;
        return (
          <button
            key={task.at}
            type="button"
            className={isTouched || task === current ? 'number' : 'number number--next'}
            title={name}
            aria-label={name}
            aria-description={[t(isTouched ? 'touched' : 'untouched'), isFlagged ? t('flagged') : []].flat().join(', ')}
            aria-current={task === current ? 'step' : undefined}
            onClick={() => run.goTo(task)}
          >
            {index + 1}
            {isFlagged && <Icon name="flag" size={12} />}
          </button>
        );
      })}
    </nav>
  );
}
