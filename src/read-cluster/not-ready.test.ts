import type { ContainerStatus, Pod } from 'kubernetes-types/core/v1.d.ts';
import { expect, test } from 'vitest';
import { warningsByObject, whyNotReady } from './not-ready.ts';

const podWith = (status: Partial<ContainerStatus>): Pod => ({
  status: { containerStatuses: [{ name: 'app', image: 'app', imageID: '', ready: false, restartCount: 0, ...status }] },
});

test("an unschedulable pod has the scheduler's message", () => {
  const conditions = [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message: '0/3 nodes' }];
  expect(whyNotReady({ status: { conditions } })).toMatchObject({ isUnschedulable: true, message: '0/3 nodes' });
});

test('the latest failed pull explains an image back-off', () => {
  const events = ['Warning', 'Warning', 'Normal'].map((type, second) => ({
    apiVersion: 'v1',
    kind: 'Event',
    metadata: {},
    involvedObject: { uid: 'a' },
    type,
    message: `Failed to pull ${second}`,
    lastTimestamp: `2025-01-01T00:00:0${second}Z`,
  }));
  const pod = podWith({ state: { waiting: { reason: 'ImagePullBackOff', message: 'Back-off' } } });
  expect(whyNotReady(pod).message).toBe('Back-off');
  expect(whyNotReady(pod, { warnings: warningsByObject(events).get('a') }).message).toBe('Failed to pull 1');
});

test('a scheduling failure no longer applies once the pod is starting', () => {
  const pod = podWith({ state: { waiting: { reason: 'ContainerCreating' } } });
  const warnings = [{ reason: 'FailedScheduling', message: '0/3 nodes', atUs: 0 }];
  expect(whyNotReady(pod, { warnings })).toMatchObject({ message: undefined, progress: 'ContainerCreating' });
});

test('a restarted container is troubled for a minute', () => {
  const state = { running: { startedAt: '2025-01-01T00:00:00Z' } };
  const pod = podWith({ ready: true, state, lastState: { terminated: { exitCode: 3 } } });
  expect(whyNotReady(pod, { atUs: 60_000_000 }).troubled).toMatchObject({ exit: { exitCode: 3 }, isSteady: false });
  expect(whyNotReady(pod, { atUs: 61_000_000 }).troubled?.isSteady).toBe(true);
});
