import { expect, test } from 'vitest';
import type { MarkRecord } from '../../../../protocol/index.ts';
import type { Scene } from '../../../../app/state/index.ts';
import { durationMs, framesOfRange, framesOfStory, MAX_FRAMES } from './frames.ts';
import { defaultRange, parseRange } from './range.ts';

const us = (seconds: number): number => Math.round(seconds * 1_000_000);
const range = (from: number, to: number) => ({ fromUs: us(from), toUs: us(to) });
const mark = (seconds: number, method: string, kind = 'why') =>
  ({ atUs: us(seconds), method, kind, about: 'pods/default/web' }) as MarkRecord;

test('each decision is held before the next one happens, and a long wait takes a few quick frames', () => {
  const frames = framesOfRange(range(9, 375), [
    mark(10, 'power-off', 'fault'),
    mark(100, 'put', 'commit'),
    mark(200, 'kube-proxy.synced'),
    mark(370, 'replicaset.created-pod'),
    mark(370.01, 'replicaset.created-pod'),
    mark(370.02, 'kube-scheduler.bound'),
  ]);
  const holds = frames.filter(({ pace }) => pace === 'hold');
  expect(holds.map((frame) => [frame.atUs, frame.mark?.method])).toEqual([
    [us(9), undefined],
    [us(10.3), 'power-off'],
    [us(370.02) - 1, 'replicaset.created-pod'],
    [us(370.32), 'kube-scheduler.bound'],
    [us(375), undefined],
  ]);
  const wait = frames.filter(({ atUs }) => atUs > us(11) && atUs < us(370));
  expect(wait.map((frame) => durationMs(frame, ''))).toEqual([300, 300, 300, 300, 300, 300]);
  expect(durationMs(holds[1]!, 'The scheduler assigns web to node-1')).toBeGreaterThan(2_000);
});

test('a busy range stays within the limit, in order, and keeps actions and rare decisions', () => {
  const marks = Array.from({ length: 3_000 }, (_, index) => mark(10 * index + 1, `kubelet.step-${index % 3}`));
  marks[1_234] = mark(12_341, 'power-off', 'fault');
  marks[2_001] = mark(20_011, 'tainteviction.evicted');
  const frames = framesOfRange(range(0, 30_000), marks);
  expect(frames.length).toBeLessThanOrEqual(MAX_FRAMES);
  const times = frames.map(({ atUs }) => atUs);
  expect(times).toEqual(times.toSorted((a, b) => a - b));
  expect(frames.map((frame) => frame.mark)).toEqual(expect.arrayContaining([marks[1_234], marks[2_001]]));
  expect(frames.filter(({ atUs }) => atUs > us(25_000)).length).toBeGreaterThan(3);
});

test('a story shows each message on its way, unless that would exceed the limit', () => {
  const scene = { message: { sentUs: 0, receivedUs: 500 }, untilUs: 700 } as Scene;
  const step = { scene, caption: { title: 'A step' }, flies: true };
  const frames = framesOfStory([step, { ...step, flies: false }]);
  expect(frames.map(({ atUs }) => atUs)).toEqual([100, 200, 300, 400, 700, 700]);
  expect(framesOfStory(Array.from({ length: 40 }, () => step))).toHaveLength(MAX_FRAMES);
});

test('the default range starts just before the last action, within the history', () => {
  expect(defaultRange(range(5, 90), us(30))).toEqual(range(29, 90));
  expect(defaultRange(range(5, 90), us(2))).toEqual(range(5, 90));
  expect(defaultRange(range(5, 90))).toEqual(range(5, 90));
});

test.each([
  ['00:00:10.000', '00:01:30.500', range(10, 90.5)],
  [' 15 ', '1:30', range(15, 90)],
  ['', '20', { field: 'from', reason: 'format' }],
  ['-5', '20', { field: 'from', reason: 'format' }],
  ['15', '0:75', { field: 'to', reason: 'format' }],
  ['9', '20', { field: 'from', reason: 'tooEarly' }],
  ['101', '102', { field: 'from', reason: 'future' }],
  ['15', '1:00:00', { field: 'to', reason: 'future' }],
  ['20', '20', { field: 'to', reason: 'order' }],
])('reads the range from "%s" to "%s"', (from, to, expected) => {
  expect(parseRange(from, to, range(10.0004, 100))).toEqual(expected);
});
