import { store, type PlaybackState } from '../../../app/state/index.ts';
import type { ReadyStory } from './ready.ts';
import { enterActivity, enterOpenCluster } from '../../../app/state/activities/activity-switch.ts';
import { noteVisit } from '../../../app/state/navigation/cluster-visit.ts';

declare module '../../../app/state/activities/activity.ts' {
  interface ActivityKinds {
    /** The open cluster was prepared for a story. A story about any other cluster doesn't change the activity. */
    story: { readonly id: string };
  }
}

/** Starts a story's own cluster and opens the story. */
export function startReadyStory(story: ReadyStory): void {
  const { id, session } = story;
  noteVisit(store(), session);
  void enterActivity(store(), { kind: 'story', id }, session);
  void subjectWhenLoaded(story).then((about) => (store().storyPlayer.begin({ id, about }), postponeWayBack()));
}

/** Moves the notice that leads to the user's cluster to the story's end, where it's needed and hides nothing. */
function postponeWayBack(): void {
  const { notices, storyPlayer, session } = store();
  const kept = notices.getState().notices.find(({ key }) => key === 'session-kept');
  if (!kept) return;
  notices.getState().dismiss(kept.id);
  const { present } = session.saved;
  const stop = storyPlayer.state.subscribe(({ story }) => {
    if (story) return;
    stop();
    if (session.saved.present === present) store().tell(kept);
  });
}

/** Opens a story once its cluster, which a link is already starting, has loaded. */
export function openWhenLoaded(story: ReadyStory): void {
  const { id } = story;
  void subjectWhenLoaded(story).then((about) => {
    enterOpenCluster(store(), { kind: 'story', id });
    store().storyPlayer.begin({ id, about });
  });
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
