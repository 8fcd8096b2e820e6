import { expect, test } from 'vitest';
import { formatTime, parseTime } from '../../../apimachinery/time.ts';
import { type Anything, Bench } from '../../../../../tests/harness/controller-bench.ts';
import { parseSchedule, zonedTime } from '../../../kinds/batch/cron.ts';

const cron = (spec: object = {}): Anything => ({
  apiVersion: 'batch/v1',
  kind: 'CronJob',
  metadata: { name: 'tick', namespace: 'default' },
  spec: { schedule: '*/5 * * * *', concurrencyPolicy: 'Allow', jobTemplate: { spec: { template: {} } }, ...spec },
});

function start(spec: object = {}): Bench {
  const bench = new Bench(['cronjob']);
  bench.api.put('cronjobs', cron(spec));
  bench.run(1);
  return bench;
}
const names = (bench: Bench): string[] => bench.api.all('jobs').map((job) => job.metadata.name);
const finish = (bench: Bench, type = 'Complete'): void => {
  for (const [key] of [...bench.api.store('jobs')])
    bench.api.change('jobs', key, (job) => ({
      ...job,
      status: {
        conditions: [{ type, status: 'True' }],
        startTime: job.metadata.creationTimestamp,
        completionTime: formatTime(bench.engine.nowUs),
      },
    }));
};

test.each([
  ['*/5 * * * *', '2025-01-01T00:05:00Z'],
  ['0 9 * * mon-fri', '2025-01-01T09:00:00Z'],
  ['30 4 29 feb *', '2028-02-29T04:30:00Z'],
  ['0 0 13 * 5', '2025-01-03T00:00:00Z'],
  ['@monthly', '2025-02-01T00:00:00Z'],
  ['0 0 30 2 *', undefined],
  ['5/25 * * * *', '2025-01-01T00:05:00Z'],
  ['0 0 */2 * mon', '2025-01-13T00:00:00Z'],
  ['@every 90s', '2025-01-01T00:01:30Z'],
])('%s next falls due at %s', (line, due) => {
  const us = parseSchedule(line)!.nextUs(0);
  expect(us === undefined ? undefined : formatTime(us)).toBe(due);
});

test.each([
  ['0 9 * * *', 'Asia/Seoul', '2025-01-01T12:00:00Z', '2025-01-02T00:00:00Z'],
  ['30 2 * * *', 'America/New_York', '2025-03-08T12:00:00Z', '2025-03-10T06:30:00Z'],
  ['30 2 9 3 *', 'America/New_York', '2025-01-01T00:00:00Z', '2026-03-09T06:30:00Z'],
])('%s in %s, after %s, falls due at %s; an hour that the clock skips is left out', (line, zone, after, due) => {
  expect(formatTime(parseSchedule(line, zone)!.nextUs(parseTime(after)!)!)).toBe(due);
});

test('a line or a time zone that cannot be read is none', () => {
  expect(parseSchedule('61 * * * *')).toBeUndefined();
  expect(parseSchedule('* * * *')).toBeUndefined();
  expect(parseSchedule('0 9 * * *', 'Nowhere/Else')).toBeUndefined();
  const bench = start({ timeZone: 'Nowhere/Else' });
  bench.run(310);
  expect(names(bench)).toEqual([]);
  expect(bench.events()[0]).toBe(
    'Warning UnknownTimeZone: invalid timeZone: "Nowhere/Else": unknown time zone Nowhere/Else',
  );
});

test('a date that never comes is told, and not tried again', () => {
  const bench = start({ schedule: '0 0 31 2 *' });
  bench.run(600);
  expect(bench.events()).toEqual([
    'Warning InvalidSchedule: invalid schedule: 0 0 31 2 * : time difference between two schedules is less than 1 second',
  ]);
});

test('a job per due minute, named after it', () => {
  const bench = start();
  bench.run(301);
  expect(names(bench)).toEqual(['tick-28928165']);
  bench.run(300);
  expect(names(bench)).toHaveLength(2);
  expect(bench.api.get('cronjobs', 'default/tick').status).toMatchObject({
    lastScheduleTime: '2025-01-01T00:10:00Z',
    active: [{}, {}],
  });
  finish(bench);
  bench.run(1);
  expect(bench.api.get('cronjobs', 'default/tick').status.active).toBeUndefined();
  expect(bench.events()).toContain('Normal SawCompletedJob: Saw completed job: tick-28928165, condition: Complete');
});

