import type { ObjectRecord } from '../../../protocol/index.ts';
import { SECOND_US } from '../../../protocol/time.ts';
import { isReady, keyOf } from '../../../read-cluster/objects.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import { formatNumber } from '../../i18n/index.ts';
import { describeLoad } from '../../kit/components/load-text.ts';
import { store, viewUs } from '../../state/index.ts';
import { loadOf } from '../../state/queries/traffic.ts';
import { timeoutsAt } from './timeouts.ts';
import type { Now, Translate } from './useNow.ts';

const RECENT_SECONDS = 10;

function timeoutsText({ object }: ObjectRecord, t: Translate): string {
  const { tallies, playback } = store();
  const nowUs = viewUs(playback.getState());
  const recent = tallies.between(nowUs - RECENT_SECONDS * SECOND_US, nowUs);
  const { count, isExact } = timeoutsAt(recent, object['status']?.podIP);
  const values = { count, number: formatNumber(count), seconds: RECENT_SECONDS };
  return count > 0 ? t(isExact ? 'explain.now.timeouts' : 'explain.now.leastTimeouts', values) : '';
}

/** The state of a pod that is under load. Undefined for an idle pod, and for one that keeps up but isn't Ready. */
export function busyPod(record: ObjectRecord, t: Translate): Now | undefined {
  const load = loadOf(store().world, keyOf(record));
  if (!load || (load.waiting === 0 && !isReady(record))) return undefined;
  const key = load.waiting === 0 ? 'busyPod' : isReady(record) ? 'overloadedPod' : 'overloadedUnreadyPod';
  const state = t(`explain.now.${key}`, { node: nodeNameOf(record), load: describeLoad(load) });
  const timeouts = timeoutsText(record, t);
  return { text: `${state} ${timeouts}`.trim(), tone: timeouts ? 'bad' : load.waiting > 0 ? 'wait' : 'ok' };
}
