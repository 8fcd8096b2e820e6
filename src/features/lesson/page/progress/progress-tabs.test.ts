import { expect, test } from 'vitest';
import { FakeBrowser } from '../../../../../tests/harness/fake-browser.ts';
import { SavedProgress } from './progress.ts';

const finished = (id: string, right = 1) => ({ finished: { [id]: { right, of: 2 } } });

test('two tabs add to each other’s progress, and the better score stays', () => {
  const browser = new FakeBrowser();
  const [one, two] = [new SavedProgress(), new SavedProgress()];
  one.add(finished('pod-dies', 2));
  two.add(finished('node-dies'));
  two.add(finished('pod-dies', 0));
  expect(new SavedProgress().state.getState().finished).toEqual({
    'pod-dies': { right: 2, of: 2 },
    'node-dies': { right: 1, of: 2 },
  });
  expect(browser.persist).toHaveBeenCalledOnce();
});

test('progress that this version can’t read is put aside before it is overwritten', () => {
  const { localStorage } = new FakeBrowser();
  localStorage.setItem('kubeglass.lessons', '{"version":2}');
  new SavedProgress().add(finished('pod-dies'));
  expect(localStorage.getItem('kubeglass.lessons.unreadable')).toBe('{"version":2}');
});
