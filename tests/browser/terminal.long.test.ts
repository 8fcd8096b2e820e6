import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findings } from './accessibility.ts';
import { Kubeglass, phone } from './page.ts';
import { advanceTo, command, isReady, state } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

/** What the terminal shows, as a screen reader reads it. */
const screen = (page: Page): Promise<string> =>
  page
    .locator('.xterm-accessibility-tree')
    .innerText()
    .then((text) => text.replaceAll('\u00a0', ' '));

async function shows(page: Page, what: RegExp, ms = 20_000): Promise<string> {
  const until = Date.now() + ms;
  for (;;) {
    const text = await screen(page);
    if (what.test(text)) return text;
    if (Date.now() > until) throw new Error(`the terminal does not show ${what}:\n${text}`);
    await page.waitForTimeout(60);
  }
}

/** At the prompt: nothing runs, and the line is empty. */
const prompted = (page: Page): Promise<string> => shows(page, /\$ ?\s*$/);

async function openTerminal(page: Page): Promise<void> {
  await isReady(page);
  await command(page, { type: 'speed', speed: 20 });
  await page.keyboard.press('Backquote');
  await page.getByRole('textbox', { name: 'Terminal' }).waitFor();
  await prompted(page);
}

async function enter(page: Page, line: string): Promise<void> {
  await page.keyboard.type(line);
  await page.keyboard.press('Enter');
}

test('type kubectl: answers, pipes, watches and Ctrl-C, and the stage shows it', async () => {
  const { page, complaints } = await kubeglass.open();
  await openTerminal(page);
  await enter(page, 'kubectl get nodes | grep -c Ready; ls');
  await shows(page, /\n4\s*\n\s*examples/);
  await enter(page, 'kubectl apply -f examples/deployment.yaml && k get pods -w');
  await shows(page, /web-\S+ +1\/1 +Running/);
  await page.getByRole('button', { name: /^web-/ }).first().waitFor();
  // A name in the output leads to the object.
  const row = page.locator('.xterm-rows > div', { hasText: /web-\S+ +1\/1 +Running/ }).last();
  const { x, y } = (await row.boundingBox())!;
  await page.mouse.move(x + 20, y + 8);
  await page.mouse.move(x + 30, y + 8);
  await page.locator('.xterm-cursor-pointer').waitFor();
  await page.mouse.click(x + 30, y + 8);
  await page.getByRole('complementary', { name: 'Inspector' }).getByText(/^web-/).first().waitFor();
  await page.getByRole('textbox', { name: 'Terminal' }).focus();
  await page.keyboard.press('Control+c');
  await shows(page, /\^C\s*\n\s*~ \$/);
  await enter(page, 'echo status $?; foo');
  await shows(page, /status 130[^]*bash: foo: command not found/);

  // A here-document, and history.
  await enter(page, 'clear');
  await shows(page, /^\s*~ \$\s*$/);
  await enter(page, 'cat > ns.yaml <<EOF');
  await shows(page, /<<EOF\s*\n> ?\s*$/);
  // Typed ahead, as one may.
  for (const line of ['apiVersion: v1', 'kind: Namespace', 'metadata: {name: blue}', 'EOF', 'kubectl apply -f ns.yaml'])
    await enter(page, line);
  await shows(page, /> apiVersion[^]*namespace\/blue created/);
  await prompted(page);
  await page.keyboard.press('ArrowUp');
  await shows(page, /\$ kubectl apply -f ns\.yaml\s*$/);
  await page.keyboard.press('Enter');
  await shows(page, /namespace\/blue unchanged/);
  await prompted(page);
  await page.keyboard.press('Control+r');
  await page.keyboard.type('echo st');
  await shows(page, /\$ echo status \$\?; foo\s*$/);
  await page.keyboard.press('Escape');
  expect(await findings(page)).toEqual([]);
  expect(complaints).toEqual([]);
  // A person's many keys, each a round trip.
}, 240_000);

test('lines that are typed before their prompt is there run one after the other', async () => {
  const { page, complaints } = await kubeglass.open();
  await openTerminal(page);
  const words = Array.from({ length: 9 }, (_, i) => `w${i}`);
  await page.keyboard.type(words.map((word) => `echo ${word}\n`).join(''));
  await shows(page, /\nw8\s*\n\s*~ \$\s*$/);
  await page.keyboard.press('ArrowUp');
  await shows(page, /\$ echo w8\s*$/);
  await page.keyboard.press('ArrowUp');
  await shows(page, /\$ echo w7\s*$/);
  expect(complaints).toEqual([]);
}, 240_000);

test('Tab completes verbs, kinds and names, and lists what is not certain', async () => {
  const { page, complaints } = await kubeglass.open();
  await openTerminal(page);
  await page.keyboard.type('kubectl desc');
  await page.keyboard.press('Tab');
  await shows(page, /kubectl describe $/m);
  await page.keyboard.type('no');
  await page.keyboard.press('Tab');
  await shows(page, /kubectl describe nodes/);
  await page.keyboard.type('n');
  await page.keyboard.press('Tab');
  const list = page.getByRole('list', { name: 'Completions' });
  await list.waitFor();
  expect(await list.getByRole('listitem').allTextContents()).toEqual(['node-1', 'node-2', 'node-3']);
  await shows(page, /nodes node-\s*$/);
  await page.keyboard.press('Tab');
  await page.keyboard.press('Tab');
  await shows(page, /nodes node-2\s*$/);
  expect(await findings(page)).toEqual([]);
  await page.keyboard.press('Enter');
  await shows(page, /Name: +|Allocated resources|Events:/);
  expect(await list.count()).toBe(0);
  expect(complaints).toEqual([]);
});

