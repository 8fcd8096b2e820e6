import { EditorView } from '@codemirror/view';
import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp, type App } from '../harness/app.tsx';
import { click, find, press, shows } from '../harness/app/find.ts';
import { store } from '../../src/app/state/index.ts';

async function openFromScenarioMenu(item: string, dialog: string): Promise<HTMLElement> {
  await press(/^Scenario/);
  await click('menuitem', item);
  return find('dialog', dialog);
}

const openEditor = () => openFromScenarioMenu('Build a cluster …', 'Build a cluster');
const openSessions = () => openFromScenarioMenu('Sessions …', 'Sessions');
const fill = (field: HTMLElement, value: string): void => void fireEvent.change(field, { target: { value } });

async function hasNodes(app: App, count: number): Promise<void> {
  await waitFor(() => expect(store().world.byResource.count('nodes')).toBe(count));
  await app.wait(100);
}

const kubectl = async (app: App, line: string) => (await app.command({ type: 'kubectl', line }))!.stdout;

function chooseFile(dialog: HTMLElement, name: string, text: string): void {
  fireEvent.change(dialog.querySelector('input[type=file]')!, { target: { files: [new File([text], name)] } });
}

test("an invalid value is explained at its field, and the cluster can't be started", async () => {
  await openApp();
  const editor = await openEditor();
  const count = within(editor).getByLabelText(/^Number/);
  const group = await find('group', 'Nodes node', editor);
  const start = await find('button', 'Start this cluster', editor);
  for (const [wrong, limit] of [
    ['0', '1–5000'],
    ['1000000', '1–5000'],
    ['some', 'a number'],
  ] as const) {
    fill(count, wrong);
    await shows(limit, group);
    expect(start).toBeDisabled();
    expect(count).toHaveAttribute('aria-invalid', 'true');
  }
  fill(count, '5');
  fill(within(editor).getByLabelText(/^Latency between zones/), '-3');
  await within(editor).findByText('must be a number in 0–10000');
});

test('the form and the YAML edit the same cluster, and starting it keeps the earlier session', async () => {
  const app = await openApp();
  await kubectl(app, 'create namespace before');
  const editor = await openEditor();
  fill(within(editor).getByLabelText(/^Number/), '5');
  fill(within(editor).getByLabelText(/^GPUs/), '2');
  fill(within(editor).getByLabelText(/^Latency between zones/), '30');
  const yaml = EditorView.findFromDOM(await find('textbox', 'YAML', editor))!;
  expect(yaml.state.doc.toString()).toMatch(/count: 5[^]*extended: \{nvidia.com\/gpu: 2\}[^]*crossZoneLatencyMs: 30/);
  yaml.dispatch({ changes: { from: 0, insert: '# mine\nhollow: true\n' } });
  await waitFor(() => expect(within(editor).getByLabelText(/^Hollow nodes/)).toBeChecked());

  await press('Start this cluster', editor);
  await hasNodes(app, 6);
  const gpus = await kubectl(app, "get nodes -o jsonpath='{.items[*].status.allocatable.nvidia\\.com/gpu}'");
  expect(gpus.split(' ')).toHaveLength(5);

  await press(/^Open: Three workers/, await openSessions());
  await hasNodes(app, 4);
  expect(await kubectl(app, 'get namespace before -o name')).toBe('namespace/before\n');
});

test('a file under Sessions is applied as a manifest, started as a cluster, or refused with the reason', async () => {
  const app = await openApp();
  const sessions = await openSessions();
  chooseFile(sessions, 'bad.yaml', 'nodes: 9000');
  await shows('bad.yaml cannot be opened: nodes must be a whole number in 1–5000.', sessions);
  chooseFile(sessions, 'none.yaml', '# later\n');
  await shows('none.yaml is empty.', sessions);
  chooseFile(sessions, 'blue.yaml', 'apiVersion: v1\nkind: Namespace\nmetadata: {name: blue}\n');
  await shows('You created Namespace blue');

  chooseFile(await openSessions(), 'two.yaml', 'nodes: 2\nhollow: true\nzones: [서울, Rack 1]');
  await hasNodes(app, 3);
  expect(await kubectl(app, 'get nodes -L topology.kubernetes.io/zone')).toMatch(
    /node-1 +Ready .* seoul\nnode-2 +Ready .* Rack-1\n/,
  );
});

test('the cluster menu restarts the demo shop on another Kubernetes, and the editor has the same choice', async () => {
  const app = await openApp({ hash: '#start=shop@1.37' });
  await press(/^Scenario: /);
  await click('menuitem', 'Kubernetes v1.37');
  await click('menuitem', 'Kubernetes v1.34');
  await waitFor(() =>
    expect(screen.getByRole('button', { name: /^Scenario: / })).toHaveAccessibleDescription('Kubernetes v1.34'),
  );
  await hasNodes(app, 4);
  expect(await kubectl(app, 'version')).toContain('Server Version: v1.34.');
  expect(await kubectl(app, 'get deployment shop')).toContain('3/3');

  const editor = await openFromScenarioMenu('Build a cluster …', 'Build a cluster');
  expect(await find('combobox', 'Kubernetes version', editor)).toHaveTextContent('v1.34');
});
