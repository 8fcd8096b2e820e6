import { givenBefore } from '../../../protocol/index.ts';
import { translate } from '../../../app/i18n/index.ts';
import type { MenuAction } from '../../../app/registry/feature/feature.ts';
import { store, type StoryRef } from '../../../app/state/index.ts';

/** Calls back with the story of how the user's newest running pod was created, if there is such a pod. */
function withNewestPod(callback: (story: StoryRef) => void): void {
  const { world } = store();
  const created = (key: string): string => world.object(key)?.object.metadata.creationTimestamp ?? '';
  const about = world.ownPods
    .keys('')
    .filter(world.filter.shows)
    .reduce((newest, key) => (created(key) > created(newest) ? key : newest), '');
  if (about !== '') callback({ id: 'birth', about });
}

/** Offers that story if the user has a pod, or is about to have the demo's. */
export function podStoryAction(): MenuAction | false {
  const { world, storyPlayer, session } = store();
  if (givenBefore(session.file) === 0 && world.ownPods.count('') === 0) return false;
  return {
    id: 'story',
    label: translate('storyMenu')('pod'),
    run: () => void (store().concealment.refuses('view') || withNewestPod((story) => storyPlayer.begin(story))),
    prefetch: () => withNewestPod((story) => storyPlayer.prefetch(story)),
  };
}
