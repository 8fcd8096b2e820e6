// jsdom can't draw, so the frames are blank. The browser tests look at real ones.
import { act, waitFor, within } from '@testing-library/react';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { openApp, type App } from '../harness/app.tsx';
import { captionShows, find, press, shows } from '../harness/app/find.ts';
import { GifWriter } from '../../src/app/export/gif.ts';
import * as picture from '../../src/app/export/picture.ts';
import * as svg from '../../src/app/export/svg/svg-of.ts';
import * as typefaces from '../../src/app/export/svg/typefaces.ts';
import { store } from '../../src/app/state/index.ts';
import { takePictures } from '../../src/features/slides/page/handout/pictures.ts';
import { FrameCanvas } from '../../src/features/share/page/clip/frame-canvas.ts';
import { recordClip } from '../../src/features/share/page/clip/record.ts';

const playback = () => store().playback.getState();
const selected = (): string | undefined => document.querySelector('.account__steps [aria-pressed=true]')?.textContent;

beforeEach(() => {
  Element.prototype.getAnimations = (): Animation[] => [];
  vi.stubGlobal(
    'OffscreenCanvas',
    class {
      getContext = (): object => ({ scale: vi.fn() });
    },
  );
  vi.spyOn(FrameCanvas.prototype, 'draw').mockReturnValue({} as ImageData);
  vi.spyOn(GifWriter.prototype, 'add').mockReturnValue();
  vi.spyOn(picture, 'imageOf').mockResolvedValue(new Image());
  vi.spyOn(svg, 'svgOf').mockReturnValue('<svg/>');
  vi.spyOn(typefaces, 'withTypefaces').mockResolvedValue('<svg/>');
});
afterEach(() => {
  Reflect.deleteProperty(Element.prototype, 'getAnimations');
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

async function scaleUp(): Promise<App> {
  const app = await openApp({ first: true, hash: '' });
  await press('Scale shop up');
  await app.advanceBy(5_000);
  await captionShows(/^The new pod was serving after/);
  return app;
}

/** Selects the third step, and returns a check that the page is there again. */
async function selectThirdStep(app: App): Promise<() => Promise<void>> {
  await app.user.click(within(await find('list', 'What happened')).getAllByRole('listitem')[2]!);
  await shows(/Step 3 of \d/);
  const { playheadUs } = playback();
  const { textContent } = await find('region', 'Cluster status');
  return async () => {
    expect([selected(), playback().playheadUs]).toEqual(['3', playheadUs]);
    expect((await find('region', 'Cluster status')).textContent).toBe(textContent);
    await press('Scale shop up');
    await app.advanceBy(5_000);
    expect(store().world.object('deployments/default/shop')!.object['spec'].replicas).toBe(5);
    expect(playback().ghosts).toEqual([]);
  };
}

/** Records the last second. `onSecondFrame` can cancel the recording or make it fail. */
function record(app: App, onSecondFrame?: (controller: AbortController) => void): Promise<string> {
  const [{ nowUs }, controller] = [playback(), new AbortController()];
  const onProgress = (frame: number): void => void (frame === 2 && onSecondFrame?.(controller));
  const options = { view: 'cluster', language: 'en', signal: controller.signal, onProgress } as const;
  return outcomeOf(app, () => recordClip({ fromUs: nowUs - 1_000_000, toUs: nowUs }, options));
}

async function outcomeOf(app: App, start: () => Promise<unknown>): Promise<string> {
  let outcome = Promise.resolve('');
  act(() => {
    outcome = start().then(
      () => 'saved',
      (error: Error) => error.name,
    );
  });
  return app.finish(outcome);
}

test.each([
  ['saved', undefined],
  ['AbortError', (controller: AbortController): void => controller.abort()],
  ['RangeError', (): void => void vi.mocked(picture.imageOf).mockRejectedValue(new RangeError('No image'))],
])('the selected step is back after a GIF (%s), and the next action starts no branch', async (outcome, interrupt) => {
  const app = await scaleUp();
  const isBack = await selectThirdStep(app);
  expect(await record(app, interrupt)).toBe(outcome);
  await isBack();
});

test("the selected step is back after a handout's pictures", async () => {
  const app = await scaleUp();
  act(() => store().deck.put([{ atUs: playback().nowUs - 1_000_000, name: 'Four pods' }]));
  const isBack = await selectThirdStep(app);
  expect(await outcomeOf(app, () => takePictures([0], new AbortController().signal, vi.fn()))).toBe('saved');
  await isBack();
});

test('the slide is back after a GIF', async () => {
  const app = await scaleUp();
  const atUs = playback().nowUs - 2_000_000;
  act(() => store().deck.put([{ atUs, name: 'Four pods' }]));
  await app.finish(store().deck.show(0));
  await waitFor(() => expect(store().deck.state.getState().change).toBeUndefined());
  expect(await record(app)).toBe('saved');
  expect([store().deck.state.getState().shown, playback().playheadUs]).toEqual([true, atUs]);
});
