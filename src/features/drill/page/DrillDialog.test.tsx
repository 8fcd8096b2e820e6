import { act, fireEvent, render, screen, within } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { useStore } from 'zustand';
import { openStore } from '../../../../tests/harness/component.ts';
import { ManualWorker } from '../../../../tests/harness/manual-worker.ts';
import { connectConcurrently, type TabOptions } from '../../../../tests/harness/tab.ts';
import type { DrillPlan, DrillReply, DrillRequest, FailureOutcome, Finding } from '../logic/types.ts';
import { shop, type SimulationCommand } from '../../../protocol/index.ts';
import { findEntry } from '../../lesson/page/course/catalog.ts';
import { pageState, setPage, useCurrentActivity, type Store } from '../../../app/state/index.ts';
import { DrillDialog } from './DrillDialog.tsx';
import { FailureBar } from './FailureBar.tsx';
import { LESSONS } from './merged-findings.ts';
import { openDrill } from './open.ts';
import { drill } from './page-drill.ts';
import { showsFailure } from './visit.ts';
import { drillTexts } from '../text/index.ts';

const SHOP = 'default/shop';
const scale: SimulationCommand = { type: 'kubectl', line: 'scale deployment shop --replicas=4' };
const finding: Finding = {
  cause: 'one-node',
  object: 'default/Deployment/shop',
  services: [SHOP],
  fix: { before: 'replicas: 3', after: 'replicas: 4', commands: [scale] },
};
const planOf = (nodes: number, services: DrillPlan['services'] = { [SHOP]: 3, 'default/cart': 2 }): DrillPlan => ({
  failures: Array.from({ length: nodes }, (_, index) => ({ kind: 'node', target: `node-${index + 1}` })),
  services,
  notReady: [],
});

const shownFailure = ({ activity: { current } }: Store) => (current.kind === 'drill' ? current.outcome : undefined);

function Page() {
  const { dialog } = useStore(pageState);
  const { kind } = useCurrentActivity();
  return [kind === 'drill' && <FailureBar key="bar" />, dialog === 'drill' && <DrillDialog key="dialog" />];
}

const press = (name: string | RegExp) => act(async () => void fireEvent.click(screen.getByRole('button', { name })));
const openTab = (name: RegExp) => fireEvent.mouseDown(screen.getByRole('tab', { name }));
const rows = () => screen.getAllByRole('rowgroup').slice(1);

async function setUp(options: TabOptions = {}) {
  const workers: ManualWorker<DrillRequest, DrillReply>[] = [];
  const openWorker = () => workers[workers.push(new ManualWorker()) - 1] as unknown as Worker;
  const tab = await openStore({ first: shop, connect: connectConcurrently, openWorker, ...options });
  await drillTexts.load();
  onTestFinished(() => (drill.clear(), setPage({ dialog: null })));
  render(<Page />);
  await act(async () => openDrill());
  const next = () => workers.find(({ input, isEnded }) => input && !isEnded)!;
  const reply = (answer: (request: DrillRequest) => DrillReply) =>
    act(async () => {
      const worker = next();
      worker.finish(answer(worker.input!));
    });
  /** Answers a waiting failure, in which `names` go from 3 ready endpoints to `least` and then to `after`. */
  const fail = (least: number, after: number, more: Partial<FailureOutcome> = {}, names = [SHOP]) =>
    reply((request) => {
      if (request.step !== 'failure') throw new Error(`Expected a failure, not ${request.step}.`);
      const startUs = request.session.playheadUs;
      const atUs = startUs + 2_000_000;
      const command = { type: 'fault', fault: 'power-off', target: request.failure.target } as const;
      const service = { before: 3, least, after, secondsWithout: least > 0 ? 0 : 350, run: 0, atUs };
      const services = Object.fromEntries(names.map((name) => [name, service]));
      const rest = { services, pending: [], findings: [], runs: [[{ atUs: startUs, command }]], startUs, atUs };
      return { step: 'failure', outcome: { ...request.failure, ...rest, ...more } };
    });
  const plan = (value: DrillPlan) => reply(() => ({ step: 'plan', plan: value }));
  return { ...tab, workers, next, reply, fail, plan };
}

