import { translate } from '../../../../app/i18n/index.ts';
import { navigate, pageState, SCRIPTED, setPage, store, toView, viewUs } from '../../../../app/state/index.ts';
import { isCutOff, subjectElement } from '../../../../app/export/figure.ts';
import { noteMoment } from '../../../../app/export/note-moment.ts';
import { keyOfStage } from '../../../../app/export/picture.ts';
import { settleStage } from '../../../../app/export/settle.ts';
import { svgOf } from '../../../../app/export/svg/svg-of.ts';
import { withTypefaces } from '../../../../app/export/svg/typefaces.ts';
import { playerOf } from '../deck-player.ts';

/** The stage's heights in CSS pixels, tried in turn until the view fits. The width is in the style sheet. */
const HEIGHTS = [480, 560, 720, 900];
/** How often to wait for a slide's moment or story before giving up. Each wait takes at least 350 ms. */
const MAX_WAITS = 100;

export interface Picture {
  /** A data URL. */
  readonly url: string;
  /** What each number in the picture stands for. */
  readonly steps: readonly string[];
}

/**
 * Shows the slides at these indexes, and reports a figure of each. Then returns to what was shown before.
 * Throws if it is aborted or if a slide doesn't open.
 */
export async function takePictures(
  indexes: readonly number[],
  signal: AbortSignal,
  onPicture: (index: number, picture: Picture) => void,
): Promise<void> {
  const restore = saveView();
  const root = document.documentElement;
  navigate({ mode: 'stage' }, SCRIPTED);
  root.classList.add('takes-pictures');
  try {
    for (const index of indexes) {
      for (const height of HEIGHTS) {
        root.style.setProperty('--picture-height', `${height}px`);
        await (height === HEIGHTS[0] ? showStill(index, signal) : settleStage(signal));
        if (!isCutOff()) break;
      }
      const svg = await withTypefaces(svgOf(subjectElement(), { margin: 2 }));
      onPicture(index, { url: `data:image/svg+xml,${encodeURIComponent(svg)}`, steps: keyOfStage() });
    }
  } finally {
    root.classList.remove('takes-pictures');
    root.style.removeProperty('--picture-height');
    await restore();
  }
}

/** Shows a slide at its own moment, even if it plays from there. */
async function showStill(index: number, signal: AbortSignal): Promise<void> {
  const { deck, playback, replay, storyPlayer } = store();
  const { atUs, story, message, tempo } = deck.slides[index]!;
  await playerOf(store()).jumpTo(index);
  if (tempo !== undefined) {
    replay.pause();
    store().clock({ type: 'pause' });
  }
  const isThere = (): boolean => {
    const [state, told] = [playback.getState(), storyPlayer.state.getState()];
    if (deck.state.getState().at !== index || state.progress !== null || (told.story && !told.scene)) return false;
    // A message first travels to its receiver.
    return viewUs(state) >= (told.scene ? Math.min(told.scene.untilUs, state.nowUs - 1) : atUs);
  };
  // A slide's scene begins only once the slide has been rendered.
  if (story !== undefined || message !== undefined) await settleStage(signal);
  for (let waits = 0; !isThere(); waits++) {
    if (waits === MAX_WAITS) throw new Error(translate('handout')('notShown', { at: index + 1 }));
    await settleStage(signal);
  }
  await settleStage(signal);
}

/** Returns a function that goes back to the slide that is shown now, or else to the moment, view, selection and panel. */
function saveView(): () => Promise<void> {
  const { deck, selection, settings, storyPlayer } = store();
  const { mode, paneOrder } = pageState.getState();
  const stageView = store().view.getState();
  const { at, shown } = deck.state.getState();
  const returnToMoment = noteMoment();
  const { selected, view } = selection.getState();
  const { drawerOpen, drawerPanel } = settings.getState();
  return async () => {
    if (shown) await playerOf(store()).jumpTo(at);
    else {
      storyPlayer.over();
      deck.leave();
      deck.state.setState({ at });
      navigate(toView(stageView), SCRIPTED);
      selection.getState().select(selected, view);
      settings.getState().change({ drawerOpen, drawerPanel });
    }
    navigate({ mode }, SCRIPTED);
    setPage({ paneOrder });
    if (!shown) await returnToMoment();
  };
}
