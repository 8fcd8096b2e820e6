import { createContext, useMemo } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { memoized } from '../../protocol/collections.ts';
import { resourceOfKind } from '../../protocol/teaching/stage-names.ts';
import { lastAction } from '../state/queries/actions.ts';
import { useAppStore, type World } from '../state/index.ts';
import { useHasCloud, useIsCloudSubject } from './cloud/useCloud.ts';
import { useHasOutage } from '../kit/failures/useOutage.ts';
import { isCloudClient } from './layout/cloud.ts';
import { isAboutResources } from './layers/layers.ts';
import type { Fold } from './layout/layout.ts';
import { usePlayedCards } from './played-cards.ts';
import { useIsAboutPods } from './close-up.ts';

/** The resources that are listed in etcd's card. */
const LISTED =
  /^(deployments|replicasets|statefulsets|daemonsets|jobs|cronjobs|horizontalpodautoscalers|poddisruptionbudgets)$/;
const COMPONENT =
  /^(control-plane|steps|kubectl|watch|leader|etcd|kube-(apiserver|scheduler|controller-manager)|cloud-controller-manager|cluster-autoscaler|metrics-server|load-balancer)$/;

/** With this many, etcd's card can't list them with their slots, and their pods need the room. */
const MANY_WORKLOADS = 10;

/** A panel that leaves less height than this ends the user's choice, which would push the nodes out of sight. */
const LOW_STAGE = 240;

/** Whether a name in a step's `show`, an object key or an actor ID is of something that the control plane draws. */
function isInControlPlane(name: string, listsObjects: boolean): boolean {
  const [first = '', second = '', third] = name.split('/');
  const resource = resourceOfKind(first) ?? (third === undefined ? undefined : first);
  if (resource !== undefined && resource !== 'nodes') return listsObjects && LISTED.test(resource);
  return COMPONENT.test(first) || COMPONENT.test(second.replace(/(-\d+|\*)$/, ''));
}

/** What the user chose, and the `situation` in which that holds. */
interface Choice {
  readonly situation?: string;
  readonly fold?: Fold;
}

/** By world, so that a choice outlasts a visit to another view. */
const choiceOf = memoized((_: World) => createStore<Choice>()(() => ({})));

/** Opens or folds the control plane until the guide's step or the subject changes. */
export const FoldContext = createContext<(fold: Fold) => void>(() => undefined);

/**
 * The control plane is open while it is the subject, and otherwise if it fits. In a step about something else, and after
 * the user's first action, it folds if the nodes need its room, as they do with many `workloads`. A `drawn`
 * subject takes the components' place, unless one of them is needed.
 */
export function useFold(workloads: number, height: number, drawn?: string): readonly [Fold, (fold: Fold) => void] {
  const { world, highlight, selection, storyPlayer, playback, topology, lesson } = useAppStore();
  const shown = useStore(highlight, (state) => state.shown);
  const [hasCloud, isAboutCloud] = [useHasCloud(), useIsCloudSubject()];
  // The cloud's clients keep their cards when the control plane folds.
  const needsCards = (name: string): boolean =>
    isInControlPlane(name, !drawn) && !(hasCloud && !drawn && isCloudClient(name));
  const isSelected = useStore(selection, ({ selected }) => needsCards(selected?.key ?? ''));
  const isTold = useStore(storyPlayer.state, ({ story, scene }) => story !== null || scene !== null);
  const isBeingBuilt = useStore(topology, (cluster) => cluster?.bare === true);
  const isBroken = useHasOutage();
  const isFresh = useStore(playback, ({ done }) => done === 0);
  const step = useStore(lesson, (state) => state.step);
  const seed = useStore(playback, (state) => state.seed);
  const isPlayed = usePlayedCards() !== undefined;
  const isInStep = useStore(highlight, (state) => state.step?.some(needsCards) === true);
  const isAboutPods = useIsAboutPods();
  const isNamed = isInStep || (!isAboutPods && shown.some(needsCards));
  const isLastAction = useStore(playback, () => /^(stop|start)$/.test(lastAction(world)?.kind ?? ''));
  const isReplicated = useStore(topology, (cluster) => (cluster?.controlPlane.replicas ?? 1) > 1);
  const isSubject =
    (isLastAction && isReplicated) || isPlayed || isSelected || isTold || isBeingBuilt || isBroken || isNamed;
  const situation = `${seed} ${step} ${height < LOW_STAGE} ${isSubject} ${drawn} ${shown.join()}`;
  const chosen = useStore(choiceOf(world), (choice) => (choice.situation === situation ? choice.fold : undefined));
  const isInTheWay =
    drawn !== undefined || isAboutCloud || isAboutPods || isAboutResources(shown) || workloads >= MANY_WORKLOADS;
  const fold =
    chosen ??
    (isSubject ? 'open' : isInTheWay ? 'folded' : shown.length > 0 ? 'aside' : isFresh ? 'if-needed' : 'auto');
  return useMemo(() => [fold, (next) => choiceOf(world).setState({ situation, fold: next })], [fold, world, situation]);
}
