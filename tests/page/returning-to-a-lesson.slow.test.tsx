// returning-visitor.slow.test.tsx has every kind of link.
import { expect, test } from 'vitest';
import { says } from '../../src/features/lesson/tests/lesson-page.ts';
import { press } from '../harness/app/find.ts';
import { inLesson, linkTo, settlesOn, sharedLesson, web } from '../../src/features/lesson/tests/returning-visitor.ts';

test.each([
  ['#exam=cka', 'exam-cka'],
  [sharedLesson, ''],
])('a link wins over the last lesson, also after a reload (%#)', async (hash, expected) => {
  const app = await inLesson();
  await app.revisit(hash, 'new tab');
  await settlesOn(app, expected);
  if (expected) await press('Start');
  await app.revisit('', 'same tab');
  await settlesOn(app, expected);
});

test('a lesson continues after a reload, in a new tab, with a panel link and through its own link', async () => {
  const app = await inLesson();
  await app.revisit('', 'same tab');
  await says('Second');
  for (const hash of ['', '#terminal', linkTo(web)]) {
    await app.revisit(hash, 'new tab');
    await says('Second');
  }
});

test('a lesson from a link resumes after another tab has opened it under a new key', async () => {
  const app = await inLesson();
  const place = { ...JSON.parse(localStorage.getItem('kubeglass.lesson')!), lesson: 'own:web@earlier' };
  localStorage.setItem('kubeglass.lesson', JSON.stringify(place));
  await app.revisit('', 'new tab');
  await says('Second');
  expect(sessionStorage.getItem('kubeglass.lesson.own')).toContain('Second');
});
