import { expect, test } from 'vitest';
import { ApiWorld, words } from './api-world.ts';

const core = (name: string, more: object = {}): object => ({
  apiVersion: 'v1',
  kind: 'Event',
  metadata: { name },
  involvedObject: { kind: 'Pod', name: 'web', namespace: 'default' },
  reason: 'Pulled',
  message: 'ok',
  type: 'Normal',
  source: { component: 'kubelet' },
  firstTimestamp: '2025-01-01T00:00:00Z',
  lastTimestamp: '2025-01-01T00:00:00Z',
  count: 1,
  ...more,
});
const modern = (name: string, more: object = {}): object => ({
  apiVersion: 'events.k8s.io/v1',
  kind: 'Event',
  metadata: { name },
  regarding: { kind: 'Pod', name: 'web', namespace: 'default' },
  reason: 'Scheduled',
  note: 'there',
  type: 'Normal',
  action: 'Binding',
  eventTime: '2025-01-01T00:00:01.000000Z',
  reportingController: 'default-scheduler',
  reportingInstance: 'default-scheduler-x',
  ...more,
});
const group = { group: 'events.k8s.io', version: 'v1' };

test('both versions show the same events, each in its own words', () => {
  const world = new ApiWorld();
  world.made(core('old'));
  world.made(modern('new', { series: { count: 2, lastObservedTime: '2025-01-01T00:00:05.000000Z' } }), group);
  const asCore = world.get('events', 'new');
  expect(asCore).toMatchObject({
    apiVersion: 'v1',
    involvedObject: { name: 'web' },
    message: 'there',
    reportingComponent: 'default-scheduler',
    series: { count: 2 },
  });
  const asModern = world.ask({ verb: 'get', resource: 'events', name: 'old', ...group }).body;
  expect(asModern).toMatchObject({
    apiVersion: 'events.k8s.io/v1',
    regarding: { name: 'web' },
    note: 'ok',
    deprecatedSource: { component: 'kubelet' },
    deprecatedCount: 1,
  });
  const names = (list: { items: { metadata: { name: string } }[] }): string[] =>
    list.items.map(({ metadata }) => metadata.name);
  expect(names(world.list('events', {}, group))).toEqual(names(world.list('events')));
  expect(names(world.list('events', { fieldSelector: 'reason=Scheduled,involvedObject.name=web' }))).toEqual(['new']);
});

test('a watch of one version hears of what is written in the other', () => {
  const world = new ApiWorld();
  const { bodies } = world.watch('events', {}, group);
  world.made(core('old'));
  world.settle();
  expect(bodies[0].object).toMatchObject({ apiVersion: 'events.k8s.io/v1', regarding: { name: 'web' } });
});

test('an hour after it was last written an event is gone, and watchers are told', () => {
  const world = new ApiWorld();
  world.made(core('first'));
  world.settle(1_800_000_000);
  world.made(core('second'));
  const { events } = world.watch('events');
  world.settle(1_900_000_000);
  expect(words(world.ask({ verb: 'get', resource: 'events', name: 'first' }))).toBe(
    '404 NotFound: events "first" not found',
  );
  expect(world.get('events', 'second').reason).toBe('Pulled');
  expect(events).toContain('DELETED first');
  world.settle(1_900_000_000);
  expect(world.list('events').items).toEqual([]);
});

test('an update gives an event another hour', () => {
  const world = new ApiWorld();
  world.made(core('kept'));
  world.settle(3_000_000_000);
  expect(world.patch('events', 'kept', { count: 2 }).code).toBe(200);
  world.settle(1_500_000_000);
  expect(world.get('events', 'kept').count).toBe(2);
});
