import { expect, test } from 'vitest';
import { formatTime } from '../../apimachinery/time.ts';
import { isPodActive, isPodAvailable, isPodFinished, isPodReady, type PodObject } from './pod-state.ts';

const second = 1_000_000;
const pod = (status: PodObject['status'], metadata = {}) => ({ metadata, status }) as PodObject;
const readySince = (us: number) =>
  pod({ conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: formatTime(us) }] });

test('a pod is available when it has been ready for longer than minReadySeconds', () => {
  expect(isPodAvailable(readySince(10 * second), 5, 15 * second)).toBe(false);
  expect(isPodAvailable(readySince(10 * second), 5, 15 * second + 1)).toBe(true);
  expect(isPodAvailable(readySince(10 * second), 0, 0)).toBe(true);
  expect(isPodAvailable(pod({}), 0, 0)).toBe(false);
  expect(isPodReady(pod({ conditions: [{ type: 'Ready', status: 'False' }] }))).toBe(false);
});

test('a pod that has ended or is being deleted is not active', () => {
  expect(isPodFinished(pod({ phase: 'Failed' }))).toBe(true);
  expect(isPodActive(pod({ phase: 'Running' }))).toBe(true);
  expect(isPodActive(pod({ phase: 'Succeeded' }))).toBe(false);
  expect(isPodActive(pod({ phase: 'Running' }, { deletionTimestamp: formatTime(0) }))).toBe(false);
});
