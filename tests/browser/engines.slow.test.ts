import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { dist } from '../../scripts/fresh-build.mjs';
import { serveFolder } from '../../src/hosts/node/static-server.ts';
import { linkTo } from '../../scripts/session-link.mjs';
import { freshSession } from '../../src/protocol/index.ts';
import { chromium } from './engines/chromium.ts';
import { firefox } from './engines/firefox.ts';
import { obtain } from './engines/obtain.ts';
import { advanceBy, click, command, complaints, isReady, podsOn, shows } from './engines/person.ts';
import type { Tab } from './engines/tab.ts';
import { webkit } from './engines/webkit.ts';
import { messageCanvas } from './message-canvas.ts';

let address: string;
let stopServer: () => Promise<void>;
beforeAll(async () => {
  const { port, close } = await serveFolder(dist);
  address = `http://127.0.0.1:${port}/`;
  stopServer = close;
});
afterAll(() => stopServer());

const workers = ['node-1', 'node-2', 'node-3'] as const;
const running = expect.stringMatching(/^Running/) as string;

/** Powers off node-2 with the keyboard. */
async function pullPlug(tab: Tab): Promise<void> {
  await tab.evaluate(() => document.querySelector<HTMLElement>('[role=group][aria-label="node-2"]')!.focus());
  await tab.type('p');
  await shows(tab, '[aria-label="node-2 (powered off)"]', /node-2/);
}

/** A deployment is applied, its pods come, a machine loses its power, and others take their place. */
async function mainJob(tab: Tab): Promise<void> {
  await click(tab, 'tab', 'Manifest');
  await click(tab, 'button', 'Apply');
  await command(tab, { type: 'speed', speed: 10 });
  await shows(tab, '.outcome', /deployment\.apps\/nginx-deployment created/);
  await advanceBy(tab, 60_000);
  const pods = await podsOn(tab, ...workers);
  expect(pods).toEqual(
    workers.map((node) => ({ name: expect.stringMatching(/^nginx-/) as string, node, status: running, cut: false })),
  );

  await pullPlug(tab);
  await advanceBy(tab, 400_000);
  expect((await podsOn(tab, 'node-1', 'node-3')).map(({ status }) => status)).toEqual([running, running, running]);
}

async function terminal(tab: Tab): Promise<void> {
  await click(tab, 'tab', 'Terminal');
  await command(tab, { type: 'play' });
  await shows(tab, '.xterm-accessibility-tree', /\$/);
  await tab.type('kubectl get nodes | grep -c NotReady\n');
  await shows(tab, '.xterm-accessibility-tree', /NotReady\s+1\s/);
}

async function shareLink(tab: Tab): Promise<void> {
  const before = await podsOn(tab, ...workers);
  await click(tab, 'button', 'Share');
  const link = await tab.evaluate(async () => {
    const field = (): string => document.querySelector<HTMLInputElement>('input.share-link')?.value ?? '';
    while (field() === '') await new Promise((resolve) => setTimeout(resolve, 50));
    return field();
  });
  await tab.open('about:blank');
  await tab.open(link);
  await isReady(tab);
  await expect.poll(() => podsOn(tab, ...workers), { timeout: 60_000 }).toEqual(before);
}

async function reload(tab: Tab): Promise<void> {
  await command(tab, { type: 'kubectl', line: 'scale deployment nginx-deployment --replicas=5' });
  await advanceBy(tab, 30_000);
  const before = (await podsOn(tab, ...workers)).map(({ name }) => name);
  // Saved a moment after the last thing that was done.
  await new Promise((resolve) => setTimeout(resolve, 3_000));
  await tab.reload();
  await isReady(tab);
  await expect
    .poll(async () => (await podsOn(tab, ...workers)).map(({ name }) => name), { timeout: 60_000 })
    .toEqual(before);
}

/** Many pods, a machine that goes while all is drawn large, and their way back: what a browser's process may not outlive. */
async function hardUse(tab: Tab): Promise<void> {
  await command(tab, { type: 'speed', speed: 10 });
  await command(tab, { type: 'kubectl', line: 'create deployment crowd --image=nginx:1.27 --replicas=180' });
  await advanceBy(tab, 60_000);
  expect((await podsOn(tab, ...workers)).map(({ status }) => status)).toEqual(Array<string>(180).fill(running));
  // Among so many a worker draws the messages. The clock goes on step by step until one is under way.
  const isDrawn = async (): Promise<boolean> => {
    const { by, ink } = await tab.evaluate(messageCanvas);
    if (ink === 0) await command(tab, { type: 'step' });
    return by === 'worker' && ink > 0;
  };
  await expect.poll(isDrawn, { timeout: 60_000, interval: 300 }).toBe(true);
  await command(tab, { type: 'play' });
  await click(tab, 'button', 'Present');
  await pullPlug(tab);
  await advanceBy(tab, 400_000);
  await click(tab, 'button', 'Stop presenting (Esc)');
  expect((await podsOn(tab, 'node-1', 'node-3')).map(({ status }) => status)).toEqual(Array<string>(180).fill(running));
}

