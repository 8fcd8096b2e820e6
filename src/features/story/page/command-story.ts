import type { MarkRecord } from '../../../protocol/index.ts';
import type { Block } from '../../../app/guide/document/model.ts';
import { lastChange } from '../../../app/guide/status/facts.ts';
import { translate } from '../../../app/i18n/index.ts';
import { watchFrom } from '../../../app/stage/failures/watch-from.ts';
import { isPast, store, type StoryRef } from '../../../app/state/index.ts';

/** The controllers and the scheduler react to a command within this time. */
const REACTION_US = 2_000_000;

export const startsRollout = ({ method, params }: MarkRecord): boolean =>
  method === 'deployment.created-replicaset' && Number(params['revision']) > 1;

/** The rollout that a command started, or else the first pod that was created for it. */
function storyAfter(change: MarkRecord): StoryRef | undefined {
  const { marks, world } = store();
  const endUs = Math.max(change.atUs, world.userWrites.at(-1)?.atUs ?? 0) + REACTION_US;
  const effects = marks.between(change.atUs, endUs).filter(({ about }) => world.object(about));
  const rollout = effects.find(startsRollout);
  if (rollout) return { id: 'rollout', about: rollout.about };
  const bound = effects.find(({ method }) => method.startsWith('kube-scheduler.bound'));
  return bound && { id: 'birth', about: bound.about };
}

/** Offers the steps of the user's last change, of which Auto tempo slows down only the first. */
export function commandStoryOffer(): Block[] {
  const { playback, world, storyPlayer, branches, isInClass } = store();
  const state = playback.getState();
  if (isPast(state) || world.isConcealed || isInClass) return [];
  const change = lastChange(store(), state.nowUs);
  if (!change || change.atUs < branches.ownFromUs || change.method === 'import') return [];
  const write = world.userWrites.findLast(({ atUs }) => atUs >= change.atUs);
  if (change.kind !== 'fault' && !write) return [];
  const run = (): void => {
    const story = storyAfter(change);
    if (story) storyPlayer.begin(story);
    else if (change.kind === 'fault') watchFrom(change.atUs);
    else store().follow(write!.span, true);
  };
  const t = translate('storyMenu');
  return [{ kind: 'menu', label: t('lastChange'), actions: [{ label: t('steps'), run }] }];
}
