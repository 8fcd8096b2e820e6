// What a new user tries beside the suggested path.
import { fireEvent, waitFor } from '@testing-library/react';
import { expect, test } from 'vitest';
import { store } from '../../src/app/state/index.ts';
import { openApp } from '../harness/app.tsx';
import { captionShows, click, find, press, shows } from '../harness/app/find.ts';

async function openShop() {
  const app = await openApp({ first: true, hash: '' });
  const power = (fault: 'power-on' | 'power-off', target: string) => app.command({ type: 'fault', fault, target });
  return { app, power };
}

test('the cluster stays in view while a node comes back', async () => {
  const { app, power } = await openShop();
  await power('power-off', 'node-2');
  await app.advanceBy(10_000);
  await power('power-on', 'node-2');
  await app.command({ type: 'speed', speed: 5 });
  await app.command({ type: 'play' });
  await app.wait(8_000);
  await captionShows("The node kept one pod, which wasn't evicted");
  expect(store().view.getState().name).toBe('cluster');
});

test('after two nodes failed, another try starts with both', async () => {
  const { app, power } = await openShop();
  await power('power-off', 'node-2');
  await app.advanceBy(3_000);
  await power('power-off', 'node-1');
  await app.advanceBy(450_000);
  await press('Rewind and get it to zero');
  await captionShows('Can you power off a node');
  expect(store().world.poweredOff.keys('')).toEqual([]);
});

test.each([{ type: 'pause' }, { type: 'speed', speed: 0.001 }] as const)(
  'the second of two clicks on + wins after $type',
  async (clock) => {
    const { app } = await openShop();
    // Which of two overlapping commands arrives first depends on the network's random latency.
    for (let replicas = 5; replicas < 16; replicas += 2) {
      await app.command(clock);
      await app.wait(200);
      const button = await find('button', 'Scale shop up');
      fireEvent.click(button);
      fireEvent.click(button);
      await app.command({ type: 'speed', speed: 1 });
      await app.command({ type: 'play' });
      await app.wait(1_000);
      expect(store().world.object('deployments/default/shop')!.object['spec'].replicas).toBe(replicas);
    }
  },
);

test('a double-click opens what its first click hit', async () => {
  await openShop();
  const other = await find('group', 'node-3');
  fireEvent.click(await find('group', 'node-1'), { detail: 1 });
  fireEvent.click(other, { detail: 2 });
  fireEvent.doubleClick(other);
  expect(store().view.getState()).toMatchObject({ name: 'node', subject: 'nodes/node-1' });
});

test("a click on kubectl's card opens the terminal", async () => {
  await openShop();
  await click('group', 'kubectl');
  await waitFor(() => expect(store().settings.getState()).toMatchObject({ drawerOpen: true, drawerPanel: 'terminal' }));
});

test('a prediction that is answered much later says when', async () => {
  await openApp({ first: true, hash: '#lesson=the-house' });
  await press('Next');
  await shows('Step 8 checks your prediction.');
  await click('radio', 'The control plane');
  await press('Check');
  await waitFor(() => expect(document.body).not.toHaveTextContent('checks your prediction'));
});
