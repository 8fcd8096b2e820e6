import { act, fireEvent, render, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openStore } from '../../../../tests/harness/component.ts';
import type { OutputRecord } from '../../../protocol/index.ts';
import { loadTexts } from '../../i18n/index.ts';
import { createTranscript, takeOutput } from '../../state/commands/transcripts.ts';
import { forwardedAddress } from './ForwardOffer.tsx';
import { addressesIn } from './address-links.ts';
import { OpenService } from './OpenService.tsx';
import { isHtml, pageDocument } from './page-document.ts';
import { closeTab, MAX_TABS, newTab, openTabs, recordsOf, runningCommand } from './tabs.ts';

const record = (terminal: string, kind: OutputRecord['kind'], text = ''): OutputRecord => ({
  terminal,
  kind,
  text,
  atUs: 1,
});

test('input goes to the selected tab, and a closed tab starts empty when it is opened again', async () => {
  const { store, until } = await openStore();
  const records = () => store.transcript.getState().records;
  expect(newTab()).toBe('page-2');
  store.type('sleep 1000\n');
  await until(() => records().length > 0);
  expect(runningCommand(recordsOf(records(), 'page-2'))).toBe('sleep 1000');
  expect(recordsOf(records(), 'page')).toEqual([]);
  expect(openTabs(records(), [])).toEqual(['page', 'page-2']);
  closeTab('page-2');
  await until(() => openTabs(records(), []).length === 1);
  expect(store.transcript.getState().active).toBe('page');
  expect(recordsOf(records(), newTab()!)).toEqual([]);
  for (let open = 2; open < MAX_TABS; open++) expect(newTab()).toBeDefined();
  expect(newTab()).toBeUndefined();
});

test("a tab that prints a lot doesn't erase another", () => {
  const transcript = createTranscript();
  takeOutput(transcript, [record('page-2', 'typed', 'kubectl proxy\n')]);
  takeOutput(
    transcript,
    Array.from({ length: 30_000 }, () => record('page', 'stdout', 'y\n')),
  );
  const { records } = transcript.getState();
  expect(records.length).toBeLessThan(20_000);
  expect(runningCommand(recordsOf(records, 'page-2'))).toBe('kubectl proxy');
});

test.each([
  ['ClusterIP', /^http:\/\/localhost:\d+$/],
  ['NodePort', /^http:\/\/172\.18\.0\.\d+:3\d{4}$/],
])('the inspector opens a %s Service', async (type, url) => {
  const { store, until } = await openStore();
  await loadTexts();
  store.clock({ type: 'speed', speed: 100 });
  const records = () => store.transcript.getState().records;
  store.type(
    `k run w --image=nginx; k expose pod w --port=80 --type=${type}; k wait --for=condition=Ready pod/w --timeout=5m; sleep 2\n`,
  );
  await until(() => records().at(-1)?.kind === 'prompt');
  render(<OpenService objectKey="services/default/w" />);
  act(() => void fireEvent.click(screen.getByRole('button', { name: 'Open in browser' })));
  await until(() => records().some(({ result }) => result));
  expect(records().find(({ result }) => result)).toMatchObject({
    text: expect.stringMatching(url),
    result: { status: '200 OK' },
  });
  expect(store.transcript.getState().isBrowsing).toBe(true);
  const tabs = openTabs(records(), store.transcript.getState().opened);
  act(() => void fireEvent.click(screen.getByRole('button', { name: 'Open in browser' })));
  await until(() => records().filter(({ result }) => result).length === 2);
  expect(openTabs(records(), store.transcript.getState().opened)).toEqual(tabs);
});

test.each([
  ['Forwarding from 127.0.0.1:8080 -> 80', ['127.0.0.1:8080']],
  ['Try http://172.18.0.4:30001/a?b=1. Or localhost:80/', ['http://172.18.0.4:30001/a?b=1', 'localhost:80/']],
  ['See https://kubernetes.io/docs/ and http://nginx.org/', []],
])('links in %s', (line, links) => {
  expect(addressesIn(line).map(({ text }) => text)).toEqual(links);
});

test('only HTML is rendered, without its scripts and URLs', () => {
  expect(['<h1>Hi</h1>', '{"a":"<p>"}', 'a < b', '<none>'].map(isHtml)).toEqual([true, false, false, false]);
  const page = pageDocument(
    '<link rel=preconnect href=//x.test><p style="color:red" onclick="f()">Hi<script>f()</script><a href=//x.test>a</a><img src=//x.test>',
  );
  expect(page).not.toMatch(/x\.test|f\(\)/);
  expect(page).toMatch(/default-src 'none'.*\{color:red\}.*<p data-style="0">Hi<a>a<\/a>/);
});

test('a forwarded port is offered until the command ends or another one is typed', () => {
  const started = [record('a', 'typed'), record('a', 'stdout', 'Forwarding from 127.0.0.1:9000 -> 8443\n')];
  expect(forwardedAddress([...started, record('a', 'prompt')])).toBe('https://localhost:9000');
  expect(forwardedAddress([...started, record('a', 'stdout', '^C\n')])).toBeUndefined();
  expect(forwardedAddress([...started, record('a', 'typed')])).toBeUndefined();
});
