import { expect } from 'vitest';
import { desiredFacts } from '../../src/app/views/stored-state/desired-facts.ts';
import { desiredFigure } from '../../src/app/views/stored-state/draw-desired.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import type { ViewUnderTest } from './every-view.ts';

export { dataViewTexts as texts } from '../../src/app/views/stored-state/text/index.ts';

export const figure: ViewUnderTest['figure'] = (snapshot) => {
  const facts = desiredFacts(snapshot);
  return facts && desiredFigure(facts, snapshot.world);
};

export const needs = 'deployments';

/** The desired state has the replica count that kubectl prints. */
export const check: ViewUnderTest['check'] = async ({ sentences }, { store, kubectl }) => {
  const [resource, namespace, name] = desiredFacts(snapshotOf(store))!.key.split('/');
  const replicas = await kubectl(`kubectl get ${resource} ${name} -n ${namespace} -o jsonpath={.spec.replicas}`);
  expect(sentences.find((sentence) => sentence.startsWith('Desired state'))).toContain(`replicas: ${replicas},`);
};