test('rows fill in worst first, a crash fails only its row, and Cancel keeps a partial report', async () => {
  const { store, until, workers, next, fail, plan } = await setUp();
  await until(() => store.playback.getState().clock.paused);
  await plan(planOf(12, { [SHOP]: 3, 'default/cart': 2, 'default/old': 0 }));
  const poolSize = workers.length;
  expect(poolSize).toBeGreaterThan(1);
  await fail(2, 3);
  expect(screen.getByRole('heading', { name: 'No outage found so far' })).toBeVisible();
  await fail(0, 3);
  const message = '0/3 nodes are available: 1 node(s) were unschedulable, 2 Insufficient cpu.';
  await fail(0, 0, {
    pending: [{ workload: finding.object, count: 3, countRange: [2, 3], state: 'unschedulable', message }],
    blocked: { pods: ['default/shop-1'], budgets: ['default/shop'] },
  });
  expect(workers).toHaveLength(poolSize);
  expect(rows()[0]).toHaveTextContent("Outage Doesn't recover 0 of 3 ready");
  expect(rows()[0]).toHaveTextContent('2–3 pods of shop stay Pending: not enough free CPU');
  expect(rows()[0]).toHaveTextContent('never finishes: PodDisruptionBudget shop blocks the eviction of shop-1');
  expect(rows()[1]).toHaveTextContent('Outage Lasts 5 min 50 s Then 3 of 3 ready');
  expect(rows()).toHaveLength(2);
  expect(screen.getByText('Already not Ready before any failure: 1 Service')).toBeVisible();

  await act(async () => next().crash('invariant failed'));
  expect(rows()[0]).toHaveTextContent('No result: the simulation crashed. invariant failed');
  expect(screen.getByText('Tried 3 of 12 failures…')).toBeVisible();
  await press('Cancel');
  expect(workers.every(({ isEnded }) => isEnded)).toBe(true);
  expect(screen.getByText(/This report is partial: 3 of 12/)).toBeVisible();
  await press('Try again');
  for (let left = 9; left > 0; left--) await fail(3, 3);
  expect(screen.getByRole('heading', { name: /^1 of 2 Services has an outage in at least one/ })).toBeVisible();
  expect(workers.every(({ isEnded }) => isEnded)).toBe(true);
  await press('Close');
  await until(() => !store.playback.getState().clock.paused);
});

test('a large report keeps a few columns and rows, and can show any one Service', async () => {
  const { fail, plan } = await setUp();
  const names = Array.from({ length: 40 }, (_, index) => `default/app-${index + 10}`);
  await plan(planOf(25, Object.fromEntries(names.map((name) => [name, 3]))));
  await fail(0, 0, {}, names);
  for (let left = 24; left > 0; left--) await (left > 20 ? fail(2, 3, {}, names) : fail(1, 1, {}, names.slice(0, 1)));
  expect(document.querySelectorAll('thead th')).toHaveLength(8);
  expect(document.querySelectorAll('tbody')).toHaveLength(20);
  expect(screen.getByText('Show 29 more')).toBeVisible();
  fireEvent.click(screen.getByText('Show all 25 failures'));
  expect(screen.getAllByText(/^33 other Services lose endpoints for a while/)).toHaveLength(4);
  fireEvent.click(screen.getByText('Show fewer'));
  fireEvent.change(screen.getByLabelText('Service to show'), { target: { value: 'default/app-49' } });
  expect(document.querySelector('thead')).toHaveTextContent('Failuredefault/app-49');
  expect(document.querySelectorAll('tbody')).toHaveLength(1);
});

test("each row opens from the drill's cluster, which stays as it was, and the report notices later changes", async () => {
  const { store, until, workers, fail, plan } = await setUp();
  const { commands } = store.session.file;
  const place = store.session.saved.present;
  await plan(planOf(2));
  await fail(0, 3);
  await fail(1, 1);
  const count = workers.length;
  for (const node of ['node-1', 'node-2']) {
    await press(`Show on stage: Node ${node} loses power`);
    await until(() => shownFailure(store)?.target === node && store.world.poweredOff.count('') > 0);
    expect(store.world.poweredOff.keys('')).toEqual([node]);
    expect(store.selection.getState().selected?.key).toBe(node === 'node-1' ? `services/${SHOP}` : 'nodes/node-2');
    expect(store.playback.getState()).toMatchObject({ nowUs: shownFailure(store)!.atUs, clock: { paused: true } });
    await press('Back to the report');
    expect(screen.queryByRole('alert')).toBeNull();
    expect(screen.getByRole('button', { name: `Show on stage: Node ${node} loses power` })).toHaveFocus();
  }
  await press('Close');
  await press('Back to my cluster');
  await until(() => !showsFailure());
  expect([store.session.saved.present, store.session.file.commands]).toEqual([place, commands]);

  for (const [line, alerts] of [['get pods', 0] as const, ['delete service shop', 1] as const]) {
    void store.act({ type: 'kubectl', line }).catch(() => {});
    await act(async () => openDrill());
    expect(screen.queryAllByText(/out of date/)).toHaveLength(alerts);
    await press('Close');
  }
  expect(workers).toHaveLength(count);
});

