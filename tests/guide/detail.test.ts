import { expect, onTestFinished, test } from 'vitest';
import { shortDetail } from '../../src/app/guide/status/diagnosis/detail.ts';
import { openShop, statusOf } from '../harness/status.ts';

test.each([
  ['nginx:oops', /^Failed to pull image "nginx:oops": … docker.io\/library\/nginx:oops: not found$/],
  ['ngnix:1.27', /^Failed to pull image "ngnix:1.27": … pull access denied/],
])('the error for %s has the image and the cause', async (image, expected) => {
  const { store, kubectl, wait, close } = await openShop();
  onTestFinished(close);
  await kubectl(`set image deployment/shop shop=${image}`);
  await wait(10);
  expect((await statusOf(store)).problems[0]!.detail).toMatch(expected);
});

test('a long message is shortened between words', () => {
  const words = Array.from({ length: 40 }, (_, index) => `registry.example/app-${index}`);
  const short = shortDetail(words.join(' '));
  expect(short.length).toBeLessThanOrEqual(222);
  expect(short.split(' ').filter((word) => !words.includes(word))).toEqual(['…']);
  expect(short).toMatch(/^\S+app-0 .*app-39$/);
  expect(shortDetail('x'.repeat(300))).toBe('x'.repeat(300));
});
