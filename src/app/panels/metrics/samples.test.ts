import { expect, test } from 'vitest';
import type { WireChange } from '../../../protocol/index.ts';
import { Samples, within } from './samples.ts';

/** `inspection` needs only the fields that `Samples` reads. */
function actor(id: string, inspection: object, atUs: number): WireChange {
  const [machine = '', component = ''] = id.split('/');
  const after = { id, component, machine, state: 'running', starts: 1, inspection: inspection as never } as const;
  return { atUs, table: 'actors', key: id, after, span: 0 };
}

test('reads scrapes once each, and seconds of users', () => {
  const samples = new Samples();
  const scrape = { scrapedAtUs: 15, nodes: [['node-1', 40, 7]], pods: [['default/web', 3, 5]] };
  const last = { answered: 9, failed: 1, refused: 2, lost: 3, latencyUs: 50 };
  samples.take(
    [
      actor('control-plane/metrics-server', { ...scrape, scrapedAtUs: -1 }, 1),
      actor('control-plane/metrics-server', scrape, 16),
      actor('control-plane/metrics-server', scrape, 17),
      actor('users/traffic', { streams: [{ service: 'default/web', port: 80, last }] }, 20),
    ],
    30,
  );
  expect(samples.scrapes).toEqual([
    { atUs: 15, nodes: new Map([['node-1', [40, 7]]]), pods: new Map([['default/web', [3, 5]]]) },
  ]);
  expect(samples.streams.get('default/web:80')).toEqual([{ atUs: 20, answered: 9, failed: 6, latencyUs: 50 }]);
  expect(samples.untilUs).toBe(30);
});

test('a window begins with what was before it and ends at the playhead', () => {
  const list = [1, 5, 9, 13].map((atUs) => ({ atUs }));
  expect(within(list, 6, 10).map(({ atUs }) => atUs)).toEqual([5, 9]);
  expect(within(list, 0, 2).map(({ atUs }) => atUs)).toEqual([1]);
  expect(within(list, 20, 30).map(({ atUs }) => atUs)).toEqual([13]);
});