test('Forbid waits for the run before, Replace ends it', () => {
  const forbid = start({ concurrencyPolicy: 'Forbid' });
  forbid.run(602);
  expect(names(forbid)).toEqual(['tick-28928165']);
  expect(forbid.events()).toContain(
    'Normal JobAlreadyActive: Not starting job because prior execution is running and concurrency policy is Forbid',
  );
  const replace = start({ concurrencyPolicy: 'Replace' });
  replace.run(602);
  expect(names(replace)).toEqual(['tick-28928170']);
});

test('only the newest finished jobs are kept; the oldest goes before an end is told', () => {
  const bench = start({ successfulJobsHistoryLimit: 2 });
  for (let i = 0; i < 4; i++) {
    bench.run(300);
    finish(bench);
  }
  bench.run(2);
  expect(names(bench)).toHaveLength(2);
  expect(bench.events().slice(-2)).toEqual([
    expect.stringContaining('Normal SuccessfulDelete: Deleted job'),
    expect.stringContaining('Normal SawCompletedJob'),
  ]);
});

test('of a job that is not kept nobody says that it has ended, but the time of its success is', () => {
  const bench = start({ successfulJobsHistoryLimit: 0 });
  bench.run(301);
  finish(bench);
  bench.run(1);
  expect(names(bench)).toEqual([]);
  expect(bench.events().map((event) => event.split(':')[0])).toEqual([
    'Normal SuccessfulCreate',
    'Normal SuccessfulDelete',
  ]);
  expect(bench.api.get('cronjobs', 'default/tick').status).toEqual({
    lastScheduleTime: '2025-01-01T00:05:00Z',
    lastSuccessfulTime: '2025-01-01T00:05:03Z',
  });
});

test('a new schedule makes up for nothing that it would have asked for before', () => {
  const bench = start({ schedule: '0 0 1 6 *' });
  bench.run(610);
  bench.api.change('cronjobs', 'default/tick', (object) => ({
    ...object,
    spec: { ...object.spec, schedule: '*/5 * * * *' },
  }));
  bench.run(60);
  expect(names(bench)).toEqual([]);
  bench.run(240);
  expect(names(bench)).toEqual(['tick-28928175']);
});

test('@every counts from the last run, whatever happens in between', () => {
  const bench = start({ schedule: '@every 90s' });
  bench.run(130);
  finish(bench);
  bench.run(400);
  expect(
    bench.api.all('jobs').map((job) => job.metadata.annotations['batch.kubernetes.io/cronjob-scheduled-timestamp']),
  ).toEqual(['01:31', '03:01', '04:31', '06:01', '07:31'].map((time) => `2025-01-01T00:${time}Z`));
});

test('a job tells its time by the clock of the time zone', () => {
  expect(zonedTime(0, undefined)).toBe('2025-01-01T00:00:00Z');
  expect(zonedTime(0, 'Etc/UTC')).toBe('2025-01-01T00:00:00Z');
  expect(zonedTime(0, 'Asia/Kolkata')).toBe('2025-01-01T05:30:00+05:30');
  expect(zonedTime(0, 'America/New_York')).toBe('2024-12-31T19:00:00-05:00');
});

test('a job that a controller made before it ended is taken over', () => {
  const bench = start();
  const { uid } = bench.api.get('cronjobs', 'default/tick').metadata;
  const ownerReferences = [{ apiVersion: 'batch/v1', kind: 'CronJob', name: 'tick', uid, controller: true }];
  bench.api.put('jobs', {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name: 'tick-28928165', namespace: 'default', ownerReferences },
    spec: {},
  });
  bench.run(301);
  expect(names(bench)).toEqual(['tick-28928165']);
  expect(bench.api.get('cronjobs', 'default/tick').status).toMatchObject({
    lastScheduleTime: '2025-01-01T00:05:00Z',
    active: [{ name: 'tick-28928165' }],
  });
});