test('a finding is listed once, and its change is compared before it reaches the cluster', async () => {
  const { store, until, reply, fail, plan } = await setUp();
  await plan(planOf(2));
  await fail(0, 0, { findings: [finding] });
  await fail(0, 3, { findings: [finding, { ...finding, cause: 'one-zone' }] });
  openTab(/Causes and fixes \(2\)/);
  expect(screen.getByRole('article')).toHaveTextContent('Node node-1 loses power, Node node-2 loses power');
  await press('Try this change');
  await reply((request) => {
    expect(request).toMatchObject({ step: 'fix', commands: [scale] });
    const { commands, playheadUs } = request.session;
    const log = [...commands, { atUs: playheadUs, command: scale }];
    return { step: 'fix', session: { ...request.session, commands: log, playheadUs: playheadUs + 5_000_000 } };
  });
  await plan(planOf(2));
  await fail(2, 3);
  expect(screen.getByRole('button', { name: 'Apply to the simulation' })).toBeDisabled();
  await fail(2, 3);
  expect(within(screen.getByRole('region', { name: 'After' })).getByRole('heading')).toHaveTextContent(
    /^No outage found$/,
  );
  expect(screen.getByText('Results that changed: 2 better, 0 worse.')).toBeVisible();
  const replicas = () => store.world.object('deployments/default/shop')?.object['spec'].replicas;
  const place = store.session.saved.present;
  expect(replicas()).toBe(3);
  await press('Apply to the simulation');
  await until(() => replicas() === 4 && !drill.state.getState().trial);
  expect(store.session.saved.present).toBe(place);
  expect(screen.getByRole('heading', { name: 'No outage found' })).toBeVisible();
  expect(screen.getByText('replicas: 4')).toBeInTheDocument();
});

test('a change is applied as commands if the log has grown, and a Service with more replicas is not worse off', async () => {
  const { store, until, reply, fail, plan } = await setUp();
  await plan(planOf(1));
  await fail(3, 3, { findings: [finding] });
  openTab(/Causes and fixes/);
  await press('Try this change');
  await reply(({ session }) => {
    const commands = [...session.commands, { atUs: session.playheadUs, command: scale }];
    return { step: 'fix', session: { ...session, commands } };
  });
  await plan(planOf(1));
  await fail(3, 3, { services: { [SHOP]: { before: 4, least: 3, after: 3, secondsWithout: 0, run: 0, atUs: 0 } } });
  expect(screen.getByText('No result got better or worse.')).toBeVisible();
  const read = { type: 'kubectl', line: 'get pods' } as const;
  void store.act(read).catch(() => {});
  await until(() => store.session.file.commands.length > shop.commands.length);
  await press('Apply to the simulation');
  await until(() => store.notices.getState().notices.some(({ key }) => key === 'done'));
  expect(store.session.file.commands.slice(-2).map(({ command }) => command)).toEqual([read, scale]);
});

test('a row leads with an outage that has no column, and explains paused evictions once', async () => {
  const { fail, plan } = await setUp();
  const names = Array.from({ length: 8 }, (_, index) => `default/app-${index}`);
  await plan(planOf(2, Object.fromEntries(names.map((name) => [name, 3]))));
  await fail(0, 0, {}, names.slice(0, 7));
  const pods = { workload: finding.object, count: 2, message: '' };
  const paused = { ...pods, state: 'not-evicted', reason: 'evictions-paused' } as const;
  await fail(0, 3, { pending: [paused, paused, { ...pods, state: 'terminating' }] }, names.slice(7));
  expect(rows()[1]).toHaveTextContent(/Show on stagedefault\/app-7: Outage/);
  expect(screen.getByText(/pauses evictions/)).toHaveTextContent('pods on them (4)');
  expect(rows()[1]).toHaveTextContent('node.kubernetes.io/out-of-service');
});

test('idle time at the end of the session is not replayed', async () => {
  const { next } = await setUp({ first: { ...shop, playheadUs: shop.playheadUs + 200_000_000 } });
  expect(next().input!.session.playheadUs).toBeLessThan(shop.playheadUs + 60_000_000);
  expect(next().input!.session.playheadUs).toBeGreaterThanOrEqual(shop.commands.at(-1)!.atUs);
});

test('a cluster without a Service of its own gets an explanation', async () => {
  const { plan, workers } = await setUp();
  await plan(planOf(3, { 'kube-system/kube-dns': 2 }));
  expect(screen.getByRole('alert')).toHaveTextContent('This cluster has no Service');
  expect(workers).toMatchObject([{ isEnded: true }]);
});

test('on a narrow screen, a row opens without the inspector', async () => {
  const { store, until, fail, plan } = await setUp();
  await plan(planOf(1));
  await fail(0, 3);
  const narrow = vi.spyOn(globalThis, 'matchMedia').mockReturnValue({ matches: true } as MediaQueryList);
  onTestFinished(() => narrow.mockRestore());
  await press('Show on stage: Node node-1 loses power');
  await until(showsFailure);
  expect(store.selection.getState().selected).toBeFalsy();
});

test('a cluster without a running worker node gets an explanation', async () => {
  await (await setUp()).plan(planOf(0));
  expect(screen.getByRole('alert')).toHaveTextContent('no running worker node');
});

test('a page without workers gets an explanation', async () => {
  await setUp({ openWorker: undefined });
  expect(screen.getByRole('alert')).toHaveTextContent("can't run simulations in the background");
});

test('every cause links to a built-in lesson', () => {
  expect(Object.values(LESSONS).filter((id) => !findEntry(id))).toEqual([]);
});
