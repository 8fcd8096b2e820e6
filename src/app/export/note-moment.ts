import { selectStep } from '../kit/steps/select-step.ts';
import { store } from '../state/index.ts';
import { waitForPaint } from './settle.ts';

/**
 * Call this before an export or another detour moves through time. The returned function goes back to the time, the slide, the story's
 * scene and the step of "What happened" that are shown now. A clock or a playback that runs now runs again.
 */
export function noteMoment(): () => Promise<void> {
  const { deck, highlight, playback, replay, storyPlayer } = store();
  const { playheadUs, clock } = playback.getState();
  const { moment } = highlight.getState();
  const { scene } = storyPlayer.state.getState();
  const [slide, wasReplaying] = [deck.state.getState(), replay.playing.getState()];
  replay.pause();
  return async () => {
    if (moment) return selectAgain(moment.action.id, moment.id);
    store().seek(playheadUs ?? Infinity);
    if (playheadUs === null && !clock.paused && !store().session.isServed) store().clock({ type: 'play' });
    if (slide.shown && !slide.change) deck.state.setState(slide);
    storyPlayer.state.setState({ scene });
    if (wasReplaying) replay.play();
    if (slide.change) await deck.show(slide.at);
  };
}

/** The guide holds what it says about the present while a step is shown, so it has to render the present first. */
async function selectAgain(action: number, id: string): Promise<void> {
  store().toPresent({ resumes: false });
  await waitForPaint();
  selectStep(store(), action, id);
}
