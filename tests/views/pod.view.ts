import { expect } from 'vitest';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import { readPod } from '../../src/app/views/pod/facts.ts';
import { podFigure } from '../../src/app/views/pod/layout.ts';
import { value } from '../../src/simulation/apimachinery/quantity.ts';
import { itemsOf } from '../harness/drawing.ts';
import type { ViewUnderTest } from './every-view.ts';

export { podTexts as texts } from '../../src/app/views/pod/text/index.ts';

export const figure: ViewUnderTest['figure'] = (snapshot) => {
  const facts = readPod(snapshot);
  return facts && podFigure(snapshot.world, facts);
};

/** The pod has the containers and the restart count that kubectl reports, and every pod has its memory limit. */
export const check: ViewUnderTest['check'] = async (drawing, { store, kubectl }) => {
  const [, namespace, name] = itemsOf(drawing, 'pod')[0]!.key.split('/');
  const { spec, status } = JSON.parse(await kubectl(`kubectl get pod ${name} -n ${namespace} -o json`));
  const card = itemsOf(drawing, 'thing').find((thing) => thing.name === `Container ${spec.containers[0].name}`)!;
  const [, restarts = 0] = /Restarts: (\d+)/.exec(card.description!) ?? [];
  expect(Number(restarts)).toBe(status.containerStatuses?.[0].restartCount ?? 0);
  const columns =
    'A:.metadata.namespace,B:.metadata.name,C:.spec.containers[0].name,D:.spec.containers[0].resources.limits.memory';
  const rows = (await kubectl(`kubectl get pods -A -l app --no-headers -o 'custom-columns=${columns}'`)).trim();
  for (const [space, pod, container, limit] of rows
    .split('\n')
    .filter(Boolean)
    .map((row) => row.split(/\s+/))) {
    const { containers } = readPod({ ...snapshotOf(store), subjects: [`pods/${space}/${pod}`] })!;
    expect(containers.find((one) => one.spec.name === container)!.limitBytes, `${pod} ${limit}`).toBe(value(limit));
  }
};
