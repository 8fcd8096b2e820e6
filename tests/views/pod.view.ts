import { expect } from 'vitest';
import { readPod } from '../../src/app/views/pod/facts.ts';
import { layOutPod } from '../../src/app/views/pod/layout.ts';
import { itemsOf } from '../harness/drawing.ts';
import type { ViewUnderTest } from './views.test.ts';

export { podTexts as texts } from '../../src/app/views/pod/text/index.ts';

export const draw: ViewUnderTest['draw'] = (snapshot, room) => {
  const facts = readPod(snapshot);
  return facts && layOutPod(snapshot.world, facts, room);
};

/** The pod has the containers and the restart count that kubectl reports. */
export const check: ViewUnderTest['check'] = async (drawing, { kubectl }) => {
  const [, namespace, name] = itemsOf(drawing, 'pod')[0]!.key.split('/');
  const { spec, status } = JSON.parse(await kubectl(`kubectl get pod ${name} -n ${namespace} -o json`));
  const card = itemsOf(drawing, 'thing').find((thing) => thing.name === `Container ${spec.containers[0].name}`)!;
  const [, restarts = 0] = /Restarts: (\d+)/.exec(card.description!) ?? [];
  expect(Number(restarts)).toBe(status.containerStatuses?.[0].restartCount ?? 0);
};
