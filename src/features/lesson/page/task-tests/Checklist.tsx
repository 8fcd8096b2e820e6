import { Circle, CircleCheck, CircleX, LoaderCircle, Play } from 'lucide-react';
import { createStore, useStore } from 'zustand';
import { type Block, type RichText } from '../../../../app/guide/document/model.ts';
import { GlossaryContext, Text } from '../../../../app/guide/document/Text.tsx';
import { translate, useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import type { Judgment } from '../../logic/playthrough.ts';
import { textAt } from '../guide/document.ts';
import type { PlayerState } from '../player/player-state.ts';
import type { Player } from '../player/player.ts';
import { TestFailureView } from './FailedTest.tsx';
import type { TestClock } from './test-clock.ts';
import './task-tests.css';

const icons = { open: Circle, checking: LoaderCircle, met: CircleCheck, failed: CircleX };
type RowState = keyof typeof icons;

interface RowProps {
  readonly state: RowState;
  readonly text: RichText;
  readonly onWatch?: (() => void) | undefined;
  /** Of the test on the stage. Until that has ended, the row fills up instead of showing its state. */
  readonly clock?: TestClock | undefined;
}

const ended = createStore(() => ({ share: 1, hasEnded: true }));

function Row({ state: final, text, onWatch, clock }: RowProps) {
  const { t } = useTexts('taskTests');
  const percent = useStore(clock?.state ?? ended, (now) => (now.hasEnded ? undefined : Math.floor(100 * now.share)));
  const state = percent === undefined ? final : 'checking';
  const StateIcon = icons[state];
  const label = (
    <span>
      <Text text={text} />
    </span>
  );
  return (
    <li data-state={state}>
      <StateIcon role="img" aria-label={t(`states.${state}`)} />
      {onWatch ? (
        <button type="button" title={t('watch')} aria-pressed={clock !== undefined} onClick={onWatch}>
          {label}
          <Play aria-hidden />
        </button>
      ) : (
        label
      )}
      {percent !== undefined && <i className="checklist__played" style={{ width: `${percent}%` }} />}
    </li>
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
          {text.step.tests.map(({ name }, index) => (
            <Row
              key={index}
              text={text.inline(name)}
              state={shown(testState(state, index))}
              onWatch={canWatch && tests.results[index] ? () => player.watch(index) : undefined}
              clock={watched?.index === index ? watched.clock : undefined}
            />
          ))}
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

/** Why the test on the stage failed, or else the first one that did. */
export function failureBlock({ lesson, state }: Player): Block | undefined {
  const { at, tests, watched } = state.getState();
  const { results, isOutdated } = tests;
  const index = watched && results[watched.index]?.failure ? watched.index : results.findIndex((one) => one.failure);
  const failure = results[index]?.failure;
  if (!failure || isUndecided(state.getState())) return undefined;
  const content = (
    <div>
      {isOutdated && <p className="checklist__outdated">{translate('taskTests')('outdated')}</p>}
      <TestFailureView lesson={lesson} at={at} index={index} failure={failure} />
    </div>
  );
  return { kind: 'figure', content };
}
