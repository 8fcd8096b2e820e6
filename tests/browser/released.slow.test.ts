import { afterAll, beforeAll, expect, test } from 'vitest';
import { expected, jsonOf } from '../released/artefacts.ts';
import { Kubeglass } from './page.ts';
import { type Database, fillStorage } from './storage.ts';

interface Scripting {
  command(command: object): Promise<unknown>;
  when(predicate: (state: Now) => boolean, options?: { timeoutMs?: number }): Promise<Now>;
}
interface Now {
  readonly ready: boolean;
  readonly seed: string;
  readonly paused: boolean;
  readonly nowMs: number;
  readonly nodes: number;
  readonly pods: number;
}
/** `window.kubeglass`: what is evaluated runs in the page. */
declare const kubeglass: Scripting;

let visited: Kubeglass;
beforeAll(async () => void (visited = await Kubeglass.launch()));
afterAll(() => visited.close());

test('a user of the first release finds their session, bookmark, draft, settings and notes', async () => {
  const { page, context, complaints } = await visited.open({}, 'favicon.svg');
  const database = jsonOf<Database>('indexeddb.json');
  await page.evaluate(fillStorage, { database, local: jsonOf<Readonly<Record<string, string>>>('localstorage.json') });
  await page.goto(visited.address);
  // The icon that was opened first isn't a page, and it logs errors.
  const before = complaints.length;
  const seed = 'released-67de7cb';
  await page.evaluate(
    (wanted) => kubeglass.when((now) => now.ready && now.seed === wanted, { timeoutMs: 250_000 }),
    seed,
  );
  const { virtualTimeMs, nodes, pods } = expected['share-link'];
  await page.evaluate((toUs) => kubeglass.command({ type: 'advance', toUs }), virtualTimeMs * 1000);
  const now = await page.evaluate(
    (ms) => kubeglass.when(({ paused, nowMs }) => paused && nowMs >= ms, { timeoutMs: 250_000 }),
    virtualTimeMs,
  );
  expect([now.nodes, now.pods]).toEqual([nodes, pods]);
  expect(
    await page.evaluate(() => [document.documentElement.lang, getComputedStyle(document.documentElement).colorScheme]),
  ).toEqual(['ko', 'dark']);
  expect(await page.locator('.cm-content').first().innerText()).toContain('name: my-draft # 초안');
  expect(await page.locator('[aria-label*="노드 3"], [title*="노드 3"]').count()).toBeGreaterThan(0);
  await page.keyboard.press('Control+k');
  await page.locator('[cmdk-item][data-value*="action sessions"]').first().click();
  await page.getByText('내 수업 <b>1</b>', { exact: true }).waitFor();
  const notes = await context.newPage();
  await notes.goto(`${visited.address}notes.html`);
  expect(await notes.locator('textarea').inputValue()).toBe('Ask the class: who notices first?\n둘째 줄');
  expect(complaints.slice(before)).toEqual([]);
  // It replays two minutes of a busy cluster.
}, 300_000);
