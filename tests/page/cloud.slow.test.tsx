import { screen, waitFor } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp } from '../harness/app.tsx';
import { click, find, inspector as findInspector, press, shows } from '../harness/app/find.ts';
import { findOffer } from '../harness/app/offers.ts';
import { alertWith, card, select } from '../harness/app/select.ts';
import { bigDeployment } from '../harness/scenario-manifests.ts';

test('with the cloud quota used up, the page explains why a pod is Pending, and a higher quota brings a node', async () => {
  const app = await openApp({ hash: '#start=cloud' });
  await app.command({ type: 'speed', speed: 10 });
  await click('tab', 'Break');
  await app.user.click(await screen.findByText('More faults'));
  await press(/^Use up the quota/);
  await press('machines');
  await shows('quota reached', await card('VM quota'));
  await app.command({ type: 'apply', manifest: bigDeployment });
  await app.advanceBy(40_000);
  await shows('scale-up failed', await card('cluster-autoscaler'));
  await shows('New VM refused', await card('VM quota'));
  // The footer is arranged anew when the diagnosis arrives.
  await shows('A recent scale-up failed');
  const skip = await findOffer('Skip the wait');
  await waitFor(() =>
    expect(skip).toHaveAccessibleDescription(/The cloud request for big-.* will be retried in 4 min/),
  );
  await app.user.keyboard('{Escape}');

  await press(/^big-/, await select('.pending'));
  const inspector = await findInspector();
  await shows("It doesn't fit on any node", inspector);
  await click('tab', 'Why', inspector);
  await shows(/The cluster autoscaler couldn't add a node for big-.*Quota 'INSTANCES' exceeded\. Limit: 4/, inspector);

  await click('tab', 'Build');
  await press('Node');
  await alertWith("Quota 'INSTANCES' exceeded");
  expect(screen.queryByRole('group', { name: 'node-4' })).toBeNull();

  await app.user.dblClick(await card('cloud'));
  await shows('4 of 4', await findInspector());
  await press('Raise quota: Machines', await findInspector());
  await shows('4 of 8', await findInspector());
  await click('tab', 'Build');
  await press('Node');
  await app.advanceBy(60_000);
  await find('button', /^big-/, await card('node-4'));
});

test('a cloud outage is reported, and a node that joins during it says what it is waiting for', async () => {
  const app = await openApp({ hash: '#start=cloud' });
  await app.command({ type: 'fault', fault: 'stop', target: 'outside/cloud' });
  await shows("New nodes and load balancers can't be created.", await find('status', 'Caption'));
  await app.command({ type: 'fault', fault: 'add-node', target: 'node-4' });
  await app.advanceBy(20_000);
  await app.user.click(await card('node-4'));
  const inspector = await findInspector();
  await shows("gets no pods: it can't be initialized while the cloud isn't responding", inspector);
  await app.command({ type: 'fault', fault: 'start', target: 'outside/cloud' });
  await app.advanceBy(60_000);
  await shows("It's healthy and runs 0 pods.", inspector);
});

test('under a folded control plane, the cloud controller manager shows each call and its result', async () => {
  const app = await openApp({ hash: '#start=cloud' });
  const run = async (line: string, ms: number): Promise<void> => {
    await app.command({ type: 'speed', speed: 1 });
    await app.command({ type: 'play' });
    await app.command({ type: 'kubectl', line });
    await app.advanceBy(ms);
  };
  await press('Control plane');
  const cloud = await select('.cloud');
  await find('group', 'cluster-autoscaler', cloud);
  await app.command({ type: 'fault', fault: 'set-quota', target: 'load-balancers', limit: 1 });
  await run('kubectl create service loadbalancer web --tcp=80', 5_000);
  await shows('Create a load balancer for web In progress', cloud);
  await shows('Creating…', await card('Load balancer web'));
  await run('kubectl create service loadbalancer blog --tcp=80', 28_000);
  await shows('203.0.113.', await card('Load balancer web'));
  await shows('Create a load balancer for blog Quota exceeded', cloud);
  await shows('1 of 1 used', await card('Load balancer quota'));
  await run('kubectl delete service web --wait=false', 50_000);
  await shows('203.0.113.', await card('Load balancer blog'));
  await app.command({ type: 'fault', fault: 'delete-machine', target: 'node-2' });
  await app.advanceBy(10_000);
  await shows('Look up the VM node-2 Not found', cloud);
  await app.advanceBy(20_000);
  await waitFor(() => expect(cloud).not.toHaveTextContent('node-2'));
});
