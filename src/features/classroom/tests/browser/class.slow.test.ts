import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { dist } from '../../../../../scripts/fresh-build.mjs';
import { parseServeOptions } from '../../../../hosts/node/options.ts';
import { startServer, type RunningServer } from '../../../../hosts/node/server.ts';
import { freshSession } from '../../../../protocol/index.ts';
import { plugins } from '../../../../../tests/harness/server-plugins.ts';
import { findings } from '../../../../../tests/browser/accessibility.ts';
import { sharedBrowser } from '../../../../../tests/browser/shared-browser.ts';

const TOKEN = 'chalkboard';
const MARKUP = 'Eve <img src=x> **`b`**';
const slides = [
  { atUs: 0, name: 'Welcome', notes: 'Only for the speaker' },
  { atUs: 0, name: 'Who notices first?', choices: ['The scheduler', 'The node controller'], right: 1 },
];

let server: RunningServer;
const errors: string[] = [];
beforeAll(async () => {
  server = await startServer(parseServeOptions(['--port', '0', '--class', '--token', TOKEN]), {
    appFolder: dist,
    plugins,
    onCrash: (error) => errors.push(String(error)),
  });
});
afterAll(() => server.close());

const asTeacher = (path: string): Promise<Response> =>
  fetch(server.url + path, { headers: { authorization: `Bearer ${TOKEN}` } });
const read = async (path: string): Promise<Record<string, unknown>> =>
  (await asTeacher(`/kubeglass/v1/${path}`)).json() as Promise<Record<string, unknown>>;
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const barOf = (page: Page) => page.getByRole('region', { name: 'Class', exact: true });
const slideOf = (page: Page) => page.getByRole('region', { name: "Teacher's slide" });

/** Runs in the page. Four pages that draw at the full frame rate would keep every core busy. */
function drawRarely(): void {
  window.requestAnimationFrame = (callback) => window.setTimeout(() => callback(performance.now()), 200);
  window.cancelAnimationFrame = (id) => clearTimeout(id);
}

async function visit(query: string, width: number, stored: Record<string, string> = {}): Promise<Page> {
  const viewport = { width, height: 720 };
  const context = await (await sharedBrowser()).newContext({ viewport, locale: 'en-US', reducedMotion: 'reduce' });
  onTestFinished(() => context.close());
  await context.addInitScript((items) => Object.entries(items).forEach(([k, v]) => (localStorage[k] ??= v)), stored);
  await context.addInitScript(drawRarely);
  const page = await context.newPage();
  page.setDefaultTimeout(60_000);
  page.on('pageerror', (error) => errors.push(error.message));
  await page.goto(`${server.url}/${query}`);
  return page;
}

async function join(page: Page, name: string): Promise<void> {
  await page.getByRole('textbox', { name: 'Your name' }).fill(name);
  await page.getByRole('dialog').getByRole('button', { name: 'Join', exact: true }).click();
}

async function run(page: Page, line: string, output: string): Promise<void> {
  await barOf(page).getByRole('button', { name: 'Terminal' }).click();
  await page.getByRole('textbox', { name: 'Terminal' }).focus();
  await page.keyboard.type(line);
  await page.keyboard.press('Enter');
  await page.locator('.xterm-rows').getByText(output).first().waitFor();
}

/** Eve tries every control that would affect the others. */
async function disturb(eve: Page): Promise<void> {
  await run(eve, 'kubectl delete configmap mine -n student-ada', 'Forbidden');
  expect(await eve.locator('.xterm-rows').innerText()).not.toContain('created');
  expect(await eve.getByRole('button', { name: /^(Pause|Play|Step|Present)$/ }).count()).toBe(0);
  expect(await button(eve, 'Undo').count()).toBe(0);
  await eve.locator('#stage').focus();
  await eve.keyboard.press('Space');
  await eve.getByText('Your teacher controls the clock.').waitFor();
  await eve.keyboard.press('Control+z');
  await eve.getByText('Only your teacher can undo').waitFor();
  const fault = "kubeglass.command({ type: 'fault', fault: 'power-off', target: 'node-1' })";
  expect(await eve.evaluate(fault)).toMatchObject({ exitCode: 1 });
  await eve.getByRole('tab', { name: 'Break' }).click();
  await button(eve, 'Start a private cluster').click();
  await button(eve, 'Pause').click();
  await button(eve, 'Back to class').click();
  await barOf(eve).getByText(MARKUP).waitFor();
}

