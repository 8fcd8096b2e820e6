import { render, screen, waitFor, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, test } from 'vitest';
import { openStore } from '../../../../../tests/harness/component.ts';
import { offer } from '../../../../../tests/harness/app/offers.ts';
import { course } from '../course/catalog.ts';
import { loadLesson } from '../course/load.ts';
import { shop, type LoggedCommand } from '../../../../protocol/index.ts';
import { Guide } from '../../../../app/guide/Guide.tsx';
import { enterLesson } from '../open/activity.ts';

const S = 1_000_000;

function Page() {
  return <Guide presenting={false} exploring={false} />;
}

/** Shows the guide for the demo shop at `playheadUs`, after node-2 had a fault at 50 s. */
async function afterFault(
  fault: 'power-off' | 'shutdown',
  playheadUs: number,
  commands: readonly LoggedCommand[] = shop.commands,
) {
  const tab = await openStore();
  const failure = { atUs: 50 * S, command: { type: 'fault', fault, target: 'node-2' } } as const;
  tab.store.start({ ...shop, commands: [...commands, failure], playheadUs });
  const { playback } = tab.store;
  await tab.until(() => playback.getState().nowUs >= playheadUs && !playback.getState().progress);
  render(<Page />);
  return { ...tab, region: screen.getByRole('region', { name: 'Cluster status' }) };
}

const press = async (name: string): Promise<void> => userEvent.click(await screen.findByRole('button', { name }));

test('the ending of the opening reports this run and leads to the first lesson', async () => {
  const { region } = await afterFault('power-off', 420 * S);
  expect(screen.getByRole('status', { name: 'Caption' })).toHaveTextContent(
    /^\d+ requests failed\.All in the first \d+ seconds\. Kubernetes gave the node 5 minutes to come back, so its pod was replaced after 5 minutes \d+ seconds\.$/,
  );
  expect(
    within(region)
      .getAllByRole('listitem')
      .map((item) => item.textContent),
  ).toEqual([
    expect.stringMatching(/^1node-2 loses power/),
    expect.stringMatching(/^2Node controller marks it NotReady 0:\d\d$/),
    expect.stringMatching(/^3EndpointSlice controller takes shop-\w+ out of Service shop/),
    expect.stringMatching(/^4Taint eviction controller evicts shop-\w+ 5:\d\d$/),
    expect.stringMatching(/^5ReplicaSet controller creates shop-\w+ $/),
    expect.stringMatching(/^6Scheduler picks node-[13] $/),
    expect.stringMatching(/^7kubelet starts the new pod $/),
  ]);
  await offer('Start the course');
  expect(await screen.findByRole('region', { name: 'Lesson' })).toHaveTextContent(course[0]!.title.en);
});

test('a cluster without users is described without requests', async () => {
  const { region } = await afterFault(
    'power-off',
    130 * S,
    shop.commands.filter(({ command }) => command.type !== 'traffic'),
  );
  expect(region).toHaveTextContent("node-2 is NotReady, but its pods aren't replaced yet.");
  expect(region).not.toHaveTextContent(/request|user/i);
});

test('after a graceful shutdown the node is off, and its pods are replaced without an eviction', async () => {
  const { region, store } = await afterFault('shutdown', 120 * S);
  expect(store.world.get('machines', 'node-2')?.powered).toBe(false);
  expect(region).toHaveTextContent(/^You shut down node-2(No|\d+) requests? failed\.The lost pod was replaced/);
  expect(within(region).getAllByRole('listitem')[0]).toHaveTextContent('node-2 starts to shut down');
  expect(region).not.toHaveTextContent(/evicted|hasn't reported/);
});

test('the tour runs as a lesson to its end, which leads to the course', async () => {
  const { until, store } = await openStore();
  await loadLesson('first-visit');
  enterLesson('first-visit');
  render(<Page />);
  const lesson = await screen.findByRole('region', { name: 'Lesson' });
  const reaches = async (step: number, title: string): Promise<void> => {
    // Inside `until`, React doesn't render, so wait for the cluster in short runs.
    await waitFor(
      async () => {
        const untilMs = performance.now() + 100;
        await until(() => performance.now() > untilMs);
        within(lesson).queryByRole('button', { name: 'Skip ahead' })?.click();
        expect(within(lesson).getByRole('heading')).toHaveTextContent(title);
      },
      { timeout: 60_000 },
    );
    expect(store.lesson.getState().step).toBe(step);
  };
  await reaches(0, 'Create a Deployment');
  expect(lesson).toHaveTextContent('kind: Deployment');
  await press('Apply');
  await reaches(1, 'The pods are running');
  await press('Next');
  await press('Power off: node-2');
  await reaches(3, 'a replacement is running');
  await press('Next');
  await userEvent.click(await screen.findByRole('radio', { name: /^It stays/ }));
  await press('Check');
  await press('Power on: node-2');
  await reaches(6, 'Kubernetes restored the desired state');
  expect(lesson).toHaveTextContent(`Up next: ${course[0]!.title.en}`);
  await press('Next lesson');
  await waitFor(() => expect(store.lesson.getState().id).toBe(course[0]!.id));
}, 120_000);
