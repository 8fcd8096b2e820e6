import { afterAll, beforeAll, expect, test } from 'vitest';
import { unpackFirstFrame } from '../../src/protocol/first-frame.ts';
import { Kubeglass } from './page.ts';
import { isReady } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

/** Runs in the page: keeps the first worker's messages from the page until `release` is called. */
function holdWorker() {
  const held: { type: string }[] = [];
  const Real = Worker;
  window.Worker = class extends Real {
    constructor(...given: ConstructorParameters<typeof Real>) {
      super(...given);
      window.Worker = Real;
      const hold = (event: MessageEvent) => (event.stopImmediatePropagation(), held.push(event.data));
      this.addEventListener('message', hold);
      const release = () => {
        this.removeEventListener('message', hold);
        for (const data of held) this.dispatchEvent(new MessageEvent('message', { data }));
      };
      Object.assign(window, { held, release });
    }
  };
}

test("the shop is drawn from the build's frame, which equals the worker's, and early input takes effect", async () => {
  const { page, complaints } = await kubeglass.open({ first: true, before: (it) => it.addInitScript(holdWorker) }, '');
  await page.getByRole('group', { name: 'node-2', exact: true }).press('p');

  await expect.poll(() => page.evaluate('held.map(({ type }) => type)')).toContain('frame');
  const sent = await page.evaluate('JSON.stringify(held.filter(({ type }) => type === "reset" || type === "frame"))');
  const { reset, frame } = unpackFirstFrame(JSON.parse(await page.evaluate('kubeglassFrame')));
  expect([reset, frame]).toEqual(JSON.parse(sent as string));

  await page.evaluate('release()');
  await isReady(page);
  await page.getByRole('group', { name: 'node-2 (powered off)' }).waitFor();
  expect(complaints).toEqual([]);
});