async function poll(teacher: Page, ada: Page, eve: Page): Promise<void> {
  await button(teacher, 'Present').click();
  await teacher.getByRole('button', { name: 'QR code' }).waitFor();
  await teacher.keyboard.press('PageDown');
  await slideOf(ada).getByText('Welcome').waitFor();
  await teacher.keyboard.press('PageDown');
  await button(ada, 'The node controller').click();
  for (const choice of ['The scheduler', 'The node controller', 'The scheduler']) await button(eve, choice).click();
  const projected = teacher.getByRole('region', { name: 'Slide 2 of 2' });
  await projected.getByText('2 of 3 answered').waitFor();
  for (const slide of [projected, slideOf(ada)]) expect(await slide.getByTitle(/answer/).count()).toBe(0);
  expect(await findings(ada)).toEqual([]);
  await teacher.keyboard.press('PageDown');
  for (const slide of [projected, slideOf(ada), slideOf(eve)])
    await expect.poll(() => slide.getByTitle(/answer/).allInnerTexts()).toEqual(['1', '1']);
  await slideOf(eve).getByText('The vote is closed.').waitFor();
  await teacher.keyboard.press('PageDown');
  await slideOf(eve).getByText('Your answer: A. The scheduler').waitFor();
  // The slide's moment is in the past. A command there must not start a branch without the students' work.
  await teacher.evaluate("kubeglass.command({ type: 'kubectl', line: 'get nodes' })");
  await teacher.getByRole('button', { name: /\(Esc\)/ }).click();
}

