// Every view, on random clusters, in every room and both languages.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { changeLanguage, type TextBundle } from '../../src/app/i18n/index.ts';
import { lineageRows } from '../../src/app/panels/inspector/owner-levels.ts';
import { isOwnConfig } from '../../src/app/state/index.ts';
import { drawAll, fit, omittedIn } from '../../src/app/views/drawing/fit.ts';
import type { Drawing, Figure, Room } from '../../src/app/views/drawing/model.ts';
import { snapshotOf, type Snapshot } from '../../src/app/views/drawing/snapshot.ts';
import { defectsOf, itemsOf, rooms } from '../harness/drawing.ts';
import { randomCluster, type TestCluster } from '../harness/random-cluster.ts';

/** What a `*.view.ts` file in this folder exports. `figure` returns undefined for the view's empty state. */
export interface ViewUnderTest {
  readonly texts: TextBundle;
  readonly figure: (snapshot: Snapshot) => Figure | undefined;
  /** A resource that the view is empty without. */
  readonly needs?: string;
  /** Checks what only this view draws against kubectl. */
  readonly check?: (drawing: Drawing, cluster: TestCluster) => Promise<void>;
}

const files = import.meta.glob<ViewUnderTest>('./*.view.ts', { eager: true });
const views = Object.entries(files).map(([path, view]) => [path.slice('./'.length), view] as const);

const keysIn = (drawing: Drawing): string[] => [
  ...itemsOf(drawing, 'pod').map(({ key }) => key),
  ...itemsOf(drawing, 'thing').flatMap(({ target }) => target?.key ?? []),
];

/** The figure fits and fills the room, its subject is in sight, and what it leaves out is counted and can be opened. */
function checkFit(figure: Figure, room: Room, label: string): Drawing {
  const [fitted, all] = [fit(figure, room), drawAll(figure, room)];
  expect(defectsOf(fitted, room), `${label}, level ${fitted.level}`).toEqual([]);
  const shown = new Set(keysIn(fitted));
  const missing = keysIn(all).filter((key) => !shown.has(key));
  expect(missing, label).not.toContain(figure.subject);
  if (omittedIn(fitted) === 0) expect(missing, `${label}, not counted`).toEqual([]);
  else expect([all.omitted, defectsOf(all)], `${label}, opened`).toEqual([{}, []]);
  return fitted;
}

/** Declares the tests of one random cluster. */
export function testEveryView({ seed, nodes, workloads }: Record<'seed' | 'nodes' | 'workloads', number>): void {
  let cluster: TestCluster;
  beforeAll(async () => {
    cluster = await randomCluster(seed, nodes, workloads);
  });
  afterAll(async () => {
    cluster.close();
    await changeLanguage('en');
  });

  /** kubectl takes virtual time. Its list is that of the present only if no pod has changed since it started. */
  async function podStatuses(): Promise<Map<string, string>> {
    const { world, playback } = cluster.store;
    const fromUs = playback.getState().nowUs;
    const rows = (await cluster.kubectl('kubectl get pods -A --no-headers')).trim().split('\n');
    if (world.between(fromUs - 1, Infinity).some(({ key }) => key.startsWith('pods/'))) return podStatuses();
    return new Map(
      rows.map((row) => row.split(/\s+/)).map(([space, name, , status]) => [`pods/${space}/${name}`, status!]),
    );
  }

  /** No subject, and then the first and last of each kind. */
  function subjects(): string[][] {
    const keys = ['pods', 'nodes', 'deployments', 'statefulsets', 'jobs', 'services'].flatMap((resource) => {
      const all = cluster.store.world.byResource.keys(resource);
      return [...all.slice(0, 1), ...all.slice(-1)];
    });
    return [[], ...[...new Set(keys)].map((key) => [key])];
  }

  test("the inspector counts each workload's pods as kubectl does", async () => {
    const { world } = cluster.store;
    const pods = [...(await podStatuses()).keys()];
    for (const key of ['deployments', 'statefulsets', 'jobs'].flatMap((resource) => world.byResource.keys(resource))) {
      const own = pods.filter((pod) => pod.startsWith(`${key.replace(/^\w+/, 'pods')}-`));
      const listed = lineageRows(world, key).flatMap(({ keys }) => keys);
      expect(listed.filter((one) => one.startsWith('pods/')).toSorted(), key).toEqual(own.toSorted());
    }
  });

  test.for(views)('%s is legible and agrees with kubectl', async ([, { texts, figure: figureOf, needs, check }]) => {
    await texts.load();
    const statuses = await podStatuses();
    const drawings: Drawing[] = [];
    for (const language of ['ko', 'en'] as const) {
      await changeLanguage(language);
      for (const keys of subjects()) {
        const snapshot = { ...snapshotOf(cluster.store), subjects: keys };
        const figure = figureOf(snapshot);
        if (!figure) continue;
        for (const [screen, room] of Object.entries(rooms)) {
          const label = `${language}, ${screen}, about ${keys[0]}`;
          const drawing = checkFit(figure, room, label);
          drawings.push(drawing);
          for (const { key, status, state } of itemsOf(drawing, 'pod'))
            expect([key, state === 'gone' ? undefined : status]).toEqual([key, statuses.get(key)]);
        }
      }
    }
    const isEmpty = needs !== undefined && !cluster.store.world.byResource.keys(needs).some(isOwnConfig);
    expect(drawings.length === 0).toBe(isEmpty);
    const plain = figureOf(snapshotOf(cluster.store));
    if (plain) await check?.(drawAll(plain, rooms.desktop), cluster);
  });
}
