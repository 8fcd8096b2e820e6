import { act, fireEvent, render, screen } from '@testing-library/react';
import { expect, onTestFinished, test } from 'vitest';
import { useStore } from 'zustand';
import { openStore } from '../../../../tests/harness/component.ts';
import { ManualWorker } from '../../../../tests/harness/manual-worker.ts';
import { connectConcurrently, type TabOptions } from '../../../../tests/harness/tab.ts';
import type { DrillPlan, DrillReply, DrillRequest, FailureOutcome, Finding } from '../logic/types.ts';
import { freshSession, shop, type SimulationCommand } from '../../../protocol/index.ts';
import { findEntry } from '../../lesson/page/course/catalog.ts';
import { DrillGuide } from './DrillGuide.tsx';
import { LESSONS } from './labels.ts';
import { drillPanel, openDrill } from './open.ts';
import { drill } from './page-drill.ts';
import { showsFailure } from './visit.ts';
import { drillTexts } from '../text/index.ts';

const SHOP = 'default/Deployment/shop';
const scale: SimulationCommand = { type: 'kubectl', line: 'kubectl scale deployment shop --replicas=4' };
const cause: Finding = { cause: 'one-node', object: SHOP, workload: SHOP, services: [] };
const finding: Finding = {
  ...cause,
  candidate: { kind: 'spread-nodes', before: 'replicas: 3\n', after: 'replicas: 4\n', commands: [scale] },
};
const planOf = (nodes: number, ids = [SHOP, 'default/Deployment/cart']): DrillPlan => ({
  failures: Array.from({ length: nodes }, (_, index) => ({ kind: 'node', target: `node-${index + 1}` })),
  onlyNodes: {},
  workloads: Object.fromEntries(ids.map((id) => [id, []])),
  services: {},
  notReady: [],
  notTested: [],
});

const Page = () => useStore(drillPanel, ({ isOpen }) => isOpen) && <DrillGuide />;
const press = (name: string | RegExp) => act(async () => void fireEvent.click(screen.getByRole('button', { name })));
const title = () => screen.getByRole('heading', { level: 2 }).textContent;

async function setUp(options: TabOptions = {}) {
  const workers: ManualWorker<DrillRequest, DrillReply>[] = [];
  const openWorker = () => workers[workers.push(new ManualWorker()) - 1] as unknown as Worker;
  const tab = await openStore({ first: shop, connect: connectConcurrently, openWorker, ...options });
  await drillTexts.load();
  const { unmount } = render(<Page />);
  onTestFinished(() => {
    unmount();
    drill.clear();
    drillPanel.setState({ isOpen: false, requests: 0 });
    sessionStorage.clear();
  });
  await act(async () => openDrill());
  const next = () => workers.find(({ input, isEnded }) => input && !isEnded)!;
  const reply = (answer: (request: DrillRequest) => DrillReply) =>
    act(async () => {
      const worker = next();
      worker.finish(answer(worker.input!));
    });
  /** Answers a waiting failure, in which the workloads go from 3 working pods to `least` and then to `after`. */
  const fail = (least: number, after: number, more: Partial<FailureOutcome> = {}, ids = [SHOP]) =>
    reply((request) => {
      if (request.step !== 'failure') throw new Error(`Expected a failure, not ${request.step}.`);
      const startUs = request.session.playheadUs;
      const command = { type: 'fault', fault: 'power-off', target: request.failure.target } as const;
      const harm = { verdict: 'outage', seconds: 350, isLasting: after === 0, run: 0, atUs: startUs } as const;
      const workloads = Object.fromEntries(
        ids.map((id) => [id, { before: 3, least, after, ...(least === 0 && { harm }) }]),
      );
      const rest = { workloads, services: {}, pending: [], findings: [], runs: [[{ atUs: startUs, command }]] };
      return { step: 'failure', outcome: { ...request.failure, ...rest, startUs, atUs: startUs + 1, ...more } };
    });
  const plan = (value: DrillPlan) => reply(() => ({ step: 'plan', plan: value }));
  return { ...tab, workers, next, reply, fail, plan };
}

