import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { useStageSize } from '../../../../app/kit/look/useStageSize.ts';
import { navigate, pageState, store } from '../../../../app/state/index.ts';
import { Button, Icon, usePageClass } from '../../../../app/ui/index.ts';
import { ViewSelect } from '../../../../app/views/ViewSelect.tsx';
import type { TaskTest } from '../../logic/schema.ts';
import { activePlayer } from '../player/active-player.ts';
import { textAt } from '../guide/document.ts';
import type { Side, Watched } from '../player/player-state.ts';
import type { Player } from '../player/player.ts';
import { arrangementOf } from './arrangement.ts';
import { RunPicture } from './RunPicture.tsx';
import { TestControls } from './TestControls.tsx';
import { RunResult, RunSwitch } from './TestResults.tsx';
import './test-stage.css';

/** Covers the stage with the copies of the cluster in which a test ran. The learner's own cluster stays open behind it. */
export function TestStage() {
  const { player } = useStore(activePlayer);
  return player ? <OfPlayer player={player} /> : null;
}

function OfPlayer({ player }: { readonly player: Player }) {
  const { watched } = useStore(player.state);
  return watched ? <WatchedTest player={player} watched={watched} /> : null;
}

/** Opens the test's own view, and gives it the room of the panels, unless the learner is still at work in one. */
function useRoomFor({ view: name }: TaskTest, hasFailed: boolean): void {
  const [isAtWork] = useState(() => hasFailed && !!document.activeElement?.closest('.drawer'));
  useLayoutEffect(() => {
    const { drawerOpen, override } = store().settings.getState();
    return drawerOpen && !isAtWork ? override('drawerOpen', false) : undefined;
  }, [isAtWork]);
  useEffect(() => {
    const { navigation, view, world } = store();
    return name && !world.isConcealed ? navigation.borrow({ view: name, subject: view.getState().subject }) : undefined;
  }, [name]);
}

function WatchedTest({ player, watched }: { readonly player: Player; readonly watched: Watched }) {
  const { t } = useTexts('taskTests');
  const { at } = player.state.getState();
  const { index, runs } = watched;
  const text = textAt(player, at, useLanguage());
  const view = useStore(store().view, ({ name }) => name);
  const isLarge = useStore(pageState, ({ presenting }) => presenting);
  const section = useRef<HTMLElement>(null);
  const size = useStageSize(section);
  const [chosen, choose] = useState<Side>('yours');
  usePageClass('shows-test');
  useRoomFor(player.lesson.steps[at]!.tests[index]!, runs.at(-1)!.result.failure !== undefined);
  const arrangement = runs.length > 1 && size ? arrangementOf(view, size, isLarge) : 'single';
  const shown = runs.filter(({ side }) => arrangement !== 'switch' || side === chosen);
  return (
    <section ref={section} className="test-stage" aria-label={t('stage.label')}>
      <div className="test-stage__bar">
        <p>
          <span>{t('stage.copy')}</span> <strong>{text.plain(text.step.tests[index]!.name)}</strong>
        </p>
        {!store().world.isConcealed && (
          <ViewSelect
            value={view}
            onChange={(name) => navigate({ view: name, subject: store().view.getState().subject })}
          />
        )}
        <Button look="quiet" aria-label={t('stage.back')} onClick={() => player.state.setState({ watched: undefined })}>
          <span>{t('stage.back')}</span>
          <Icon name="close" />
        </Button>
      </div>
      <div className="test-stage__runs" data-arrangement={arrangement}>
        {arrangement === 'switch' && <RunSwitch player={player} watched={watched} chosen={chosen} onChoose={choose} />}
        {size &&
          shown.map((run) => (
            <div key={run.side} className="test-run" role="group" aria-label={t(`result.${run.side}`)}>
              {arrangement !== 'switch' && <RunResult player={player} watched={watched} run={run} />}
              <RunPicture key={`${index} ${run.result.fromUs}`} run={run} watched={watched} isLarge={isLarge} />
            </div>
          ))}
      </div>
      <TestControls watched={watched} run={shown.at(-1)!} />
    </section>
  );
}
