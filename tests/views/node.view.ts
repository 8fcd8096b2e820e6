import { expect } from 'vitest';
import { nodeFigure } from '../../src/app/views/node/draw.ts';
import { chooseNode } from '../../src/app/views/node/subject.ts';
import { nodeTexts } from '../../src/app/views/node/text/index.ts';
import { itemsOf } from '../harness/drawing.ts';
import type { ViewUnderTest } from './every-view.ts';

export const texts = nodeTexts;

export const figure: ViewUnderTest['figure'] = (snapshot) => nodeFigure(snapshot, chooseNode(snapshot)!);

/** It draws the pods that kubectl lists for the node, and the node's status. */
export const check: ViewUnderTest['check'] = async (drawing, cluster) => {
  const things = itemsOf(drawing, 'thing');
  const { name } = things.find(({ target }) => target?.key.startsWith('nodes/'))!;
  const names = await cluster.kubectl(
    `kubectl get pods -A --field-selector spec.nodeName=${name} -o 'jsonpath={.items[*].metadata.name}'`,
  );
  const drawn = itemsOf(drawing, 'pod').map((pod) => pod.name);
  expect(drawn.sort()).toEqual(names.split(/\s+/).filter(Boolean).sort());
  const [, status] = (await cluster.kubectl(`kubectl get node ${name} --no-headers`)).split(/\s+/);
  expect(things.find((thing) => thing.name === 'kube-apiserver')!.description).toContain(`${name}: ${status}`);
};
