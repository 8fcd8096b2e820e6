import { expect, test } from 'vitest';
import { openStore } from '../../../../tests/harness/component.ts';
import { store } from '../../../app/state/index.ts';
import { lessonMenus } from './menus.ts';
import { saveProgress } from './progress/progress.ts';

const offer = () => lessonMenus.status!().flatMap((one) => (one && one.id === 'course' ? one : []))[0]!;

test('the first screen continues the course for a learner who has finished any lesson', async () => {
  await openStore();
  expect(offer().label).toBe('Start the course');
  saveProgress({ finished: { 'the-house': { right: 1, of: 1 } } });
  expect(offer().label).toBe('Continue the course');
  offer().run();
  await expect.poll(() => store().activity.current.lesson).toBe('first-manifest');
});
