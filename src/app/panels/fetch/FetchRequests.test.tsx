import { fireEvent, render, screen } from '@testing-library/react';
import { afterEach, expect, test, vi } from 'vitest';
import { openStore } from '../../../../tests/harness/component.ts';
import { loadTexts } from '../../i18n/index.ts';
import { FetchRequests } from './FetchRequests.tsx';
import { replayed } from '../../../../tests/harness/wait.ts';

const CONFIG = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: fetched}\n';

afterEach(() => void vi.unstubAllGlobals());

async function openTerminal() {
  const fetch = vi.fn(async (url: string, { signal }: RequestInit) => {
    if (url.endsWith('/slow')) await new Promise((_, reject) => signal!.addEventListener('abort', reject));
    if (url.endsWith('/busy')) return new Response('', { status: 429 });
    return url.endsWith('/missing') ? new Response('', { status: 404 }) : new Response(CONFIG);
  });
  vi.stubGlobal('fetch', fetch);
  const { store, until } = await openStore();
  await loadTexts();
  store.clock({ type: 'speed', speed: 100 });
  render(<FetchRequests />);
  const records = () => store.transcript.getState().records;
  const shown = (from = 0): string =>
    records()
      .slice(from)
      .flatMap(({ kind, text }) => (kind === 'stdout' || kind === 'stderr' ? text : []))
      .join('');
  const asked = (): Promise<void> => until(() => screen.queryByRole('dialog') !== null);
  /** Types a line, presses the dialog's button if there is one, and returns the output. */
  const run = async (line: string, button?: string): Promise<string> => {
    const from = records().length;
    store.type(`${line}\n`);
    if (button !== undefined) {
      await asked();
      fireEvent.click(screen.getByRole('button', { name: button }));
    }
    await until(() => records().length > from && records().at(-1)!.kind === 'prompt');
    return shown(from);
  };
  return { store, until, fetch, run, asked, shown };
}

test('asks once for each host, on nodes too, and explains a failure', async () => {
  const { fetch, run } = await openTerminal();
  const apply = 'kubectl apply -f https://one.example.com/a.yaml';
  expect(await run(apply, 'Cancel')).toContain('Fetching from one.example.com was canceled');
  expect(fetch).not.toHaveBeenCalled();
  expect(await run(apply, 'Allow and fetch')).toBe('configmap/fetched created\n');
  expect(await run('curl -sLO https://one.example.com/b.yaml && cat b.yaml')).toBe(CONFIG);
  expect(await run('ssh node-1 wget -qO- https://one.example.com/c.yaml')).toBe(CONFIG);
  expect(await run('ssh control-plane kubectl delete -f https://one.example.com/a.yaml')).toContain('deleted');
  expect(await run('kubectl apply -f https://one.example.com/missing')).toMatch(/404 Not Found.*\n.*Check the URL/);
  expect(await run('curl -sO https://one.example.com/missing; echo $?; ls missing')).toMatch(/404\n.*\n22\nls:/);
  expect(await run('curl https://two.example.com/a.yaml', 'Cancel')).toContain('was canceled');
  expect(await run('kubectl apply -f https://one.example.com/busy')).toMatch(/429.*\n.*Try again in a few minutes/);
  expect(fetch).toHaveBeenCalledTimes(7);
});

test('replays use the logged text, and undo removes a line together with its file', async () => {
  const { store, until, fetch, run, shown } = await openTerminal();
  await run('curl -s https://three.example.com/a.yaml | kubectl create -f -', 'Allow and fetch');
  const { epoch } = store.transcript.getState();
  store.start(JSON.parse(JSON.stringify(store.session.file)));
  await until(() => store.transcript.getState().epoch !== epoch && shown().includes('configmap/fetched created'));
  const undone = replayed(store.branches.undo());
  await until(() => !store.session.file.commands.some(({ command }) => 'terminal' in command));
  await undone;
  expect(screen.queryByRole('dialog')).toBeNull();
  expect(fetch).toHaveBeenCalledTimes(1);
});

test('Ctrl+C cancels a fetch, and a reopened session asks even for an allowed host', async () => {
  const { store, until, fetch, asked } = await openTerminal();
  store.type('curl https://four.example.com/slow\n');
  await asked();
  fireEvent.click(screen.getByRole('button', { name: 'Allow and fetch' }));
  await until(() => fetch.mock.calls.length === 1);
  screen.getByRole('progressbar', { name: 'Fetching from four.example.com…' });
  const waiting = store.session.file;
  store.type('\u0003');
  await until(() => fetch.mock.calls[0]![1].signal!.aborted);
  expect(screen.queryByRole('dialog')).toBeNull();
  store.start(waiting);
  await asked();
  screen.getByText(/A command in this session is waiting/);
  expect(fetch).toHaveBeenCalledTimes(1);
});
