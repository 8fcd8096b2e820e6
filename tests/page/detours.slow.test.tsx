// A detour ends where it began.
import { act, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { pageState, store, viewUs } from '../../src/app/state/index.ts';
import { openApp, type App } from '../harness/app.tsx';
import { click, find, press, region } from '../harness/app/find.ts';

const QUESTION = 'what happens if the master dies';
const playback = () => store().playback.getState();

async function chooseInPalette(app: App, text: string, option: RegExp): Promise<void> {
  await app.user.keyboard('{Control>}k{/Control}');
  const palette = await find('dialog', 'Command palette');
  await waitFor(() => expect(within(palette).getByRole('combobox')).toHaveFocus());
  await app.user.paste(text);
  await click('option', option, palette);
  await app.wait(300);
}

async function showMe(app: App): Promise<void> {
  await chooseInPalette(app, QUESTION, /^Do my apps survive.*Show me/);
  await region('Figure');
}

async function goBack(app: App): Promise<void> {
  await app.go('back');
  await app.wait(2_000);
}

async function scaleUp(): Promise<App> {
  const app = await openApp({ first: true, hash: '' });
  await press('Scale shop up');
  await app.advanceBy(5_000);
  return app;
}

test.each([
  ['paused', true],
  ['running', false],
])('Back from "Show me" returns to a %s cluster, and to the question in the palette', async (_, isPaused) => {
  const app = await scaleUp();
  if (!isPaused) await app.command({ type: 'play' });
  await showMe(app);
  await goBack(app);
  expect([store().session.file.seed, playback().clock.paused]).toEqual(['shop', isPaused]);
  expect(within(await find('dialog', 'Command palette')).getByRole('combobox')).toHaveValue(QUESTION);
});

test('Back from "Show me" returns to the question in Learn', async () => {
  const app = await scaleUp();
  await click('tab', 'Learn');
  await click('searchbox', 'Ask a question');
  await app.user.paste(QUESTION);
  await press(/^Do my apps survive.*Show me/);
  await region('Figure');
  await goBack(app);
  expect(playback().clock.paused).toBe(true);
  expect(await find('searchbox', 'Ask a question')).toHaveValue(QUESTION);
});

test('Back from "Show me" returns to the selected step', async () => {
  const app = await scaleUp();
  await press('Step 1');
  const { playheadUs } = playback();
  await showMe(app);
  await goBack(app);
  expect([store().stepView.moment?.number, playback().playheadUs]).toEqual([1, playheadUs]);
});

test('a cluster is still paused after "Show me", a reload and Back', async () => {
  const app = await scaleUp();
  await showMe(app);
  await app.reload();
  await goBack(app);
  expect([store().session.file.seed, playback().clock.paused]).toEqual(['shop', true]);
});

/** Shows a slide on which a node has lost power. */
async function showSlide(): Promise<{ app: App; atUs: number }> {
  const app = await openApp({ first: true, hash: '' });
  await app.command({ type: 'fault', fault: 'power-off', target: 'node-2' });
  await app.advanceBy(20_000);
  const atUs = playback().nowUs;
  act(() => store().deck.put([0, 1].map((at) => ({ atUs: atUs - 1_000_000 * (1 - at), name: `Moment ${at}` }))));
  await app.finish(store().deck.show(1));
  await app.wait(1_000);
  return { app, atUs };
}

test('Back from the comparison of platforms returns to the slide, also after watching the failure again', async () => {
  const { app, atUs } = await showSlide();
  await chooseInPalette(app, 'compare', /^Compare with Docker Compose/);
  await press(/^Watch/, await waitFor(() => document.querySelector<HTMLElement>('.ways') ?? expect.fail()));
  await app.wait(500);
  await goBack(app);
  expect([pageState.getState().mode, viewUs(playback())]).toEqual(['stage', atUs]);
  expect(store().deck.state.getState()).toMatchObject({ at: 1, shown: true });
});

test('Back from an answer that compares platforms returns to the slide', async () => {
  const { app, atUs } = await showSlide();
  await chooseInPalette(app, 'compare', /^How is Kubernetes different from Docker/);
  await region('Figure');
  await goBack(app);
  expect(store().deck.state.getState()).toMatchObject({ at: 1, shown: true });
  expect([pageState.getState().mode, viewUs(playback())]).toEqual(['stage', atUs]);
});

test('Back from presenting stays on the slide that the talk has reached', async () => {
  const { app } = await showSlide();
  await app.user.keyboard('f');
  await find('button', /^Stop presenting/);
  await app.finish(store().deck.show(0));
  await goBack(app);
  expect([pageState.getState().presenting, store().deck.state.getState().at]).toEqual([false, 0]);
});
