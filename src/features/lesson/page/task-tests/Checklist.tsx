import { Circle, CircleCheck, CircleX, LoaderCircle } from 'lucide-react';
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { compact, type Block, type RichText } from '../../../../app/guide/document/model.ts';
import { GlossaryContext, Text } from '../../../../app/guide/document/Text.tsx';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { store } from '../../../../app/state/index.ts';
import type { Judgment } from '../../logic/playthrough.ts';
import { textAt } from '../document.ts';
import type { TestsState } from '../player-state.ts';
import type { Player } from '../player.ts';
import { FailedTest } from './FailedTest.tsx';
import { watchTest } from './watch.ts';
import './task-tests.css';

const icons = { open: Circle, checking: LoaderCircle, met: CircleCheck, failed: CircleX };
type RowState = keyof typeof icons;

function Row({
  state,
  text,
  children,
}: {
  readonly state: RowState;
  readonly text: RichText;
  readonly children?: ReactNode;
}) {
  const { t } = useTexts('taskTests');
  const StateIcon = icons[state];
  return (
    <li data-state={state}>
      <StateIcon role="img" aria-label={t(`states.${state}`)} />
      <span>
        <Text text={text} /> {children}
      </span>
    </li>
  );
}

/** The worst state of some conditions. An unmet `keep` is a failure, but an unmet `check` is only still to do. */
function conditionState(states: readonly (Judgment['conditions'][number] | undefined)[], isKept: boolean): RowState {
  if (states.includes('unmet')) return isKept ? 'failed' : 'open';
  return states.includes(undefined) ? 'open' : states.includes('settling') ? 'checking' : 'met';
}

function testState({ results, running, isOutdated }: TestsState, index: number): RowState {
  if (running === index) return 'checking';
  if (results[index]?.failure) return 'failed';
  return results[index] && !isOutdated ? 'met' : 'open';
}

/** The goal of the task that is shown: its labeled conditions and its tests, each with its state. */
function Checklist({ player, isDone }: { readonly player: Player; readonly isDone: boolean }) {
  const { t } = useTexts('taskTests');
  const { at, conditions, tests } = useStore(player.state);
  const text = textAt(player, at, useLanguage());
  const { labels } = text.step;
  const checks = player.step!.check.length;
  const unlabeled = labels.slice(0, checks).flatMap((label, index) => (label ? [] : [conditions[index]]));
  const hasFailure = !isDone && tests.results.some(({ failure }) => failure);
  const shown = (state: RowState): RowState => (isDone ? 'met' : state);
  const total = text.step.tests.length;
  return (
    <div className="checklist">
      <GlossaryContext value={false}>
        <ul aria-label={t('goal')}>
          {labels.map(
            (label, index) =>
              label && (
                <Row
                  key={index}
                  text={text.inline(label)}
                  state={shown(conditionState([conditions[index]], index >= checks))}
                />
              ),
          )}
          {unlabeled.length > 0 && (
            <Row
              text={t(unlabeled.length < checks ? 'otherConditions' : 'conditions')}
              state={shown(conditionState(unlabeled, false))}
            />
          )}
          {text.step.tests.map(({ name }, index) => (
            <Row key={index} text={text.inline(name)} state={shown(testState(tests, index))}>
              {!isDone && tests.results[index]?.failure ? (
                <button type="button" className="link" onClick={() => void watchTest(store(), player, index)}>
                  {t('watch')}
                </button>
              ) : (
                <small>{t('test')}</small>
              )}
            </Row>
          ))}
        </ul>
        <p className="checklist__status" role="status">
          {tests.running !== undefined && t('running', { current: tests.running + 1, total })}
          {tests.hasCrashed && t('crashed')}
          {tests.isOutdated && hasFailure && t('outdated')}
        </p>
      </GlossaryContext>
    </div>
  );
}

/** The first failure is a block of its own, so that the guide makes room for it. */
export function checklistBlocks(player: Player, isDone: boolean): Block[] {
  const { results } = player.state.getState().tests;
  const index = isDone ? -1 : results.findIndex(({ failure }) => failure);
  const failure = results[index]?.failure;
  return compact<Block>(
    { kind: 'figure', content: <Checklist player={player} isDone={isDone} /> },
    failure && { kind: 'figure', content: <FailedTest player={player} index={index} failure={failure} /> },
  );
}
