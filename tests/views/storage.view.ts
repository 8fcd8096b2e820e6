import { expect } from 'vitest';
import { drawStorage } from '../../src/app/views/data/draw-storage.ts';
import { storageFacts } from '../../src/app/views/data/storage-facts.ts';
import { itemsOf } from '../harness/drawing.ts';
import type { ViewUnderTest } from './views.test.ts';

export { dataViewTexts as texts } from '../../src/app/views/data/text/index.ts';

export const draw: ViewUnderTest['draw'] = (snapshot, room) => {
  const facts = storageFacts(snapshot);
  return facts && drawStorage(facts, snapshot.world, room);
};

export const needs = 'persistentvolumeclaims';

/** The claim has the status and the volume that kubectl prints. */
export const check: ViewUnderTest['check'] = async (drawing, { kubectl }) => {
  const [claim, volume] = itemsOf(drawing, 'thing').filter(({ name }) => name.startsWith('PersistentVolume'));
  const rows = (await kubectl('kubectl get pvc -A --no-headers')).split('\n').map((row) => row.split(/\s+/));
  const [, , status, bound] = rows.find(([, name]) => claim!.name === `PersistentVolumeClaim ${name}`)!;
  expect(claim!.description).toMatch(new RegExp(`^${status}\\.`));
  expect(volume!.name).toBe(status === 'Bound' ? `PersistentVolume ${bound}` : 'PersistentVolume');
};
