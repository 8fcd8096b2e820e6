import { render, screen, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { describe, expect, test, vi } from 'vitest';
import { openStore } from '../../../../tests/harness/component.ts';
import { played } from '../tests/storm-run.ts';
import { timerHost } from '../../../../tests/harness/timer-host.ts';
import { lessonFor, worstMinuteOf } from '../logic/debrief.ts';
import { solution, stormOf } from '../logic/draw.ts';
import { scoreOf } from '../logic/score.ts';
import { CURRENT_REVISION, inspectionOf, type LoggedCommand, type SessionFile } from '../../../protocol/index.ts';
import type { Connect } from '../../../app/state/session/index.ts';
import { computePar } from './par.ts';
import { ParTable } from './ParTable.tsx';
import { recordOf } from './record.ts';
import { Storm } from './Storm.tsx';
import { formatCoins } from './use-storm.ts';
import { store } from '../../../app/state/index.ts';

/** On this day node-2 is off from 696 s to 962 s and node-3 from 949 s to 1,077 s. The spike starts at 801 s. */
const DAY = '2026-12-22';
const S = 1_000_000;
const END_US = stormOf(DAY).topology.storm!.toUs + 1;
const SLOW = { timeout: 120_000 };
const ignore = (): void => {};

async function open(session: SessionFile, playheadUs = END_US, connect: Connect = timerHost) {
  const { store, until } = await openStore({ connect });
  store.session.start({ ...session, playheadUs }, { paused: true });
  await until(
    () => store.playback.getState().nowUs >= playheadUs && store.world.get('actors', 'users/traffic') !== undefined,
  );
  return store;
}

function show(): HTMLElement {
  render(<Storm presenting={false} exploring={false} />);
  return screen.getByRole('region', { name: 'Storm' });
}

const withCommand = (session: SessionFile, entry: LoggedCommand): SessionFile => ({
  ...session,
  commands: [...session.commands, entry],
});

test('the result has the par of its day, the cause of the worst minute and a lesson', SLOW, async () => {
  await open(stormOf(DAY, ['kubectl scale deployment shop --replicas=3']));
  const result = show();
  expect(within(result).getByRole('progressbar', { name: /^Running the same storm/ })).toBeInTheDocument();
  expect(result).toHaveTextContent(
    /Minute \d was the worst, with [\d,]+ failed requests\. .* keep up with the traffic spike/,
  );
  await userEvent.click(within(result).getByRole('button', { name: 'Learn about scaling' }));
  expect(store().activity.current.lesson).toBe('scale-out');
  const shown = async (name: string) => (await within(result).findByText(name, {}, SLOW)).nextSibling!.textContent;
  expect(await shown('Unprepared')).toBe(formatCoins(scoreOf(played(stormOf(DAY)))));
  expect(await shown('Good score')).toBe(formatCoins(scoreOf(played(stormOf(DAY, solution)))));
  expect(within(result).getByRole('heading')).toHaveTextContent(`: ${await shown('Your score')} coins`);
});

test('a run is marked as practice as soon as the player restores a node', SLOW, async () => {
  const powerOn = { atUs: 700 * S, command: { type: 'fault', fault: 'power-on', target: 'node-2' } } as const;
  await open(withCommand(stormOf(DAY), powerOn), 701 * S);
  expect(show()).toHaveTextContent('This counts as practice, because you undid a failure');
});

describe('par', () => {
  test('reports rising progress, and closes its hosts when it is canceled during the second run', SLOW, async () => {
    const controller = new AbortController();
    const fractions: number[] = [];
    const closed = vi.fn<() => void>();
    const connect: Connect = (listener) => {
      const port = timerHost(listener);
      return { post: (message) => port.post(message), close: () => (closed(), port.close()) };
    };
    const onProgress = (fraction: number): void => {
      fractions.push(fraction);
      if (fraction > 0.6) controller.abort();
    };
    await expect(computePar(DAY, CURRENT_REVISION, { connect, onProgress, signal: controller.signal })).rejects.toThrow(
      'canceled',
    );
    expect(fractions).toEqual(fractions.toSorted((a, b) => a - b));
    expect(fractions.some((fraction) => fraction > 0 && fraction < 0.5)).toBe(true);
    expect(closed).toHaveBeenCalledTimes(2);
  });

  test('shows no scores if the worker fails, and can be calculated again', SLOW, async () => {
    let isBroken = false;
    const connect: Connect = (listener) =>
      isBroken ? { post: () => listener.failed('out of memory'), close: ignore } : timerHost(listener);
    await openStore({ connect });
    isBroken = true;
    render(<ParTable day="2027-01-01" score={0} />);
    expect(await screen.findByRole('alert')).toHaveTextContent("couldn't be calculated");
    isBroken = false;
    await userEvent.click(screen.getByRole('button', { name: 'Calculate again' }));
    expect(await screen.findByText('Good score', {}, SLOW)).toBeInTheDocument();
  });
});

describe('the worst minute', () => {
  const scale = (replicas: number): string => `kubectl scale deployment shop --replicas=${replicas}`;
  const patch = (spec: object): string =>
    `kubectl patch deployment shop -p '${JSON.stringify({ spec: { strategy: { type: 'Recreate', rollingUpdate: null }, template: { spec } } })}'`;
  const container = (fields: object): string => patch({ containers: [{ name: 'shop', ...fields }] });
  const onNode2 = patch({ nodeSelector: { 'kubernetes.io/hostname': 'node-2' } });
  const wrongPort = `kubectl patch service shop -p '{"spec":{"ports":[{"port":80,"targetPort":81}]}}'`;

  test.for<[string, readonly string[], object, string]>([
    ['no preparation', [], { cause: 'overloaded', count: 1 }, 'scale-out'],
    ['the solution', solution, { cause: 'nodeFailed', node: 'node-3' }, 'node-dies'],
    [
      'all pods on one node',
      [onNode2, scale(6)],
      { cause: 'notSpread', node: 'node-2', count: 6, total: 6 },
      'affinity',
    ],
    ['no replicas', [scale(0)], { cause: 'noPods' }, 'pod-dies'],
    [
      'pods that fit nowhere',
      [container({ resources: { requests: { memory: '1Ti' } } })],
      { cause: 'pending', count: 2 },
      'requests-limits',
    ],
    [
      'every node drained',
      ['kubectl drain node-1 node-2 node-3 --ignore-daemonsets --delete-emptydir-data'],
      { cause: 'cordoned', count: 2, node: 'node-1' },
      'draining',
    ],
    [
      'a probe on the wrong port',
      [container({ readinessProbe: { tcpSocket: { port: 81 } } })],
      { cause: 'noneReady', count: 2 },
      'probes',
    ],
    ['a port that nothing listens on', [wrongPort], { cause: 'notServing' }, 'probes'],
  ])('with %s', SLOW, async ([, lines, diagnosis, lesson]) => {
    const store = await open(stormOf(DAY, lines));
    const minutes = inspectionOf(store.world.get('actors', 'users/traffic'), 'traffic')!.minutes!;
    const worst = worstMinuteOf(recordOf(store, minutes))!;
    expect(worst.diagnosis).toMatchObject(diagnosis);
    expect(lessonFor[worst.diagnosis!.cause]).toBe(lesson);
    expect(minutes[worst.minute - 1]!.failed).toBe(Math.max(...minutes.map(({ failed }) => failed)));
  });
});
