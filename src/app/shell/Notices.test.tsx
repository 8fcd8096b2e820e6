import { act, fireEvent, render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, onTestFinished, test, vi } from 'vitest';
import { openStore } from '../../../tests/harness/component.ts';
import { configMaps } from '../../../tests/harness/config-maps.ts';
import type { Language } from '../i18n/index.ts';
import { notifySessionEvent } from '../state/notices/session-notices.ts';
import { Notices } from './Notices.tsx';

test('a refused command is shown as an alert until it is closed', async () => {
  const { store, until } = await openStore();
  render(<Notices presenting={false} />);
  const line = 'kubectl delete pod missing';
  void store.actAndNotify({ type: 'kubectl', line }, line);
  await until(() => store.notices.getState().notices.some(({ tone }) => tone === 'error'));
  expect(screen.getByRole('alert')).toHaveTextContent('pods "missing" not found');

  await userEvent.click(screen.getByRole('button', { name: 'Close' }));
  expect(store.notices.getState().notices).toEqual([]);
});

test.each([
  ['en', 'stop', 'kube-apiserver', /couldn't reach the API server\. Start kube-apiserver, and then try again\.$/],
  ['ko', 'stop', 'kube-apiserver', /^API 서버에 연결할 수 없어 .* kube-apiserver를 시작한 다음/],
  ['en', 'stop', 'etcd', /the API server couldn't reach etcd\. Start etcd,/],
  ['en', 'freeze', 'etcd', /the API server couldn't reach etcd\. Unfreeze etcd,/],
  ['en', 'power-off', 'control-plane', /couldn't reach the API server\. Power on control-plane,/],
] as const)('a failed command names the outage and its repair (%s, %s %s)', async (language, fault, target, text) => {
  const { store, until } = await openStore({ language });
  store.clock({ type: 'speed', speed: 100 });
  await until(() => store.world.object('nodes/control-plane') !== undefined);
  void store.act({ type: 'fault', fault, target });
  const faultUs = store.playback.getState().nowUs;
  await until(() => store.playback.getState().nowUs > faultUs + 5_000_000);
  const line = 'kubectl scale deployment/coredns -n kube-system --replicas=3';
  void store.actAndNotify({ type: 'kubectl', line }, line);
  await until(() => store.notices.getState().notices.some(({ failed }) => failed));
  render(<Notices presenting={false} />);
  expect(screen.getByText(text)).toBeVisible();
  expect(screen.getByText(/^error: no objects passed to scale/)).not.toBeVisible();
});

/** Applies a manifest as a dropped file is applied, and waits for the error notice. */
async function applyAndFail(manifest: string, language: Language = 'en') {
  const { store, until } = await openStore({ language });
  const code = 'kubectl apply -f app.yaml';
  const isShown = (tone: string): boolean =>
    store.notices.getState().notices.some((notice) => notice.tone === tone && notice.code === code);
  store.clock({ type: 'speed', speed: 100 });
  void store.actAndNotify({ type: 'apply', manifest }, code);
  await until(() => isShown('error'));
  // Rendered afterward, so that the notice doesn't have to fade in.
  render(<Notices presenting={false} />);
  const retry = async (name: string): Promise<void> => {
    await userEvent.click(screen.getByRole('button', { name }));
    await until(() => isShown('done'));
    expect(isShown('error')).toBe(false);
  };
  return { retry, exists: (key: string) => until(() => store.world.object(key) !== undefined) };
}

test('40 errors become one summary, with details on request and a button that creates the namespace', async () => {
  const { retry, exists } = await applyAndFail(configMaps(40, 'shop'));
  expect(screen.getByText('40 objects were refused: namespace not found.')).toBeVisible();
  const details = screen.getByText(/namespaces "shop" not found/);
  expect(details).not.toBeVisible();
  await userEvent.click(screen.getByText('Details'));
  expect(details).toBeVisible();
  expect(details.textContent.split('\n')).toHaveLength(40);

  await retry('Create namespace “shop” and apply again');
  await exists('configmaps/shop/part-39');
});

test('the summary counts each reason, and the objects that were applied', async () => {
  const unknown = '---\n{apiVersion: example.com/v1, kind: Widget, metadata: {name: a}}\n';
  await applyAndFail(configMaps(2, 'a') + unknown + configMaps(1, 'b') + configMaps(1, 'default'));
  const summary = '4 objects were refused: namespace not found (3), unknown kind (1). 1 other object was applied.';
  expect(screen.getByText(summary)).toBeVisible();
  expect(screen.getByRole('button', { name: 'Create 2 namespaces and apply again' })).toBeVisible();
});

test('a manifest that defines its namespace last only has to be applied again', async () => {
  const namespace = '---\n{apiVersion: v1, kind: Namespace, metadata: {name: shop}}\n';
  const { retry, exists } = await applyAndFail(configMaps(1, 'shop') + namespace);
  await retry('Apply again');
  await exists('configmaps/shop/part-0');
});

test('the summary and the button are in Korean', async () => {
  await applyAndFail(configMaps(2, 'shop'), 'ko');
  expect(screen.getByText('오브젝트 2개가 거부되었습니다: 네임스페이스 없음.')).toBeVisible();
  expect(screen.getByRole('button', { name: '“shop” 네임스페이스 생성 후 다시 적용' })).toBeVisible();
});

/** Shows one error notice for each message. */
async function showErrors(messages: readonly string[], presenting = false) {
  const { store } = await openStore();
  for (const message of messages) store.tell({ tone: 'error', key: 'refused', params: { message } });
  render(<Notices presenting={presenting} />);
  return { store, open: () => store.notices.getState().notices.map(({ key, params }) => params['message'] ?? key) };
}

test('one huge message is shortened, and so are its details', async () => {
  await showErrors(['x'.repeat(1_000_000)]);
  const [preview, details] = screen.getAllByText(/^x+…$/);
  expect([preview!.textContent.length, details!.textContent.length]).toEqual([161, 50_001]);
  expect(details).not.toBeVisible();
});

test('Escape closes errors first, newest first, and only then reaches the rest of the page', async () => {
  const { store, open } = await showErrors(['first', 'second']);
  act(() => store.tell({ tone: 'info', key: 'copied', params: {} }));
  const escape = () => ({ reachesPage: fireEvent.keyDown(document.body, { key: 'Escape' }), open: open() });
  expect(escape()).toEqual({ reachesPage: false, open: ['first', 'copied'] });
  expect(escape()).toEqual({ reachesPage: false, open: ['copied'] });
  expect(escape()).toEqual({ reachesPage: true, open: [] });
});

test('Escape leaves notices open while a dialog covers them', async () => {
  const { open } = await showErrors(['first']);
  render(<div role="dialog" />);
  await userEvent.keyboard('{Escape}');
  expect(open()).toEqual(['first']);
});

test('while presenting, an error closes by itself unless its details are open', async () => {
  const { store, open } = await showErrors([], true);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  act(() => store.tell({ tone: 'error', key: 'refused', params: { message: 'x'.repeat(500) } }));
  const details = screen.getByRole<HTMLDetailsElement>('group');
  const toggleAndWait = (isOpen: boolean): number => {
    details.open = isOpen;
    fireEvent(details, new Event('toggle'));
    act(() => void vi.advanceTimersByTime(10_000));
    return open().length;
  };
  expect([true, false].map(toggleAndWait)).toEqual([1, 0]);
});

test('only the newest error is in view, and a button shows the others', async () => {
  await showErrors(['first', 'second', 'third']);
  expect(screen.getByRole('alert')).toHaveTextContent('third');
  await userEvent.click(screen.getByRole('button', { name: '2 more' }));
  expect(screen.getAllByRole('alert')).toHaveLength(3);
});

test('a confirmation doesn’t hide news, whose time has no milliseconds', async () => {
  const { store } = await showErrors([]);
  act(() => {
    store.tell({ tone: 'info', key: 'forked', params: { us: 80_123_000 } });
    store.tell({ tone: 'done', key: 'done', params: {}, code: 'kubectl delete pod web' });
  });
  expect(screen.getByText(/^You ran a command at 1:20, /)).toBeVisible();
});

test('the notice about a slow download closes when the clock moves again', async () => {
  const { store, open } = await showErrors([]);
  act(() => notifySessionEvent({ about: 'download-slow', retry: () => {} }, store));
  expect(open()).toEqual(['download-slow']);
  act(() => store.playback.setState(({ nowUs }) => ({ nowUs: nowUs + 1 })));
  expect(open()).toEqual([]);
});
