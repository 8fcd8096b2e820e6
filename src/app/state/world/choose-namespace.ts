import { hasLesson } from '../activities/activity.ts';
import { SCRIPTED } from '../navigation/navigation.ts';
import { isPast } from '../time/playback.ts';
import type { Store } from '../store.ts';

/** A lesson or a slide names what it shows, a storm counts every request, and a large cluster's pods are only counts. */
export const canFilter = ({ activity, deck, largeCluster }: Store): boolean =>
  !hasLesson(activity.current) &&
  activity.current.kind !== 'storm' &&
  !deck.state.getState().shown &&
  !largeCluster.exists;

/** Sets the namespace filter, or clears it with ''. The view and the inspector let go of what it hides. */
export function chooseNamespace(store: Store, namespace: string): void {
  const { world, view, selection, navigate } = store;
  world.filter.set(canFilter(store) ? namespace : '');
  if (!world.filter.shows(view.getState().subject ?? '')) navigate({ subject: undefined }, SCRIPTED);
  const { selected, select } = selection.getState();
  if (selected?.kind === 'object' && !world.filter.shows(selected.key)) select(null);
}

/** Resets the filter when its namespace is deleted, or another cluster, a lesson or a slide opens. Returns a function that stops this. */
export function watchNamespaceFilter(store: Store): () => void {
  const { playback, activity, deck, world } = store;
  const check = (): void => void (canFilter(store) || world.filter.set(''));
  const namespaces = world.byResource.cell('namespaces');
  // A replay starts without any namespaces, and the past may lie before this one.
  const checkNamespace = (): void => {
    const keys = namespaces.getState();
    const { namespace, home } = world.filter;
    const isGone = namespace !== '' && keys.length > 0 && !keys.includes(`namespaces/${namespace}`);
    if (isGone && !isPast(playback.getState())) world.filter.set(home);
  };
  const stops = [
    playback.subscribe(({ seed }, before) => seed !== before.seed && world.filter.set(world.filter.home)),
    namespaces.subscribe(checkNamespace),
    activity.state.subscribe(check),
    deck.state.subscribe(check),
  ];
  return () => stops.forEach((stop) => stop());
}
