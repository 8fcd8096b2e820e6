import { render } from '@testing-library/react';
import type { ComponentProps } from 'react';
import { expect, test } from 'vitest';
import { openCluster } from '../../../../tests/harness/cluster-tab.ts';
import { openStore } from '../../../../tests/harness/component.ts';
import { loadTexts } from '../../i18n/index.ts';
import { ServiceNode } from './ServiceNode.tsx';

function card(name: string, namespace = 'default', width = 700) {
  const props = { id: `services/${namespace}/${name}`, data: { width, label: name } } as ComponentProps<
    typeof ServiceNode
  >;
  return render(<ServiceNode {...props} />).container.firstElementChild;
}

test('a Service without endpoints is drawn as failing, unless it is an ExternalName Service', async () => {
  const { kubectl, wait } = openCluster(await openStore());
  await loadTexts();
  await kubectl('create service externalname db --external-name=db.example.com');
  await kubectl('create service clusterip empty --tcp=80');
  await wait(1);
  expect(card('empty')).toHaveClass('service--bad');
  expect(card('db')).not.toHaveClass('service--bad');
  expect(card('db')).toHaveTextContent('a DNS alias for db.example.com');
});

test('a narrow card drops the namespace and the word Service before it cuts the name', async () => {
  const { kubectl, wait } = openCluster(await openStore());
  await kubectl('create namespace tickets');
  await kubectl('create service clusterip storefront -n tickets --tcp=80');
  await wait(1);
  const label = (name: string, width: number) => card(name, 'tickets', width)?.querySelector('b')?.textContent;
  expect(label('storefront', 700)).toBe('Service storefront.tickets');
  expect(label('storefront', 170)).toBe('storefront');
});

test("a pod that fails its readiness probe isn't counted as a ready endpoint", async () => {
  const { kubectl, wait } = openCluster(await openStore());
  await loadTexts();
  const unready = { name: 'b', image: 'nginx', readinessProbe: { tcpSocket: { port: 81 } } };
  await kubectl('run a --image=nginx --labels=app=web');
  await kubectl(
    `run b --image=nginx --labels=app=web --overrides='${JSON.stringify({ spec: { containers: [unready] } })}'`,
  );
  await kubectl('create service clusterip web --tcp=80');
  await wait(30);
  expect(card('web')).toHaveTextContent(/\D1 endpoint$/);
});

test("a Service counts its dead endpoints, and doesn't claim that the others respond on a wrong port", async () => {
  const { kubectl, run, wait } = openCluster(await openStore());
  await loadTexts();
  for (const node of ['node-1', 'node-2', 'node-3'])
    await kubectl(`run ${node} --image=nginx --labels=app=web --overrides='{"spec":{"nodeName":"${node}"}}'`);
  await kubectl('create service clusterip web --tcp=80:81');
  await wait(30);
  await run({ type: 'fault', fault: 'power-off', target: 'node-1' });
  await wait(1);
  expect(card('web')).toHaveTextContent(/web3 endpoints, 1 doesn't answer$/);
  const squares = [...card('web', 'default', 200)!.querySelectorAll('.slot')].map(({ className }) => className);
  expect(squares.sort()).toEqual(['slot slot--failing', 'slot slot--ready', 'slot slot--ready']);
});
