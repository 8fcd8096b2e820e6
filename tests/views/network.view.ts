import { expect } from 'vitest';
import { serviceFigure } from '../../src/app/views/network/draw-service.ts';
import { subjectService } from '../../src/app/views/network/services.ts';
import { networkTexts } from '../../src/app/views/network/text/index.ts';
import { fitEverywhere, itemsOf } from '../harness/drawing.ts';
import { followedFigure, followNow } from '../harness/network-view.ts';
import type { ViewUnderTest } from './every-view.ts';

export const texts = networkTexts;

export const figure: ViewUnderTest['figure'] = (snapshot) => {
  const service = subjectService(snapshot);
  return service === undefined ? undefined : serviceFigure(snapshot, service);
};

export const check: ViewUnderTest['check'] = async (drawing, cluster) => {
  const { target, description } = itemsOf(drawing, 'thing').find(({ name }) => name.startsWith('Service '))!;
  const [, namespace, name] = target!.key.split('/');
  const slices = `endpointslices -n ${namespace} -l kubernetes.io/service-name=${name}`;
  const listed = await cluster.kubectl(`kubectl get ${slices} -o jsonpath='{.items[*].endpoints[*].conditions.ready}'`);
  const ready = listed.split(' ').filter(Boolean);
  expect(description).toBe(`${ready.filter((one) => one === 'true').length} of ${ready.length} endpoints ready`);
  // Whatever happens to a request on this cluster, its picture is legible too.
  const addresses = await cluster.kubectl(`kubectl get services -A -o jsonpath='{.items[*].spec.clusterIP}'`);
  for (const address of addresses.split(' ').slice(0, 3)) {
    await cluster.run({ type: 'terminal', terminal: 'network', input: `curl -m 0.05 ${address}\n` });
    const following = await followNow(cluster);
    fitEverywhere(followedFigure(cluster, following));
  }
};
