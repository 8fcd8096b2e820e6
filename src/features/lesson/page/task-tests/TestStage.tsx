import { useEffect, type SyntheticEvent } from 'react';
import { useStore } from 'zustand';
import { Text } from '../../../../app/guide/document/Text.tsx';
import { formatVirtual, useLanguage, useTexts, type Language } from '../../../../app/i18n/index.ts';
import { AppStoreContext, navigate, pageState, store, type Store, viewUs } from '../../../../app/state/index.ts';
import { Icon, IconButton, Slider, usePageClass } from '../../../../app/ui/index.ts';
import { Stage } from '../../../../app/view-frame/Stage.tsx';
import { ViewSelect } from '../../../../app/views/ViewSelect.tsx';
import type { TaskTest } from '../../logic/schema.ts';
import type { TestResult } from '../../logic/task-tests/result.ts';
import { activePlayer } from '../player/active-player.ts';
import { textAt } from '../guide/document.ts';
import { actionText, isScript } from '../guide/interlude.ts';
import type { Watched } from '../player/player-state.ts';
import type { Player } from '../player/player.ts';
import { TestResults } from './TestResults.tsx';
import { useCopy, usePlayback } from './useCopy.ts';
import './test-stage.css';

interface WatchedProps {
  readonly player: Player;
  readonly watched: Watched;
}

/** The picture's buttons would act on the learner's cluster, and not on the copy. */
const ignore = (event: SyntheticEvent): void => event.stopPropagation();

/** Covers the stage with the copy of the cluster in which a test ran. The learner's own cluster stays open behind it. */
export function TestStage() {
  const { player } = useStore(activePlayer);
  return player ? <OfPlayer player={player} /> : null;
}

function OfPlayer({ player }: { readonly player: Player }) {
  const { watched } = useStore(player.state);
  return watched ? <WatchedTest player={player} watched={watched} /> : null;
}

/** Opens the test's own view while it is watched, and gives it the room of the panels. */
function useRoomFor({ view: name }: TaskTest): void {
  useEffect(() => {
    const { drawerOpen, override } = store().settings.getState();
    return drawerOpen ? override('drawerOpen', false) : undefined;
  }, []);
  useEffect(() => {
    const { navigation, view, world } = store();
    return name && !world.isConcealed ? navigation.borrow({ view: name, subject: view.getState().subject }) : undefined;
  }, [name]);
}

function WatchedTest({ player, watched }: WatchedProps) {
  const { t } = useTexts('taskTests');
  const { at, tests } = player.state.getState();
  const { index } = watched;
  const before = watched.isBefore ? tests.before : undefined;
  const result = before?.results[index] ?? watched.result;
  const copy = useCopy(before?.session ?? watched.session, result);
  const text = textAt(player, at, useLanguage());
  const view = useStore(store().view, ({ name }) => name);
  const isLarge = useStore(pageState, ({ presenting }) => presenting);
  usePageClass('shows-test');
  usePlayback(copy, result, watched);
  useRoomFor(player.lesson.steps[at]!.tests[index]!);
  return (
    <section className="test-stage" aria-label={t('stage.label')}>
      <div className="test-stage__bar">
        <p>
          <strong>{t('stage.title', { name: text.plain(text.step.tests[index]!.name) })}</strong>{' '}
          <span>{t(before ? 'stage.unchanged' : 'stage.copy')}</span>
        </p>
        {!store().world.isConcealed && (
          <ViewSelect
            value={view}
            onChange={(name) => navigate({ view: name, subject: store().view.getState().subject })}
          />
        )}
        <IconButton label={t('stage.back')} onClick={() => player.state.setState({ watched: undefined })}>
          <Icon name="close" />
        </IconButton>
      </div>
      <div
        className="test-stage__picture"
        aria-busy={!copy}
        onClickCapture={ignore}
        onKeyDownCapture={(event) => ['Enter', ' '].includes(event.key) && ignore(event)}
      >
        <AppStoreContext value={copy ?? store()}>
          <Stage key={String(!copy)} onlooker={t('stage.picture')} large={isLarge} />
        </AppStoreContext>
      </div>
      <Progress player={player} watched={watched} result={result} copy={copy} />
    </section>
  );
}

/** What the test did last. */
function actionAt({ steps }: TestResult, us: number, language: Language): string {
  const action = steps.findLast((step) => step.action !== undefined && step.fromUs <= us)?.action ?? '';
  return action === '' || isScript(action) ? '' : actionText(action, language);
}

function Progress({
  player,
  watched,
  result,
  copy,
}: WatchedProps & { readonly result: TestResult; readonly copy: Store | undefined }) {
  const { t } = useTexts('taskTests');
  const language = useLanguage();
  const { fromUs, endUs } = result;
  const us = useStore((copy ?? store()).playback, (playback) => (copy ? viewUs(playback) : fromUs));
  const time = formatVirtual(us - fromUs).slice(3, endUs - fromUs < 2_000_000 ? undefined : -4);
  const scrub = (percent: number): void => {
    copy?.scrub(true);
    copy?.seek(fromUs + ((endUs - fromUs) * percent) / 100);
  };
  return (
    <div className="test-stage__foot">
      <div className="test-stage__progress">
        <IconButton label={t('stage.again')} onClick={() => player.state.setState({ watched: { ...watched } })}>
          <Icon name="start" />
        </IconButton>
        <Slider
          label={t('stage.time')}
          min={0}
          max={100}
          value={Math.round((100 * (us - fromUs)) / (endUs - fromUs))}
          valueText={time}
          onChange={scrub}
        />
        <time>{time}</time>
        <p>
          <Text text={copy ? actionAt(result, us, language) : t('stage.preparing')} />
        </p>
      </div>
      <TestResults player={player} watched={watched} playedUs={us >= endUs ? Infinity : us - fromUs} />
    </div>
  );
}
