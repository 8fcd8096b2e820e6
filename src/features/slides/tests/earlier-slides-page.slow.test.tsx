import { waitFor } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp, type App } from '../../../../tests/harness/app.tsx';
import { region } from '../../../../tests/harness/app/find.ts';
import { store } from '../../../app/state/index.ts';
import { contextOf } from '../page/slide-context.ts';

const S = 1_000_000;

async function expectStage(app: App, index: number, shows: RegExp, hides: RegExp, badges: number): Promise<void> {
  await app.finish(store().deck.show(index));
  const stage = await region('Stage');
  await waitFor(() => {
    expect(stage).toHaveTextContent(shows);
    expect(stage).not.toHaveTextContent(hides);
    expect(stage.querySelectorAll('.pod__new')).toHaveLength(badges);
  });
}

test("the stage shows neither an earlier slide's decisions nor a prediction's answer", async () => {
  const app = await openApp({ hash: '#start=shop' });
  await app.command({ type: 'pause' });
  const { deck, playback } = store();
  const startUs = playback.getState().nowUs;
  const commands = [
    ...deck.cluster().commands,
    { atUs: startUs + 10 * S, command: { type: 'kubectl', line: 'scale deployment shop --replicas=4' } },
    { atUs: startUs + 20 * S, command: { type: 'fault', fault: 'power-off', target: 'node-2' } },
  ] as const;
  const cluster = { ...deck.cluster(commands), playheadUs: startUs + 90 * S };
  const slide = (seconds: number) => ({ atUs: startUs + seconds * S, name: `At ${seconds} s`, cluster });
  deck.put([
    slide(15),
    slide(16),
    { ...slide(17), show: ['kube-scheduler'], predict: 'when' },
    slide(85),
    { ...slide(86), reveal: 'when' },
  ]);
  await expectStage(app, 0, /chose node/, /NotReady/, 1);
  await expectStage(app, 1, /node-1/, /chose node|created shop/, 0);
  await expectStage(app, 2, /chose node/, /created shop/, 0);
  await expectStage(app, 3, /NotReady/, /tolerated for 300 s/, 0);
  await expectStage(app, 4, /tolerated for 300 s/, /chose node/, 0);
});

test('slides of one moment share what is new, and a slide that goes back in time hides nothing', () => {
  const slides = [1, 5, 5, 3].map((atUs) => ({ atUs, name: '' }));
  expect(slides.map((_, at) => contextOf(slides, at).previousSlideUs)).toEqual([undefined, 1, 1, undefined]);
});
