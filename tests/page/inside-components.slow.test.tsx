import { screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp, phone, type App, type AppOptions } from '../harness/app.tsx';
import { click, find, press, shows } from '../harness/app/find.ts';
import { select } from '../harness/app/select.ts';
import { webAndHugePod } from '../harness/scenario-manifests.ts';

async function openWithPods(options?: AppOptions): Promise<App> {
  const app = await openApp(options);
  await app.command({ type: 'speed', speed: 20 });
  await app.command({ type: 'apply', manifest: webAndHugePod });
  return app;
}

async function openInside(app: App, component: HTMLElement, tab = 'Inside'): Promise<void> {
  component.focus();
  await app.user.keyboard('{Enter}');
  await click('tab', tab);
}

async function unfold(app: App, text: string): Promise<HTMLElement> {
  const fold = await select('.inside__fold', text);
  await app.user.click(fold.querySelector('summary')!);
  return fold;
}

const findActor = (name: string) => select(`[data-target="actor ${name}"]`);
const texts = (elements: Iterable<Element>): string[] => [...elements].map((element) => element.textContent);

test("kube-scheduler shows each plugin's score for a scheduled pod, and why another is unschedulable", async () => {
  const app = await openWithPods();
  await openInside(app, await findActor('control-plane/kube-scheduler'));
  const unschedulable = await select('.inside .queue', 'Unschedulable');
  await shows('NodeResourcesFit', unschedulable);
  expect(unschedulable).toHaveTextContent('huge');
  await click('combobox', 'Decision for');
  await app.user.click((await screen.findAllByRole('option', { name: /web-.* → node-/ }))[0]);
  await press('Scores by plugin …', await select('.inside'));
  const dialog = await find('dialog', /Nodes and plugins for default\/web-/);
  const columns = texts(within(dialog).getAllByRole('columnheader'));
  expect(columns.slice(0, 4)).toEqual(['Node', 'Filter', 'Total', 'TaintToleration ×3']);
  // Each total is the sum of the plugins' scores, and the chosen node has the highest.
  const rows = [...dialog.querySelectorAll('tbody tr')].map((row) => texts(row.children));
  const totals = rows.filter((row) => row[1] === ' fits').map((row) => row.slice(2).map(Number));
  expect(totals).toHaveLength(3);
  for (const [total, ...parts] of totals) expect(parts.reduce((sum, part) => sum + part, 0)).toBe(total);
  expect(rows[0][0]).toMatch(/^node-\dchosen$/);
  expect(totals[0][0]).toBe(Math.max(...totals.map(([total]) => total)));
  expect(rows.at(-1)![1]).toContain('TaintToleration node(s) had untolerated taint');

  const pod = /default\/(web-[\w-]+?-\w{5})\b/.exec(dialog.querySelector('caption')!.textContent)![1];
  await press('Close', dialog.querySelector<HTMLElement>('.dialog__buttons')!);
  await press('Open the Capacity view', await select('.inside'));
  await shows(`Assigned to ${rows[0][0].replace('chosen', '')}: ${pod}`, await find('figure', 'Capacity view'));
});

test("kube-controller-manager shows each controller's desired state, actual state and recent syncs", async () => {
  const app = await openWithPods();
  await openInside(app, await findActor('control-plane/kube-controller-manager'));
  const deployments = await unfold(app, 'deployment-controller');
  const rows = () => [...deployments.querySelectorAll('tbody tr')].map((row) => texts(row.children).join(' '));
  await waitFor(() => expect(rows().toSorted()).toEqual(['default/web 3 3', 'kube-system/coredns 2 2']));
  expect(deployments.querySelectorAll('.syncs li').length).toBeGreaterThan(0);
});

test('the kubelet shows its pod workers with their probes, in Korean, on a phone', async () => {
  const app = await openWithPods({ language: 'ko', size: phone });
  // A node's card on a phone has no room for its components, but the text view lists them.
  await app.user.keyboard('t');
  await openInside(app, await find('button', /kubelet/, await find('list', 'node-1의 컴포넌트')), '내부');
  const worker = await unfold(app, 'web-');
  await shows('nginx readiness: success', worker);
  expect(worker).toHaveTextContent('7초마다');
});

test('kube-proxy shows the rules that it wrote for a Service', async () => {
  const app = await openWithPods();
  await openInside(app, await findActor('node-1/kube-proxy'));
  const service = await unfold(app, 'default/kubernetes');
  const rules = await find('list', 'Rules of default/kubernetes as iptables-save prints them', service);
  await shows('-j DNAT --to-destination 172.18.0.2:6443', rules);
  expect(within(rules).getAllByRole('listitem')[0].textContent).toMatch(
    /^-A KUBE-SERVICES -d 10\.96\.0\.1\/32 .* -j KUBE-SVC-NPX46M4PTMTKRN6Y$/,
  );
});
