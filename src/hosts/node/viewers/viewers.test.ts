import { afterAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import type { Frame, HostMessage } from '../../../protocol/index.ts';
import { ServerHost } from '../server-host.ts';
import { parseServeOptions } from '../options.ts';
import { CompactFrames } from './compact-frames.ts';
import { Frames } from './frames.ts';
import type { Viewer, ViewerWire } from './viewer.ts';
import { Viewers } from './viewers.ts';

const serverHost = await ServerHost.start(parseServeOptions(['--nodes', '2']).session, 1, (error) => {
  throw error;
});
// The tests advance the clock themselves.
serverHost.pause();
serverHost.stop();
afterAll(() => serverHost.stop());

/** A page whose connection takes `busyMs` to send each frame. */
class Page implements ViewerWire {
  readonly waitingBytes = 0;
  readonly frames: Buffer[] = [];
  readonly told: HostMessage[] = [];
  readonly viewer: Viewer;
  private readonly busyMs: number;

  constructor(viewers: Viewers, busyMs = 0) {
    this.busyMs = busyMs;
    this.viewer = viewers.add(this);
  }

  send(message: HostMessage): void {
    this.told.push(message);
  }

  close(): void {}

  sendFrame(_seq: number, rest: Buffer): void {
    this.frames.push(rest);
    const endMs = performance.now() + this.busyMs;
    while (performance.now() < endMs);
  }
}

let viewers: Viewers;
beforeEach(() => {
  viewers = new Viewers(serverHost);
});

const pagesOf = (count: number, busyMs = 0): Page[] => Array.from({ length: count }, () => new Page(viewers, busyMs));

function turn(): void {
  serverHost.observe();
  serverHost.onTurn!();
}

test('three hundred that come at once get the same bytes, written once', () => {
  const pages = pagesOf(300);
  while (pages.some(({ frames }) => frames.length === 0)) turn();
  expect(new Set(pages.map(({ frames }) => frames[0])).size).toBe(1);
  const { changes } = JSON.parse(`{${pages[0]!.frames[0]!.toString()}`) as Frame;
  expect(changes.some(({ key }) => key === 'nodes/node-0')).toBe(true);
});

test('a turn ends before all had theirs when that takes long; nobody has a third before everybody has a first', () => {
  const pages = pagesOf(20, 3);
  turn();
  expect(pages.filter(({ frames }) => frames.length > 0).length).toBeLessThan(5);
  for (let turns = 1; pages.some(({ frames }) => frames.length === 0); turns++) {
    expect(turns).toBeLessThan(20);
    for (const { viewer, frames } of pages) viewer.ack(frames.length);
    serverHost.run.cluster.runUntil(serverHost.nowUs + 1_000_000);
    turn();
  }
  expect(Math.max(...pages.map(({ frames }) => frames.length))).toBeLessThan(3);
});

test('bytes that were written for others are no good for whoever has seen a later time', () => {
  const frames = new Frames(serverHost);
  const first = frames.after(undefined, 0);
  serverHost.run.cluster.runUntil(serverHost.nowUs + 1_000_000);
  frames.turn();
  expect(frames.after(undefined, 0)).toBe(first);
  expect(frames.after(undefined, serverHost.nowUs).nowUs).toBe(serverHost.nowUs);
  frames.forget();
  expect(frames.after(undefined, 0)).not.toBe(first);
});

test('a compact frame is compressed once per step, and a large one delays the next step', () => {
  const clock = vi.spyOn(performance, 'now').mockReturnValue(1_000);
  onTestFinished(() => clock.mockRestore());
  const frames = new CompactFrames(serverHost, true);
  frames.turn();
  const { next, nowUs } = frames.after(undefined, 0);
  serverHost.run.cluster.runUntil(serverHost.nowUs + 30_000_000);
  serverHost.observe();
  const frame = frames.after(next, nowUs);
  frames.turn();
  expect([frames.step, frame.isDeflated]).toEqual([1, true]);
  expect(frames.after({ ...next }, nowUs)).toBe(frame);
  clock.mockReturnValue(1_000 + frame.rest.length / 50);
  frames.turn();
  expect(frames.step).toBe(1);
  clock.mockReturnValue(1_000 + frame.rest.length / 30 + 1);
  frames.turn();
  expect(frames.after(next, nowUs)).not.toBe(frame);
});
