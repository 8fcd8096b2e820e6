import { expect } from 'vitest';
import { controlPlaneFigure, FOCUSES } from '../../src/app/views/control-plane/draw.ts';
import { controlPlaneTexts } from '../../src/app/views/control-plane/text/index.ts';
import { itemsOf } from '../harness/drawing.ts';
import type { ViewUnderTest } from './every-view.ts';

export const texts = controlPlaneTexts;

/** The subject decides the focus here, so that each one is checked. */
export const figure: ViewUnderTest['figure'] = (snapshot) =>
  controlPlaneFigure(snapshot, { focus: Object.values(FOCUSES)[(snapshot.subjects[0]?.length ?? 4) % 5] });

/** A key's last revision is its object's resourceVersion. */
export const check: ViewUnderTest['check'] = async (drawing, cluster) => {
  const things = itemsOf(drawing, 'thing');
  const { name, target } = things.find((thing) => thing.name.startsWith('/registry/') && thing.target)!;
  const [resource, namespace, object] = target!.key.split('/');
  const revision = await cluster.kubectl(
    `kubectl get ${resource} ${object} -n ${namespace} -o jsonpath={.metadata.resourceVersion}`,
  );
  expect(things.findLast((thing) => thing.name.startsWith(`${name} at`))?.name).toBe(`${name} at revision ${revision}`);
};