test('results fill in worst first, a crash fails only its failure, and Cancel keeps a partial report', async () => {
  const { store, until, workers, next, fail, plan } = await setUp();
  await until(() => store.playback.getState().clock.paused);
  const many = Array.from({ length: 8 }, (_, index) => `default/Deployment/app-${index}`);
  await plan(planOf(12, [SHOP, ...many]));
  await fail(0, 3, {}, many);
  await fail(0, 0, { findings: [cause] });
  await fail(0, 0, { findings: [cause] });
  expect(screen.getAllByRole('heading', { level: 3 }).map(({ textContent }) => textContent)).toEqual([
    'All replicas on one node',
    'Other causes',
  ]);
  expect(screen.getByRole('button', { name: /^shop .*it doesn't recover/ })).toBeVisible();
  expect(screen.getByText(/^Outage: shop\. Failures with the same result:/)).toBeInTheDocument();
  expect(screen.getByRole('button', { name: 'Show 4 more' })).toBeVisible();

  await act(async () => next().crash('invariant failed'));
  expect(screen.getByRole('alert')).toHaveTextContent('No result: the simulation crashed. invariant failed');
  await press('Cancel');
  expect(workers.every(({ isEnded }) => isEnded)).toBe(true);
  expect(title()).toBe('The drill is incomplete');
  await press('Try again');
  for (let left = 9; left > 0; left--) await fail(3, 3);
  expect(title()).toBe('9 of 9 workloads have an outage');
  expect(workers.every(({ isEnded }) => isEnded)).toBe(true);
  await until(() => !store.playback.getState().clock.paused);
});

test("each failure opens in the App view, and the user's cluster stays as it was", async () => {
  const { store, until, fail, plan } = await setUp();
  const { commands } = store.session.file;
  const place = store.session.saved.present;
  await plan(planOf(2));
  const message = '0/3 nodes are available: 1 node(s) were unschedulable, 2 Insufficient cpu.';
  await fail(0, 0, { pending: [{ workload: SHOP, count: 3, countRange: [2, 3], state: 'unschedulable', message }] });
  await fail(0, 3);
  const isShown = (node: string) => () => showsFailure() && store.world.poweredOff.keys('').join() === node;
  await press(/^shop /);
  await until(isShown('node-1'));
  expect(store.view.getState()).toEqual({ name: 'app', subject: 'deployments/default/shop' });
  expect(title()).toBe('1 workload has no pods left');
  expect(screen.getByRole('listitem')).toHaveTextContent('2–3 pods of shop stay Pending: not enough free CPU');
  await press('Next failure');
  await until(isShown('node-2'));
  await press('All failures');
  await until(() => !showsFailure());
  expect([store.session.saved.present, store.session.file.commands]).toEqual([place, commands]);
  expect(screen.queryByText(/out of date/)).toBeNull();
});

test('a change is shown once it has been tried, and applying it outdates the report', async () => {
  const { store, until, reply, fail, plan } = await setUp();
  await plan(planOf(1));
  await fail(0, 3, { findings: [finding] });
  expect(screen.queryByText('Has a tested fix')).toBeNull();
  await reply((request) => {
    expect(request).toMatchObject({ step: 'fix', commands: [scale] });
    return { step: 'fix', session: request.session };
  });
  await plan(planOf(1));
  await fail(2, 3);
  await press(/^shop .*Has a tested fix/);
  await until(showsFailure);
  expect(screen.getByRole('article')).toHaveTextContent(
    /at least 2 of 3 pods kept working.*\+ replicas: 4 kubectl scale/,
  );
  await act(async () => void fireEvent.click(screen.getByText('Apply to the simulation')));
  await until(() => store.world.object('deployments/default/shop')?.object['spec'].replicas === 4);
  expect(showsFailure()).toBe(false);
  expect(screen.getByText(/out of date/)).toBeVisible();
});

test('lost data comes first, and then the tested fixes', async () => {
  const { reply, fail, plan } = await setUp();
  const dataLoss = [
    { workload: SHOP, image: 'mysql:8', storage: 'container', path: '/db', pods: 3, before: 3 },
  ] as const;
  await plan(planOf(1));
  await fail(0, 3, { findings: [finding], dataLoss });
  await reply(({ session }) => ({ step: 'fix', session }));
  await plan(planOf(1));
  await fail(2, 3);
  expect(screen.getAllByRole('heading').map(({ textContent }) => textContent)).toEqual([
    '1 workload loses data',
    'Data loss',
    'Spread it across nodes',
    'All replicas on one node',
  ]);
  expect(screen.getByRole('button', { name: /^shop It loses data when a node fails\. mysql:8 has no/ })).toBeVisible();
});

test('the report comes back from storage, and closes when another cluster opens', async () => {
  const { store, until, workers, fail, plan } = await setUp();
  await plan(planOf(1));
  await fail(0, 3);
  const count = workers.length;
  await press('Close the drill');
  drill.clear();
  await act(async () => drillPanel.setState({ isOpen: true, requests: 0 }));
  expect(title()).toBe('1 of 2 workloads has an outage');
  expect(workers).toHaveLength(count);
  act(() => store.start(freshSession('other')));
  await until(() => !drillPanel.getState().isOpen);
});

test('idle time at the end of the session is not replayed', async () => {
  const { next } = await setUp({ first: { ...shop, playheadUs: shop.playheadUs + 200_000_000 } });
  expect(next().input!.session.playheadUs).toBeLessThan(shop.playheadUs + 60_000_000);
  expect(next().input!.session.playheadUs).toBeGreaterThanOrEqual(shop.commands.at(-1)!.atUs);
});

test.each([
  [planOf(3, ['kube-system/Deployment/coredns']), /no workload with a Ready pod/],
  [planOf(0), /no running worker node/],
])('a cluster with nothing to test gets an explanation %#', async (value, text) => {
  const { plan, workers } = await setUp();
  await plan(value);
  expect(screen.getByText(text)).toBeVisible();
  expect(workers).toMatchObject([{ isEnded: true }]);
});

test('a page without workers gets an explanation', async () => {
  await setUp({ openWorker: undefined });
  expect(screen.getByText(/can't run simulations in the background/)).toBeVisible();
});

test('every cause links to a built-in lesson', () => {
  expect(Object.values(LESSONS).filter((id) => !findEntry(id))).toEqual([]);
});
