import { expect, test } from 'vitest';
import { openStore } from '../../../../tests/harness/component.ts';
import type { TripRecord } from '../../../protocol/index.ts';
import { loadTexts, translate } from '../../i18n/index.ts';
import { travelersOf, travelUs } from '../../kit/steps/travelers.ts';
import { faceOf } from './face.ts';

/** The words on the traveler of one pod of each workload, which all left together. */
async function wordsFor(type: 'new-pod' | 'deletion', workloads: readonly string[]): Promise<string> {
  const { store } = await openStore();
  await loadTexts();
  store.motion.draw({ ...store.motion.drawn, trips: true });
  store.playback.setState(({ clock }) => ({ clock: { ...clock, paused: true } }));
  const sentUs = travelUs(store);
  const trips = workloads.map((workload, at) => {
    const ownerReferences = [{ kind: 'ReplicaSet', name: workload, controller: true }];
    const pod = { name: `${workload}-rkxf${at}`, generateName: `${workload}-`, ownerReferences };
    const [cargo, legs] = [{ type, pod, isEviction: true }, [{ sentUs, receivedUs: sentUs + 100 }]];
    return { id: 1e9 + at, group: 1e9, key: `pods/default/${pod.name}`, cargo, legs, deliveries: [] };
  });
  store.trips.take(trips as unknown as TripRecord[]);
  const faces = travelersOf(store).map((traveler) => faceOf(traveler, 'card', translate('mechanism')));
  return faces.flatMap(({ title, suffix, note }) => [title, suffix, note].filter(Boolean)).join(' ');
}

test.each([
  ['deletion', ['cart', 'cart'], 'Evict cart ×2'],
  ['deletion', ['cart', 'shop'], 'Evict 2 pods'],
  ['new-pod', ['cart', 'shop', 'cart'], '3 pods no node yet'],
] as const)('a %s traveler for %j says "%s"', async (type, workloads, words) => {
  expect(await wordsFor(type, workloads)).toBe(words);
});
