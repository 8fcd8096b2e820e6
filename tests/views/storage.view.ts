import type { PodList } from 'kubernetes-types/core/v1.d.ts';
import { expect } from 'vitest';
import { storageFigure } from '../../src/app/views/stored-state/draw-storage.ts';
import { storageFacts } from '../../src/app/views/stored-state/storage-facts.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import { itemsOf } from '../harness/drawing.ts';
import type { TestCluster } from '../harness/random-cluster.ts';
import type { ViewUnderTest } from './every-view.ts';

export { dataViewTexts as texts } from '../../src/app/views/stored-state/text/index.ts';

export const figure: ViewUnderTest['figure'] = (snapshot) => {
  const facts = storageFacts(snapshot);
  return facts && storageFigure(facts, snapshot.world);
};

export const needs = 'persistentvolumeclaims';

/** A claim's folder is in use while any container runs, because all of them mount it. */
async function checkMounts({ store, kubectl }: TestCluster): Promise<void> {
  const { items } = JSON.parse(await kubectl('kubectl get pods -A -l apps.kubernetes.io/pod-index -o json')) as PodList;
  for (const { metadata, spec, status } of items) {
    const statuses = [...(status!.initContainerStatuses ?? []), ...(status!.containerStatuses ?? [])];
    if (!statuses.some(({ state }) => state?.running) || !store.world.get('machines', spec!.nodeName!)!.powered)
      continue;
    const key = `pods/${metadata!.namespace}/${metadata!.name}`;
    const { folders } = storageFacts({ ...snapshotOf(store), subjects: [key] })!.pods.at(-1)!;
    expect(folders.at(-1)?.listing, key).toBeDefined();
  }
}

/** The claim has the status and the volume that kubectl prints. */
export const check: ViewUnderTest['check'] = async (drawing, cluster) => {
  const { kubectl } = cluster;
  await checkMounts(cluster);
  const [claim, volume] = itemsOf(drawing, 'thing').filter(({ name }) => name.startsWith('PersistentVolume'));
  const rows = (await kubectl('kubectl get pvc -A --no-headers')).split('\n').map((row) => row.split(/\s+/));
  const [, , status, bound] = rows.find(([, name]) => claim!.name === `PersistentVolumeClaim ${name}`)!;
  expect(claim!.description).toMatch(new RegExp(`^${status}\\.`));
  expect(volume!.name).toBe(status === 'Bound' ? `PersistentVolume ${bound}` : 'PersistentVolume');
};