test('kubectl edit opens an editor; what is saved is applied, what is wrong comes back with the reason', async () => {
  const { page, complaints } = await kubeglass.open();
  await openTerminal(page);
  await enter(page, 'kubectl create deployment web --image=nginx:1.27');
  await shows(page, /web created/);
  await prompted(page);
  await enter(page, 'kubectl edit deployment web');
  const dialog = page.getByRole('dialog', { name: 'Edit' });
  const text = dialog.getByRole('textbox', { name: 'Text' });
  await text.waitFor();
  expect(await text.innerText()).toMatch(/Please edit the object below/);
  await text
    .locator('.cm-line', { hasText: /^\s+replicas:/ })
    .first()
    .click();
  await page.keyboard.press('End');
  await page.keyboard.type('x');
  expect(await findings(page)).toEqual([]);
  await dialog.getByRole('button', { name: 'Save and close' }).click();
  await page
    .getByText(/was not valid|Invalid value|cannot be handled|unable to decode/)
    .first()
    .waitFor();
  await text
    .locator('.cm-line', { hasText: /^\s+replicas:/ })
    .first()
    .click();
  await page.keyboard.press('End');
  await page.keyboard.press('Backspace');
  await page.keyboard.press('Backspace');
  await page.keyboard.type('3');
  await dialog.getByRole('button', { name: 'Save and close' }).click();
  await shows(page, /deployment.apps\/web edited/);
  await dialog.waitFor({ state: 'detached' });
  await advanceTo(page, (await state(page)).nowMs + 20_000);
  expect(await page.getByRole('button', { name: /^web-/ }).count()).toBe(3);
  expect(complaints).toEqual([]);
});

test('the terminal is part of time: it looks back, and a reload brings it back', async () => {
  const { page, complaints } = await kubeglass.open();
  await openTerminal(page);
  await enter(page, 'echo before');
  await shows(page, /^before\s*\n/m);
  const { nowMs } = await state(page);
  await advanceTo(page, nowMs + 30_000);
  await enter(page, 'echo after');
  await shows(page, /after\s*\n[^]*\$\s*$/);
  await command(page, { type: 'seek', virtualTimeMs: nowMs + 10_000 });
  await page.getByText(/the terminal at an earlier time/).waitFor();
  await shows(page, /^(?![^]*after)[^]*before/);
  await page.getByRole('button', { name: 'To the present' }).click();
  await shows(page, /after/);
  // Saved every two seconds.
  await page.waitForTimeout(2_600);
  await page.reload();
  await isReady(page);
  await shows(page, /\$ echo before\s*\n\s*before\s*\n\s*~ \$ echo after\s*\n\s*after/);
  expect(complaints).toEqual([]);
});

test('on a phone, in the dark, in Korean: three things to try, and a link opens it', async () => {
  const { page, complaints } = await kubeglass.open(
    { size: phone, theme: 'dark', language: 'ko', touch: true },
    '#terminal',
  );
  await isReady(page);
  await command(page, { type: 'speed', speed: 20 });
  await page.getByRole('textbox', { name: '터미널' }).waitFor();
  await prompted(page);
  expect(await findings(page)).toEqual([]);
  await page.getByRole('button', { name: 'kubectl get nodes' }).click();
  await shows(page, /node-3 +Ready/);
  expect(complaints).toEqual([]);
});

test('what a hand did on the stage is a line that can be put at the prompt', async () => {
  const { page, complaints } = await kubeglass.open();
  await isReady(page);
  await command(page, { type: 'speed', speed: 20 });
  await command(page, { type: 'kubectl', line: 'create deployment web --image=nginx:1.27' });
  await page.getByRole('button', { name: /^web-/ }).first().focus();
  await page.keyboard.press('Delete');
  await page.getByRole('button', { name: /^kubectl delete pod web-/ }).click();
  await page.getByRole('textbox', { name: 'Terminal' }).waitFor();
  await shows(page, /~ \$ kubectl delete pod web-\S+ --wait=false\s*$/);
  // It waits, and says for what.
  await page.getByText('Press Enter to run this command.').waitFor();
  expect(complaints).toEqual([]);
});

test('while the clock stands still the terminal says why nothing answers', async () => {
  const { page } = await kubeglass.open();
  await openTerminal(page);
  await command(page, { type: 'pause' });
  await enter(page, 'echo local; kubectl get nodes');
  await shows(page, /local/);
  await page.getByText(/clock is paused/).waitFor();
  await page.getByRole('button', { name: 'Resume' }).click();
  await shows(page, /node-1 +Ready/);
});

test("output without a final newline isn't erased by the prompt", async () => {
  const { page } = await kubeglass.open();
  await openTerminal(page);
  await enter(page, "kubectl get node node-1 -o jsonpath='{.kind}'");
  expect(await shows(page, /\nNode\s*\n~ \$ ?\s*$/)).not.toMatch(/\$ +~ \$/);
});
