import { Circle, CircleCheck, CircleX, LoaderCircle } from 'lucide-react';
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { type Block, type RichText } from '../../../../app/guide/document/model.ts';
import { GlossaryContext, Text } from '../../../../app/guide/document/Text.tsx';
import { translate, useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import type { Judgment } from '../../logic/playthrough.ts';
import { textAt } from '../guide/document.ts';
import type { TestsState } from '../player/player-state.ts';
import type { Player } from '../player/player.ts';
import { FailedTest } from './FailedTest.tsx';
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
        <Text text={text} />
      </span>
      {children}
    </li>
  );
}

/** An unmet `keep` is a failure, but an unmet `check` is only still to do. */
function conditionState(state: Judgment['conditions'][number] | undefined, isKept: boolean): RowState {
  if (state === 'unmet') return isKept ? 'failed' : 'open';
  return state === 'settling' ? 'checking' : (state ?? 'open');
}

function testState({ results, running, isOutdated }: TestsState, index: number): RowState {
  if (running === index) return 'checking';
  if (results[index]?.failure) return 'failed';
  return results[index] && !isOutdated ? 'met' : 'open';
}

/** The goal of the task that is shown: its labeled conditions and its tests, each with its state. */
function Checklist({ player, isDone }: { readonly player: Player; readonly isDone: boolean }) {
  const { t } = useTexts('taskTests');
  const { at, conditions, tests, watched, waiting } = useStore(player.state);
  const text = textAt(player, at, useLanguage());
  const { labels } = text.step;
  const checks = player.step!.check.length;
  const shown = (state: RowState): RowState => (isDone ? 'met' : state);
  const canWatch = !player.isBehind && waiting === 'no';
  const total = text.step.tests.length;
  if (total === 0 && !labels.some(Boolean)) return null;
  return (
    <div className="checklist" data-control={player.step!.speed && !player.step!.countdown ? '' : undefined}>
      <GlossaryContext value={false}>
        <ul aria-label={t('goal')}>
          {labels.map(
            (label, index) =>
              label && (
                <Row
                  key={index}
                  text={text.inline(label)}
                  state={shown(conditionState(conditions[index], index >= checks))}
                />
              ),
          )}
          {text.step.tests.map(({ name }, index) => (
            <Row key={index} text={text.inline(name)} state={shown(testState(tests, index))}>
              {canWatch && tests.results[index] ? (
                <button type="button" className="link" onClick={() => player.watch(index)}>
                  {t(watched?.index === index ? 'again' : 'watch')}
                </button>
              ) : (
                <small>{t('test')}</small>
              )}
            </Row>
          ))}
        </ul>
        <p className="visually-hidden" role="status">
          {tests.running !== undefined && t('running', { current: tests.running + 1, total })}
        </p>
        {isDone && canWatch && tests.isComparing && <p className="checklist__comparing">{t('comparing')}</p>}
        {tests.hasCrashed && <p role="alert">{t('crashed')}</p>}
      </GlossaryContext>
    </div>
  );
}

export const checklistBlock = (player: Player, isDone: boolean): Block => ({
  kind: 'figure',
  content: <Checklist player={player} isDone={isDone} />,
});

/** The first failed test. */
export function failureBlock(player: Player): Block | undefined {
  const { results, isOutdated } = player.state.getState().tests;
  const index = results.findIndex(({ failure }) => failure);
  const failure = results[index]?.failure;
  if (!failure) return undefined;
  const content = (
    <div>
      {isOutdated && <p className="checklist__outdated">{translate('taskTests')('outdated')}</p>}
      <FailedTest player={player} index={index} failure={failure} />
    </div>
  );
  return { kind: 'figure', content };
}
