import { expect, test } from 'vitest';
import { catalog, course } from './catalog.ts';
import { chapters, entryAfter, entryToContinue, hour, milestoneOf, prerequisitesOf } from './chapters.ts';
import { BUILDS_ON, HOUR } from './paths.ts';

const finished = (...ids: string[]) => Object.fromEntries(ids.map((id) => [id, { right: 0, of: 0 }]));
const path = [hour, ...chapters].flatMap(({ entries }) => entries);
const workloads = ['multi-container', 'probes', 'pod-stops', 'jobs'];

test('each lesson is listed once, and each chapter before the outages ends with a challenge of its own', () => {
  expect(hour.entries.map(({ id }) => id)).toEqual(HOUR);
  expect(new Set(path).size).toBe(path.length);
  expect(path).toEqual(expect.arrayContaining(course));
  expect(chapters.map(({ entries }) => entries.at(-1)!.chapter)).toEqual([...Array(6).fill('challenges'), 'outages']);
});

test('the hour takes at most an hour', () => {
  expect(hour.entries.reduce((sum, { minutes }) => sum + minutes, 0)).toBeLessThanOrEqual(60);
});

test('every topic builds on lessons that come before it', () => {
  const topics = course.filter((entry) => !hour.entries.includes(entry));
  expect(Object.keys(BUILDS_ON)).toEqual(topics.map(({ id }) => id));
  for (const topic of topics) {
    const earlier = prerequisitesOf(topic).filter((entry) => path.indexOf(entry) < path.indexOf(topic));
    expect(earlier.map(({ id }) => id)).toEqual(BUILDS_ON[topic.id]);
  }
});

test('a lesson leads to the next unfinished one of its part, and then to what was skipped there', () => {
  expect(entryAfter('first-visit', {})?.id).toBe('the-house');
  expect(entryAfter('the-house', {})?.id).toBe('first-manifest');
  expect(entryAfter('first-manifest', finished('the-house', 'say-it-once'))?.id).toBe('pod-dies');
  expect(entryAfter('nine-steps', finished('the-house'))?.id).toBe('first-manifest');
  expect(entryAfter('push-once', {})?.id).toBe('wrong-image');
  expect(entryAfter('wrong-image', finished('push-once'))?.id).toBe('api-server');
});

test('the lesson that was missing completes a part, and repeating the part follows its order', () => {
  const lastly = (id: string) => finished(...HOUR.filter((other) => other !== id), id);
  expect(milestoneOf('pod-dies', lastly('pod-dies'))).toMatchObject({ part: hour, next: undefined });
  expect(milestoneOf('pod-dies', lastly('nine-steps'))?.next?.id).toBe('names-stay');
  expect(milestoneOf('nine-steps', lastly('pod-dies'))).toMatchObject({ part: hour, next: undefined });
  expect(milestoneOf('restart-loop', finished(...workloads))).toMatchObject({ part: chapters[1], next: undefined });
});

test('a challenge that was taken by itself leads to the next unsolved one', () => {
  expect(milestoneOf('wrong-image', finished(...HOUR))).toBeUndefined();
  expect(entryAfter('wrong-image', finished('refused-connections'))?.id).toBe('missing-settings');
  expect(entryAfter('own:web', {})).toBeUndefined();
});

test('Continue leads through the hour, or follows the topic that was finished last', () => {
  expect(entryToContinue({})?.id).toBe('the-house');
  expect(entryToContinue(finished('the-house', 'say-it-once'))?.id).toBe('first-manifest');
  expect(entryToContinue(finished(...HOUR))?.id).toBe('api-server');
  expect(entryToContinue(finished('node-dies', 'probes', 'lost-label', 'own:web'))?.id).toBe('pod-stops');
  expect(entryToContinue(finished('whole-cluster', 'stuck-drain'))?.id).toBe('outage-probes');
  expect(entryToContinue(finished('outage-webhook'))?.id).toBe('the-house');
  expect(entryToContinue(finished(...catalog.map(({ id }) => id)))).toBeUndefined();
});
