import { store, type PlaybackState } from '../../../app/state/index.ts';
import type { ReadyStory } from './ready.ts';

/** Starts a story's own cluster and opens the story. */
export function startReadyStory(story: ReadyStory): void {
  store().start(story.session, 'story');
  openWhenLoaded(story);
}

/** Opens a story once its cluster, which is already starting, has loaded. */
export function openWhenLoaded(story: ReadyStory): void {
  void subjectWhenLoaded(story).then((about) => store().storyPlayer.begin({ id: story.id, about }));
}

/** Resolves to the key of the story's object once its cluster has loaded. */
function subjectWhenLoaded({ subject, session }: ReadyStory): Promise<string> {
  const { playback, world } = store();
  const find = ({ seed, nowUs, progress }: PlaybackState): string | undefined =>
    seed !== session.seed || nowUs < session.playheadUs || progress
      ? undefined
      : world.byResource.keys(subject.slice(0, subject.indexOf('/'))).find((key) => key.startsWith(subject));
  return new Promise((resolve) => {
    const stop = playback.subscribe((state) => {
      const about = find(state);
      if (about === undefined) return;
      stop();
      resolve(about);
    });
  });
}
