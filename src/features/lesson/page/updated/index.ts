// Continues a lesson that has changed since the learner left it.
import { translate } from '../../../../app/i18n/index.ts';
import { contributions } from '../../../../app/feature-api/index.ts';
import type { Store } from '../../../../app/state/index.ts';
import type { LoadedLesson } from '../course/load.ts';
import { placeOf } from '../progress/place.ts';
import type { Unfinished } from '../progress/stored-unfinished.ts';
import { keepEarlierCluster } from './earlier-cluster.ts';
import { movedPlace } from './moved-place.ts';

/**
 * Keeps the earlier cluster in Sessions, and prepares a new one at the same step, or at the last one before it that can
 * be reached. It doesn't change the stored place, so it can be repeated. Tells the user about a failure.
 */
export async function updatePlace(
  store: Store,
  lesson: LoadedLesson,
  place: Unfinished,
  signal: AbortSignal,
): Promise<Unfinished | 'start' | 'canceled'> {
  const { present } = store.session.saved;
  const { index, answers } = movedPlace(lesson, place);
  try {
    await keepEarlierCluster(store, lesson, place);
    const play = index > 0 && !signal.aborted ? await contributions('playToStep')[0]?.load() : undefined;
    const played = await play?.(store, lesson, index, signal);
    if (store.session.saved.present !== present || store.session.next) return 'canceled';
    return played ? { ...placeOf(lesson, played.visits, answers), cluster: { ...played.cluster } } : 'start';
  } catch {
    const params = { message: translate('lesson')('updated.failed') };
    if (!signal.aborted) store.tell({ tone: 'error', key: 'refused', params });
    return 'canceled';
  }
}
