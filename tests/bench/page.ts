import { spawnSync } from 'node:child_process';
import type { Figure } from './table.ts';

type Measured = Readonly<Record<string, number>>;

/** Runs one measurement of the built page in a new browser. See scripts/bench-browser.mjs. */
function inBrowser<T = Measured>(...what: string[]): T {
  const { stdout, stderr, status } = spawnSync(process.execPath, ['scripts/bench-browser.mjs', ...what], {
    encoding: 'utf8',
  });
  if (status !== 0) throw new Error(`the browser could not be measured: ${stderr}`);
  return JSON.parse(stdout.trim().split('\n').at(-1)!) as T;
}

export function download(): Figure[] {
  const name = "downloaded until a powered-off node's pod is replaced, without service worker precaching";
  return [
    { name, value: inBrowser('download').kilobytes, unit: 'KB gzip', target: '≤ 1,100' },
    { name: 'files that a short lesson loads', value: inBrowser('lesson')['files'], unit: '', target: '≤ 50' },
  ];
}

export function startup(): Figure[] {
  const { shopMs, movingMs, throttledMs, throttledMovingMs } = inBrowser('opening');
  return [
    { name: 'first picture of the demo shop, median of five', value: shopMs, unit: 'ms', target: '≤ 600' },
    { name: '… until its clock runs', value: movingMs, unit: 'ms', target: '' },
    {
      name: '… until a node that is dragged at once is off',
      value: inBrowser('drag')['dragMs'],
      unit: 'ms',
      target: '',
    },
    { name: 'first picture with the CPU throttled 4×', value: throttledMs, unit: 'ms', target: '≤ 1,000' },
    { name: '… until its clock runs', value: throttledMovingMs, unit: 'ms', target: '' },
  ];
}

export function unattended(): Figure[] {
  const { running, paused } = inBrowser('unattended');
  return [
    { name: 'the whole browser while the shop runs untouched', value: running, unit: '% of a core', target: '≤ 40' },
    { name: '… while it is paused or resting', value: paused, unit: '% of a core', target: '≤ 1' },
  ];
}

export function load(): Figure[] {
  const { interactiveMs, longestTaskMs } = inBrowser('load');
  return [
    { name: 'page: first world on the screen, loopback', value: interactiveMs, unit: 'ms', target: '≤ 1,500' },
    {
      name: '… longest task of the main thread while a Deployment comes up',
      value: longestTaskMs,
      unit: 'ms',
      target: '≤ 50',
    },
  ];
}

/** Measures the delays that a new user sees in the first few minutes. */
export function newcomer(): Figure[] {
  const measured = inBrowser('minutes');
  return [
    ['page, CPU throttled 4×: frame interval while pods start, p50', 'birthP50', '≤ 18'],
    ['… and p95', 'birthP95', ''],
    ['a lesson, from the click to its first sentence', 'lessonMs', '≤ 500'],
    ['the story of a pod in a session of an hour, likewise', 'storyMs', '≤ 300'],
    ['the past is played: frame interval p95', 'pastP95', '≤ 18'],
  ].map(([name, key, target]) => ({ name, value: measured[key], unit: 'ms', target }));
}

function frames(
  during: string,
  { workP50, workP95, cpuMs, intervalP50, intervalP95 }: Measured,
  targets: { readonly work: string; readonly interval: string },
): Figure[] {
  return [
    { name: `${during}: work per frame p50`, value: workP50, unit: 'ms', target: '' },
    { name: '… work per frame p95', value: workP95, unit: 'ms', target: targets.work },
    { name: '… processor time of the main thread per frame, mean', value: cpuMs, unit: 'ms', target: '' },
    { name: '… frame interval p50', value: intervalP50, unit: 'ms', target: '' },
    { name: '… frame interval p95', value: intervalP95, unit: 'ms', target: targets.interval },
  ];
}

export function overload(): Figure[] {
  const measured = inBrowser('overload');
  return [
    {
      name: 'the shop at the highest load, at 1×: virtual time per real time',
      value: measured.speed,
      unit: '×',
      target: '≥ 0.98',
    },
    ...frames('… there', measured, { work: '≤ 8', interval: '≤ 18' }),
  ];
}

export const page = (): Figure[] =>
  frames('page, 20 nodes, 300 pods, rolling update at 1×', inBrowser('small'), { work: '≤ 8', interval: '≤ 18' });
export const views = (): Figure[] =>
  ['App', 'Capacity', 'Network', 'History'].flatMap((view) =>
    frames(`${view} view, 300 pods, rolling update at 1×`, inBrowser('small', view), { work: '≤ 8', interval: '≤ 18' }),
  );
export const middle = (): Figure[] =>
  frames('page, 60 nodes, 2,000 pods, rolling update at 1×', inBrowser('middle'), { work: '', interval: '≤ 20' });

interface Level {
  readonly cpuMs: number;
  readonly interval: { readonly p50: number; readonly p95: number };
}

/** Measures panning and zooming at each level of detail, over 5,000 nodes from a mock simulation. */
export function fleet(): Figure[] {
  const {
    nodes: _nodes,
    pods,
    ...levels
  } = inBrowser<Readonly<Record<string, Level>> & { readonly nodes: unknown; readonly pods: number }>('fleet');
  return Object.entries(levels as Readonly<Record<string, Level>>).flatMap(([name, { cpuMs, interval }]) => [
    {
      name: `pan and zoom, 5,000 nodes, ${pods.toLocaleString('en-US')} pods, ${name}: frame interval p95`,
      value: interval.p95,
      unit: 'ms',
      target: '≤ 34',
    },
    { name: '… processor time of the main thread per frame', value: cpuMs, unit: 'ms', target: '' },
  ]);
}

export function world(): Figure[] {
  const measured = inBrowser('world');
  return [
    { name: 'page: 5,000 nodes, 150,000 pods from a preset', value: measured.loadSeconds, unit: 's', target: '≤ 60' },
    {
      name: '… processor time of page and worker until then',
      value: measured.loadCpuSeconds,
      unit: 'CPU s',
      target: '',
    },
    ...frames('… rolling update of 1,000 there', measured, { work: '', interval: '' }),
    { name: '… memory of the tab, worker included', value: measured.megabytes, unit: 'MB', target: '≤ 2,000' },
  ];
}