/** The opening, a lesson, a story, a deck and the storm each appear in the guide and respond to its buttons. */
async function guideSources(tab: Tab): Promise<void> {
  const open = async (hash: string): Promise<void> => {
    await tab.open('about:blank');
    await tab.open(address + hash);
  };
  const showsIn = (region: string, text: RegExp) => shows(tab, `.guide > [aria-label^="${region}"]`, text);
  await open('#story=birth');
  await isReady(tab);
  await showsIn('Story', /1 of 9/);
  await click(tab, 'button', 'Next');
  await showsIn('Story', /2 of 9/);
  await click(tab, 'button', 'Leave the story');
  await open('#start=shop');
  await isReady(tab);
  await click(tab, 'button', 'Power off node-2');
  await showsIn('Cluster status', /1\s*node-2 loses power/);
  expect(await complaints(tab)).toEqual([]);

  await open('#lesson=first-visit');
  await click(tab, 'button', 'Apply');
  await showsIn('Lesson', /2 of 7/);

  const bookmarks = ['One', 'Two'].map((name) => ({ name, atUs: 1_000_000 }));
  await open(linkTo({ ...freshSession('deck'), playheadUs: 2_000_000, bookmarks }).replace('#', '#slide=1&'));
  await showsIn('Slide 1', /One/);
  await click(tab, 'button', 'Next');
  await showsIn('Slide 2', /Two/);

  await open('#storm=2026-12-22');
  await click(tab, 'button', 'Start the storm');
  await showsIn('Storm', /Minute 1 of 10/);
}

describe.each([chromium, firefox, webkit])('$name', (engine) => {
  test.skipIf(!obtain(engine))(
    'the main job, the terminal, a share link and a reload',
    async () => {
      const tab = await engine.start();
      onTestFinished(() => tab.close());
      await tab.open(`${address}#start=empty`);
      await isReady(tab);
      await mainJob(tab);
      await terminal(tab);
      expect(await complaints(tab)).toEqual([]);
      await shareLink(tab);
      await reload(tab);
      expect(await complaints(tab)).toEqual([]);
    },
    600_000,
  );

  test.skipIf(!engine.isThere())(
    'the single file runs from disk',
    async () => {
      const tab = await engine.start();
      onTestFinished(() => tab.close());
      await tab.open(`${pathToFileURL(join(dist, 'kubeglass.html')).href}#start=empty`);
      await isReady(tab);
      await mainJob(tab);
      await terminal(tab);
      expect(await complaints(tab)).toEqual([]);
    },
    600_000,
  );

  test.skipIf(!engine.isThere())(
    "a page that was left with its clock running doesn't block the next one's storage",
    async () => {
      const tab = await engine.start();
      onTestFinished(() => tab.close());
      await tab.open(`${address}#start=empty`);
      await isReady(tab);
      await command(tab, { type: 'kubectl', line: 'create namespace mine' });
      // After the next autosave, only the clock's position is left to save.
      await new Promise((resolve) => setTimeout(resolve, 4_000));
      await tab.open('about:blank');
      await tab.open(`${address}#start=empty`);
      await isReady(tab);
      await expect
        .poll(() => tab.evaluate(() => document.querySelector('.notices') !== null), { timeout: 60_000 })
        .toBe(true);
      // The link leaves the address when its first save has succeeded or failed.
      await expect.poll(() => tab.evaluate(() => location.hash), { timeout: 60_000 }).toBe('');
      expect(await tab.evaluate(() => document.querySelector('.notices')!.textContent)).not.toContain(
        'cannot be saved',
      );
    },
  );

  test.skipIf(!engine.isThere())('the static picture has its nodes where the page draws them', async () => {
    const tab = await engine.start();
    onTestFinished(() => tab.close());
    await tab.open(address);
    await isReady(tab);
    const [live, drawn] = await tab.evaluate(async () => {
      // The page has removed its picture by now.
      const source = new DOMParser().parseFromString(await (await fetch('./')).text(), 'text/html');
      const picture = document.body.appendChild(source.getElementById('first-picture')!);
      return [document.getElementById('root')!, picture].map((page) =>
        [...page.querySelectorAll('.react-flow__node-worker')]
          .map((node) => node.getBoundingClientRect())
          .flatMap(({ x, y, right, bottom }) => (right > 0 ? [x, y, right, bottom] : [])),
      );
    });
    expect(drawn).toHaveLength(12);
    expect(Math.max(...live!.map((edge, index) => Math.abs(edge - drawn![index]!)))).toBeLessThan(3);
  });

  test.skipIf(!engine.isThere())(
    'the opening, a story, a lesson, a deck and the storm run in the guide',
    async () => {
      const tab = await engine.start();
      onTestFinished(() => tab.close());
      await guideSources(tab);
    },
    600_000,
  );

  test.skipIf(!engine.isThere())(
    'a crowd of pods, a lost machine and the big screen',
    async () => {
      const tab = await engine.start();
      onTestFinished(() => tab.close());
      await tab.open(`${address}#start=empty`);
      await isReady(tab);
      await hardUse(tab);
      expect(await complaints(tab)).toEqual([]);
    },
    600_000,
  );
});
