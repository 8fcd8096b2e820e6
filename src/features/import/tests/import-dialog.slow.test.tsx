import { act, fireEvent, render, screen, waitFor } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { afterEach, expect, test, vi } from 'vitest';
import { useStore } from 'zustand';
import { openStore } from '../../../../tests/harness/component.ts';
import { folderEntry } from '../../../../tests/harness/folder-entry.ts';
import { ManualWorker } from '../../../../tests/harness/manual-worker.ts';
import { freshSession, workers as equalNodes } from '../../../protocol/index.ts';
import type { ImportReply, ImportRequest, ImportResult, ImportSummary } from '../logic/types.ts';
import { contributions } from '../../../app/feature-api/index.ts';
import { navigate, pageState } from '../../../app/state/index.ts';
import { useFileDrop } from '../../../app/shell/useFileDrop.ts';
import { usePageDrop } from '../../../app/shell/files/usePageDrop.ts';
import { useLessonInput } from '../../lesson/page/open/useLessonInput.ts';
import { runner } from '../page/editor/run.ts';
import { ImportDialog } from '../page/ImportDialog.tsx';
import { yamlPanel } from '../page/open.ts';
import { openImport } from '../page/open-import.ts';
import type {} from '../page/Preview.tsx';
import { enterLesson } from '../../lesson/page/open/activity.ts';
import { importTexts } from '../text/index.ts';

vi.setConfig({ testTimeout: 60_000 });

class FakeWorker extends ManualWorker<ImportRequest, ImportReply, ImportReply> {
  reply(reply: ImportReply | { readonly type: 'heartbeat' }): void {
    act(() => {
      if (reply.type === 'heartbeat') this.send(reply);
      else if (reply.type === 'planned') this.report(reply);
      else this.finish(reply);
    });
  }
}

const pod = (image: string): string =>
  `apiVersion: v1\nkind: Pod\nmetadata: {name: api}\nspec: {containers: [{name: api, image: "${image}"}]}\n`;
const ownApp = pod('ghcr.io/acme/api:1');
const dump = 'apiVersion: v1\nitems:\n- kind: Node\n  metadata:\n    uid: 1a\nkind: List\n';
const api = { kind: 'Pod', namespace: 'shop', name: 'api' };
const summary: ImportSummary = {
  found: [{ kind: 'Pod', count: 3 }],
  kustomizations: [],
  images: ['ghcr.io/acme/api:1'],
  added: [{ kind: 'Namespace', name: 'shop' }],
  kubernetesVersion: '1.32',
  dumpVersion: '1.30',
  secretsReplaced: 2,
  limitations: [{ code: 'newer-field', object: api, detail: 'spec.resources' }],
  problems: [],
};
const session = freshSession('imported');
const result: ImportResult = { session, summary, readyPods: 3, notReady: [] };

function Page() {
  usePageDrop();
  useLessonInput();
  const { handlers } = useFileDrop();
  const dialog = useStore(pageState, (state) => state.dialog);
  return (
    <>
      <main {...handlers} />
      {dialog === 'import' && <ImportDialog />}
    </>
  );
}

afterEach(() => (navigate({ dialog: null }), yamlPanel.setState(undefined), runner.close()));

async function openPage() {
  const tab = await openStore();
  const workers: FakeWorker[] = [];
  const prefetch = vi.fn();
  Object.assign(tab.store.options, { prefetch, openWorker: () => workers[workers.push(new FakeWorker()) - 1] });
  await importTexts.load();
  render(<Page />);
  const asked = async (index: number): Promise<FakeWorker> => {
    await waitFor(() => expect(workers[index]?.inputs).toHaveLength(1));
    return workers[index]!;
  };
  return { ...tab, workers, prefetch, asked };
}

async function openPlanned(changes: Partial<ImportSummary> = {}) {
  const page = await openPage();
  await act(() => openImport([new File([dump], 'dump.yaml')]));
  const worker = await page.asked(0);
  worker.reply({ type: 'heartbeat' });
  worker.reply({ type: 'planned', summary: { ...summary, ...changes }, session });
  return { ...page, worker };
}

const click = (name: string) => userEvent.click(screen.getByRole('button', { name }));
const drop = (files: File[], folder?: FileSystemEntry) =>
  fireEvent.drop(screen.getByRole('main'), {
    dataTransfer: { types: ['Files'], files, items: folder ? [{ webkitGetAsEntry: () => folder }] : [] },
  });

test('the summary comes before any change, and Import opens the result as a new session', async () => {
  const { store, worker, prefetch } = await openPlanned();
  expect(prefetch).toHaveBeenCalledWith(session);
  expect(screen.getByRole('region', { name: 'Summary' })).toHaveTextContent(
    /Found 3 objects.*will be added.*Namespace shop.*2 Secrets.*Pod shop\/api spec.resources needs a newer Kubernetes/,
  );
  worker.reply({ type: 'imported', result });
  expect(screen.getByRole('status')).toHaveTextContent('All 3 pods become Ready.');
  expect(store.session.wanted.seed).not.toBe('imported');
  const runDrill = vi.spyOn(contributions('afterImport')[0]!, 'run');
  await click('Import and run failure drill');
  expect(store.session.wanted.seed).toBe('imported');
  expect(pageState.getState().dialog).toBeNull();
  expect(runDrill).toHaveBeenCalledOnce();
});

