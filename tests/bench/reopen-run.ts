// Reopens ten hours of the demo shop in the worker's host, and prints the measurements as JSON.
import { WorkerHost } from '../../src/hosts/worker/worker-host.ts';
import type { Frame } from '../../src/protocol/index.ts';
import { idleShop, shop } from '../../src/protocol/presets/shop.ts';
import { cpuSeconds, heapMegabytes } from './cpu.ts';
import '../../src/simulation/cluster/preload.ts';

const TEN_HOURS_US = 36_000_000_000;

const frames: Frame[] = [];
let nextTurn: () => void = () => {};
const host = new WorkerHost({
  post: (message) => {
    if (message.type === 'crashed') throw new Error(message.message);
    if (message.type === 'frame') frames.push(message);
  },
  nowMs: () => performance.now(),
  later: (callback) => void (nextTurn = callback),
});
const seconds = cpuSeconds(() => {
  host.receive({
    type: 'start',
    session: { ...(process.env['SHOP'] === 'idle' ? idleShop : shop), playheadUs: TEN_HOURS_US },
  });
  while (frames.length === 0) nextTurn();
});
const peak = (process.resourceUsage().maxRSS * 1024) / 1e6;
console.log(JSON.stringify({ seconds, peak, heap: heapMegabytes() }));
