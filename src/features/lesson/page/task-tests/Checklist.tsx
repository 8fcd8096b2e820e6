import { Circle, CircleCheck, CircleX, LoaderCircle, Play } from 'lucide-react';
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { type Block, type RichText } from '../../../../app/guide/document/model.ts';
import { GlossaryContext, Text } from '../../../../app/guide/document/Text.tsx';
import { translate, useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import type { Judgment } from '../../logic/playthrough.ts';
import { textAt } from '../guide/document.ts';
import type { PlayerState } from '../player/player-state.ts';
import type { Player } from '../player/player.ts';
import { FailedTest } from './FailedTest.tsx';
import type { TestClock } from './test-clock.ts';
import './task-tests.css';

const icons = { open: Circle, checking: LoaderCircle, met: CircleCheck, failed: CircleX };
type RowState = keyof typeof icons;

interface RowProps {
  readonly state: RowState;
  readonly text: RichText;
}

function Row({ state, text, children }: RowProps & { readonly children?: ReactNode }) {
  const { t } = useTexts('taskTests');
  const StateIcon = icons[state];
  return (
    <li data-state={state}>
      <StateIcon role="img" aria-label={t(`states.${state}`)} />
      {children ?? (
        <span>
          <Text text={text} />
        </span>
      )}
    </li>
  );
}

/** While its test first plays, a row fills up, and then gets its verdict. */
function PlayedRow({ clock, state, ...props }: RowProps & { readonly clock: TestClock; readonly children: ReactNode }) {
  const percent = useStore(clock.state, ({ share, hasEnded }) => (hasEnded ? undefined : Math.floor(100 * share)));
  return (
    <Row {...props} state={percent === undefined ? state : 'checking'}>
      {props.children}
      {percent !== undefined && <i className="checklist__played" style={{ width: `${percent}%` }} />}
    </Row>
  );
}

/** An unmet `keep` is a failure, but an unmet `check` is only still to do. */
function conditionState(state: Judgment['conditions'][number] | undefined, isKept: boolean): RowState {
  if (state === 'unmet') return isKept ? 'failed' : 'open';
  return state === 'settling' ? 'checking' : (state ?? 'open');
}

/** No test has a verdict before one has played. */
const isUndecided = ({ tests, watched }: PlayerState): boolean =>
  tests.running !== undefined || !!watched?.holdsVerdict;

function testState(state: PlayerState, index: number): RowState {
  const { results, running, isOutdated } = state.tests;
  if (isUndecided(state)) return running === index && !state.watched ? 'checking' : 'open';
  if (results[index]?.failure) return 'failed';
  return results[index] && !isOutdated ? 'met' : 'open';
}

/** The goal of the task that is shown: its labeled conditions and its tests, each with its state. */
function Checklist({ player, isDone }: { readonly player: Player; readonly isDone: boolean }) {
  const { t } = useTexts('taskTests');
  const state = useStore(player.state);
  const { at, conditions, tests, watched, waiting } = state;
  const text = textAt(player, at, useLanguage());
  const { labels } = text.step;
  const checks = player.step!.check.length;
  const shown = (actual: RowState): RowState => (isDone ? 'met' : actual);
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
          {text.step.tests.map(({ name }, index) => {
            const row = { text: text.inline(name), state: shown(testState(state, index)) };
            const isWatched = watched?.index === index;
            const button = canWatch && tests.results[index] && (
              <button type="button" title={t('watch')} aria-pressed={isWatched} onClick={() => player.watch(index)}>
                <span>
                  <Text text={row.text} />
                </span>
                <Play aria-hidden />
              </button>
            );
            return isWatched && button ? (
              <PlayedRow key={index} {...row} clock={watched.clock}>
                {button}
              </PlayedRow>
            ) : (
              <Row key={index} {...row}>
                {button || undefined}
              </Row>
            );
          })}
        </ul>
        <p className="visually-hidden" role="status">
          {tests.running !== undefined && t('running', { current: tests.running + 1, total })}
        </p>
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
  if (!failure || isUndecided(player.state.getState())) return undefined;
  const content = (
    <div>
      {isOutdated && <p className="checklist__outdated">{translate('taskTests')('outdated')}</p>}
      <FailedTest player={player} index={index} failure={failure} />
    </div>
  );
  return { kind: 'figure', content };
}