test('Import can be pressed during the trial, and what the trial finds is then reported in a notice', async () => {
  const { store, worker } = await openPlanned();
  await click('Import');
  expect(screen.getByRole('progressbar')).toBeVisible();
  worker.reply({ type: 'imported', result: { ...result, notReady: [{ pod: api, message: 'Insufficient cpu' }] } });
  expect(store.session.wanted.seed).toBe('imported');
  expect(store.notices.getState().notices.at(-1)?.params['message']).toContain("1 pod doesn't become Ready");
});

test('a large cluster opens without waiting for its trial, which runs afterward', async () => {
  const { store, worker, asked, until, workers } = await openPlanned();
  const large = freshSession('large', equalNodes({ count: 21 }));
  worker.reply({ type: 'planned', summary, session: large });
  await click('Import');
  expect([store.session.wanted.seed, worker.isEnded]).toEqual(['large', true]);
  await until(() => workers.length > 1);
  (await asked(1)).reply({
    type: 'imported',
    result: { ...result, notReady: [{ pod: api, message: 'Insufficient cpu' }] },
  });
  expect(store.notices.getState().notices.at(-1)?.params['message']).toContain("1 pod doesn't become Ready");
});

test('Cancel ends the worker and changes nothing', async () => {
  const { store, worker } = await openPlanned();
  await click('Import');
  await click('Cancel');
  expect(worker.isEnded).toBe(true);
  worker.reply({ type: 'imported', result });
  expect(store.session.wanted.seed).not.toBe('imported');
});

test('other options are tried in a new worker, and an invalid field blocks the import', async () => {
  const changes = { cluster: { nodes: 6, zones: 3 }, kustomizations: ['dev', 'prod'] };
  const { worker, workers } = await openPlanned(changes);
  worker.reply({ type: 'imported', result: { ...result, summary: { ...summary, ...changes } } });
  const cluster = screen.getByRole('combobox', { name: 'Cluster' });
  expect(cluster).toHaveDisplayValue('Same as the dump: 6 nodes in 3 zones');
  await userEvent.selectOptions(cluster, 'Custom…');
  await userEvent.selectOptions(screen.getByRole('combobox', { name: 'Kustomization' }), 'prod');
  const memory = screen.getByRole('textbox', { name: 'Memory per node' });
  fireEvent.change(memory, { target: { value: '16' } });
  expect(memory).toHaveAccessibleDescription(/with a unit/);
  expect(screen.getByRole('button', { name: 'Import' })).toBeDisabled();
  fireEvent.change(memory, { target: { value: '16Gi' } });
  expect(screen.getByRole('status')).not.toHaveTextContent('become Ready');
  const options = { shape: { nodes: 3, zones: 3, cpu: '4', memory: '16Gi' }, kustomization: 'prod' };
  await waitFor(() => expect(workers.at(-1)!.inputs).toMatchObject([{ options }]));
});

test('refused objects take one line, and the details name each with its file and line', async () => {
  const problem = { object: api, path: 'app.yaml', line: 7, message: 'spec.containers: Required value' };
  await openPlanned({ problems: Array.from({ length: 300 }, () => problem) });
  const [first] = screen.getAllByText('Pod shop/api (app.yaml, line 7)');
  expect(first).not.toBeVisible();
  await userEvent.click(screen.getByText("300 items can't be imported"));
  expect(first).toBeVisible();
  expect(screen.getByRole('button', { name: 'Show more (250 left)' })).toBeVisible();
});

test('a refusal says what to do, and a crash can be tried again', async () => {
  const { worker, asked } = await openPlanned();
  act(() => worker.crash('out of memory'));
  expect(screen.getByRole('alert')).toHaveTextContent('Nothing was changed. out of memory');
  await click('Try again');
  (await asked(1)).reply({ type: 'refused', refusal: { code: 'helm-chart', problems: [] } });
  expect(screen.getByRole('dialog')).toHaveTextContent(/This is a Helm chart.*helm template my-app/);
});

test.each([
  ['an app with its own image', 'editor', () => drop([new File([ownApp], 'app.yaml')])],
  ['a dump', 'dialog', () => drop([new File([dump], 'dump.yaml')])],
  ['a folder', 'editor', () => drop([], folderEntry('k8s', { 'a.yaml': pod('nginx') }))],
])('%s that is dropped on the stage opens in the %s, and leaves the open cluster alone', async (_, where, dropIt) => {
  const { store, asked } = await openPage();
  dropIt();
  await asked(0);
  expect([pageState.getState().dialog, yamlPanel.getState()]).toEqual(
    where === 'dialog' ? ['import', undefined] : [null, 'open'],
  );
  expect(store.session.file.commands).toEqual([]);
});

test.each([
  ['an example', pod('nginx'), null, 'import'],
  ['a manifest that fails', 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, namespace: shop}', null, 'import'],
  ['any manifest in a lesson', ownApp, 'pods', undefined],
])('%s is applied, and outside a lesson its notice offers the import', async (_, manifest, lesson, label) => {
  const { store, until } = await openPage();
  enterLesson(lesson);
  drop([new File([manifest], 'a.yaml')]);
  await waitFor(() => expect(store.session.file.commands).toMatchObject([{ command: { manifest } }]));
  const notice = () => store.notices.getState().notices.find(({ code }) => code?.includes('a.yaml'));
  await until(() => notice() !== undefined);
  await waitFor(() => expect(notice()?.action?.label).toBe(label));
});