test("a class of three works, and one student can't disturb the others", async () => {
  // These slides are where earlier releases kept them.
  const teacher = await visit(`?token=${TOKEN}`, 1280, { 'kubeglass.served-slides': JSON.stringify(slides) });
  await expect.poll(() => read('deck'), { timeout: 60_000 }).toMatchObject({ slides });
  const code = (await barOf(teacher).getByText('Join code').innerText()).split(' ').at(-1)!;

  const ada = await visit('', 390);
  await ada.getByRole('textbox', { name: 'Join code' }).fill('wrong');
  await join(ada, 'Ada');
  await ada.getByRole('alert').getByText("That code doesn't match").waitFor();
  await ada.getByRole('textbox', { name: 'Join code' }).fill(code.toLowerCase());
  await join(ada, 'Ada');
  await barOf(ada).getByText('Namespace student-ada').waitFor();
  await ada.reload();
  await run(ada, 'kubectl create configmap mine', 'configmap/mine created');
  const download = ada.waitForEvent('download');
  await ada.getByRole('link', { name: 'Download kubeconfig' }).click();
  expect(readFileSync(await (await download).path(), 'utf8')).toMatch(/namespace: "?student-ada/);

  const eve = await visit(`?join=${code}`, 1024);
  await join(eve, 'ada');
  await eve.getByRole('alert').getByText('already joined with this name').waitFor();
  await join(eve, MARKUP);
  await disturb(eve);
  expect(await read('state')).toMatchObject({ paused: false, nodes: 3 });
  expect((await asTeacher('/api/v1/namespaces/student-ada/configmaps/mine')).status).toBe(200);

  const minjun = await visit(`?join=${code}`, 1024);
  await join(minjun, '김민준');
  await minjun.getByRole('tab', { name: 'Learn' }).click();
  await minjun.locator('.course__stop button').first().click();
  await barOf(minjun).getByText('Private cluster').waitFor();
  await expect.poll(() => minjun.evaluate("sessionStorage['kubeglass.lesson']"), { timeout: 60_000 }).toBeTruthy();
  const step = await minjun.locator('.guide__title').innerText();
  await minjun.reload();
  await minjun.locator('.guide__title').getByText(step).waitFor();
  await barOf(minjun).getByText('Private cluster').waitFor();

  await poll(teacher, ada, eve);
  await barOf(minjun).getByText('Your teacher is presenting.').waitFor();
  await button(teacher, 'Class view').click();
  const rows = teacher.getByRole('list', { name: 'Students' }).getByRole('listitem');
  await teacher.getByText('Students (3 of 3 connected)').waitFor();
  await rows
    .filter({ hasText: '김민준' })
    .getByText(/Step 1 of/)
    .waitFor();
  await button(teacher, 'Recent activity').click();
  const activity = teacher.getByRole('list', { name: 'Recent activity' }).getByRole('listitem');
  await activity.filter({ hasText: MARKUP }).getByText('kubectl delete configmap mine -n student-ada').waitFor();
  expect(await findings(teacher)).toEqual([]);
  await rows.filter({ hasText: MARKUP }).getByRole('button').click();
  await button(teacher, 'Remove').click();
  await teacher.getByRole('dialog', { name: 'Remove this student?' }).getByRole('button', { name: 'Remove' }).click();
  await eve.getByText("You're no longer in this class.").waitFor();
  await teacher.getByText('Students (2 of 2 connected)').waitFor();

  await button(minjun, 'Back to class').click();
  await slideOf(minjun).getByText('Who notices first?').waitFor();
  await minjun.reload();
  await slideOf(minjun).getByText('Who notices first?').waitFor();
  expect((await asTeacher('/api/v1/namespaces/student-ada/configmaps/mine')).status).toBe(200);
  expect(errors).toEqual([]);
}, 480_000);

test("a student sees the slide's own cluster, can switch to the shared one, and can't page ahead", async () => {
  const { seed, naming, revision, topology } = freshSession();
  const commands = [{ atUs: 2e6, command: { type: 'fault', fault: 'power-off', target: 'node-2' } }];
  const cluster = { seed, naming, revision, topology, commands, playheadUs: 5e6 };
  const deck = ['Healthy', 'Off', 'Answer'].map((name, at) => ({
    name,
    atUs: 1e6 + at * 2e6,
    ...(!at && { cluster }),
  }));
  const present = async (at: number): Promise<void> => {
    const headers = { authorization: `Bearer ${TOKEN}`, 'content-type': 'application/json' };
    const body = JSON.stringify({ slides: deck, at, open: true, private: true });
    expect((await fetch(`${server.url}/kubeglass/v1/deck`, { method: 'PUT', headers, body })).status).toBe(200);
  };
  await present(0);
  const page = await visit(`?join=${String((await read('class'))['code'])}`, 1024);
  await join(page, 'Bo');
  const failure = page.locator('.shell__view [aria-label="node-2"] .node-card--off').filter({ visible: true });
  await page.getByText('Time on the slide: 00:00:01.000').waitFor();
  expect(await failure.count()).toBe(0);
  await present(1);
  await failure.waitFor();
  expect(await findings(page)).toEqual([]);
  for (const key of ['PageDown', 'ArrowRight']) await page.keyboard.press(key);
  await button(page, 'Shared cluster').click();
  await failure.waitFor({ state: 'detached' });
  await button(page, "Slide's cluster").click();
  await failure.waitFor();
  await page.getByText('Time on the slide: 00:00:03.000').waitFor();
  await slideOf(page).getByRole('heading', { name: 'Off' }).waitFor();
  expect(errors).toEqual([]);
}, 240_000);

test('a student returns on another device, and the teacher neither erases nor shows their work', async () => {
  const headers = { authorization: `Bearer ${TOKEN}`, 'content-type': 'application/json' };
  await fetch(`${server.url}/kubeglass/v1/deck`, { method: 'PUT', headers, body: '{"slides":[]}' });
  const teacher = await visit(`?token=${TOKEN}`, 1280);
  const query = `?join=${String((await read('class'))['code'])}`;
  const [phone, laptop] = [await visit(query, 390), await visit(query, 390)];
  await phone.getByRole('dialog').waitFor();
  await phone.keyboard.press('Escape');
  await join(phone, 'Zelda Quist');
  await run(phone, 'kubectl run zelda-web --image=nginx --env=MODE=mine', 'pod/zelda-web created');

  await join(laptop, 'zelda quist');
  await button(laptop, 'That was me').click();
  const number = await laptop.getByRole('status').filter({ hasText: /^\d+$/ }).innerText();
  await barOf(teacher).getByText(`Check that it shows the number ${number}.`).waitFor();
  expect([...(await findings(laptop)), ...(await findings(teacher))]).toEqual([]);
  await button(teacher, 'Let them in').click();
  await run(laptop, 'kubectl exec zelda-web -- printenv MODE', 'mine');

  await button(teacher, 'Undo').click();
  await teacher.getByText("that would erase a student's command").waitFor();

  await button(teacher, 'Class view').click();
  await button(teacher, 'Hide names').click();
  await teacher.keyboard.press('Escape');
  await teacher.locator('#stage').focus();
  await teacher.keyboard.press('`');
  await teacher.getByRole('textbox', { name: 'Terminal' }).focus();
  await teacher.keyboard.type('kubectl get pods -A; kubectl describe pod -n student-zelda-quist\n');
  await teacher.locator('.xterm-rows').getByText('Started').first().waitFor();
  await teacher.locator('button.pod').first().click();
  await teacher.getByRole('tab', { name: 'YAML' }).last().click();
  await teacher
    .locator('.cm-content')
    .getByText(/^student-#\d+$/)
    .first()
    .waitFor();
  expect(await teacher.locator('body').innerText()).not.toMatch(/zelda|quist/i);
  await button(teacher, 'Show names').click();
  for (const part of ['.cm-content', '.xterm-rows']) expect(await teacher.locator(part).innerText()).toContain('zelda');
  expect(errors).toEqual([]);
}, 300_000);

test('a homework link opens without joining', async () => {
  const page = await visit('#homework=title:Week%203,node-dies.105fa9y,etcd-remembers.1eu9750', 390);
  const dialog = page.getByRole('dialog', { name: /^Homework/ });
  await dialog.getByRole('textbox').fill('Visitor');
  await dialog.getByRole('textbox').press('Enter');
  await page.locator('.guide__title').waitFor();
  await barOf(page).getByText('Private cluster').waitFor();
  await page.getByRole('button', { name: /^Lesson 1 of 2/ }).waitFor();
  expect(await page.getByRole('dialog').count()).toBe(0);
  expect(errors).toEqual([]);
}, 120_000);

test('a student on a phone loses a round, learns why, and wins the next try', { timeout: 300_000 }, async () => {
  const teacher = await visit(`?token=${TOKEN}`, 1024);
  await button(teacher, 'Keep your shop alive').click();
  await button(teacher, 'Start with the class').click();
  await button(teacher, 'More').click();
  await teacher.getByRole('menuitem', { name: /round 2/ }).click();
  await button(teacher, 'Start').click();
  const kim = await visit(`?join=${String((await read('class'))['code'])}`, 390);
  await join(kim, 'Kim');
  const tile = teacher.getByRole('list', { name: 'Students' }).getByRole('button', { name: /^Kim/ });
  const play = async (probe: string): Promise<void> => {
    await kim.getByText('Up', { exact: true }).waitFor();
    await kim.getByRole('checkbox', { name: probe }).check();
    await kim.locator('pre mark').getByText(`${probe}Probe:`).waitFor();
    await button(kim, 'Yes').click();
    await tile.getByText('Predicted').waitFor();
    expect(await findings(kim)).toEqual([]);
    await button(teacher, 'Release version 2').click();
    await button(teacher, 'Skip to the result').click();
  };
  await play('liveness');
  await kim.getByText('A liveness probe only restarts').waitFor();
  expect(await button(kim, 'Increase shop replicas').isDisabled()).toBe(true);
  await teacher.getByRole('slider', { name: 'Rewind' }).press('Home');
  await tile.getByText('0 failed').waitFor();
  expect(await findings(teacher)).toEqual([]);
  await kim.getByRole('button', { name: /^Open the lesson/ }).click();
  await button(teacher, 'Revise, and go again').click();
  await button(teacher, 'Start').click();
  await button(kim, 'Back to class').click();
  await play('readiness');
  await kim.getByRole('heading', { name: 'Your shop is up.' }).waitFor();
  await button(teacher, 'More').click();
  await teacher.getByRole('menuitem', { name: /^Show the cluster/ }).click();
  await barOf(teacher).getByText('the result is in').waitFor();
  expect(await teacher.getByRole('button', { name: /^(Undo|Pause)$/ }).count()).toBe(0);
  await button(teacher, 'Back to the shops').click();
  await button(teacher, 'More').click();
  await teacher.getByRole('menuitem', { name: 'End the activity' }).click();
  await button(teacher, 'End').click();
  await button(teacher, 'Pause').waitFor();
  expect(errors).toEqual([]);
});
