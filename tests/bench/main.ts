// npm run bench [-- --json] [-- --only NAME] [-- --minutes N]
// All figures come from one run, so their ratios are comparable even on a busy machine.
import { globSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { ensureBuilt } from '../../scripts/fresh-build.mjs';
import { deployments, idle, scale, up } from './cluster.ts';
import { doors } from './services.ts';
import { wakeUps } from './engine.ts';
import { cold, endurance, reopen } from './fresh-process.ts';
import { http, terminal } from './http.ts';
import { packageSize } from './package.ts';
import { download, fleet, load, middle, newcomer, overload, page, startup, unattended, views, world } from './page.ts';
import { fork } from './replay.ts';
import { running } from './running.ts';
import { scheduler } from './scheduler.ts';
import { scrub } from './scrub.ts';
import { type Figure, printTable } from './table.ts';
import '../../src/simulation/cluster/preload.ts';

type Benchmarks = Record<string, () => Figure | Figure[] | Promise<Figure | Figure[]>>;

const ofFeatures: Benchmarks = {};
for (const file of globSync('src/features/*/tests/benchmarks.ts').sort())
  Object.assign(ofFeatures, (await import(`../../${file}`)).benchmarks);

const benches: Benchmarks = {
  engine: wakeUps,
  deployments,
  cold,
  idle,
  scheduler,
  doors,
  scale,
  large: up,
  running,
  http,
  terminal,
  scrub,
  fork,
  reopen,
  ...ofFeatures,
  endurance: () => endurance(minutes),
  package: packageSize,
  download,
  startup,
  unattended,
  load,
  newcomer,
  overload,
  page,
  views,
  middle,
  fleet,
  world,
};
/** The benchmarks of `--browser`, which measure what a user sees. */
const inBrowser = [
  'download',
  'startup',
  'unattended',
  'load',
  'newcomer',
  'overload',
  'page',
  'views',
  'middle',
  'fleet',
  'world',
  'scrub',
];

function wanted(): { names: readonly string[]; json: boolean; minutes: number } {
  const { values } = parseArgs({
    options: {
      json: { type: 'boolean', default: false },
      only: { type: 'string', multiple: true },
      browser: { type: 'boolean', default: false },
      minutes: { type: 'string', default: '2' },
    },
  });
  const minutes = Number(values.minutes);
  if (!(minutes > 0)) throw new Error('--minutes must be a number above 0');
  const names = values.only ?? (values.browser ? inBrowser : Object.keys(benches));
  const unknown = names.filter((name) => !Object.hasOwn(benches, name));
  if (unknown.length > 0) throw new Error(`there is no ${unknown.join(', ')}`);
  return { names, json: values.json, minutes };
}

function asked(): ReturnType<typeof wanted> {
  try {
    return wanted();
  } catch (error) {
    console.error(
      `bench: ${(error as Error).message}\nusage: npm run bench [-- --json] [-- --only NAME] [-- --minutes N, for endurance], of ${Object.keys(benches).join(', ')}`,
    );
    process.exit(1);
  }
}

const { names, json, minutes } = asked();
// Some benchmarks measure the built page.
ensureBuilt();
const figures: Figure[] = [];
for (const name of names) {
  if (!json) console.error(`measuring ${name} …`);
  const measured = [await benches[name]()].flat();
  figures.push(...measured);
  if (!json) printTable(measured);
}
if (json) console.log(JSON.stringify(figures, null, 2));
