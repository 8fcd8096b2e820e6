import { act, screen, waitFor } from '@testing-library/react';
import { expect, test } from 'vitest';
import { store } from '../../src/app/state/index.ts';
import { openApp } from '../harness/app.tsx';
import { click, find, inspector, shows } from '../harness/app/find.ts';

test("a NotReady node's pod explains its 1/1 on the stage, in the inspector and beside kubectl's output", async () => {
  const app = await openApp({ first: true, hash: '' });
  const { world, transcript } = store();
  const key = world.podsByNode.keys('node-3').find((one) => one.startsWith('pods/default/'))!;
  const name = key.split('/').at(-1)!;
  await app.command({ type: 'speed', speed: 1 });
  await app.command({ type: 'fault', fault: 'power-off', target: 'node-3' });
  const pod = await find('button', name);
  expect(pod.title).not.toContain('kubectl');
  await app.advanceBy(70_000);
  await waitFor(() => expect(pod.title).toContain('kubectl still shows 1/1'));

  await app.command({ type: 'play' });
  await click('tab', 'Terminal');
  await find('textbox', 'Terminal');
  act(() => store().type('kubectl get pods -o wide\n'));
  await shows("The pods on node-3 aren't Ready");
  const output = transcript.getState().records.map(({ text }) => text);
  expect(output.join('')).toMatch(new RegExp(`${name} +1/1 +Running`));
  act(() => store().type('kubectl get nodes\n'));
  await waitFor(() => expect(screen.queryByText(/The pods on node-3/)).toBeNull());

  await click('button', name);
  await shows(/still shows 1\/1.*only the pod's Ready condition/, await inspector());
});
