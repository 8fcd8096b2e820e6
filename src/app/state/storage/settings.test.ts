import { expect, test } from 'vitest';
import { createSettings } from './settings.ts';

const storage = (content: string | null) => {
  let stored = content;
  return { getItem: () => stored, setItem: (_: string, value: string) => void (stored = value), read: () => stored };
};

test('what was chosen comes back', () => {
  const own = storage(null);
  createSettings(own, ['ko-KR']).getState().change({ theme: 'dark', drawerHeight: 300 });
  expect(createSettings(own).getState()).toMatchObject({ theme: 'dark', drawerHeight: 300, language: 'ko' });
});

test('what a newer Kubeglass keeps beside is still there after a change', () => {
  const own = storage('{"theme":"dark","density":"cosy"}');
  createSettings(own).getState().change({ theme: 'light' });
  expect(JSON.parse(own.read()!)).toMatchObject({ theme: 'light', density: 'cosy' });
});

test('the rail, the tour and the last choices are kept, and read with care', () => {
  const own = storage(null);
  createSettings(own)
    .getState()
    .change({ railTab: 'break', tourSeen: true, recentChoices: ['pause'] });
  expect(createSettings(own).getState()).toMatchObject({ railTab: 'break', tourSeen: true, recentChoices: ['pause'] });
  expect(
    createSettings(storage('{"railTab":"x","tourSeen":1,"recentChoices":[1,"a","b","c","d","e","f","g"]}')).getState(),
  ).toMatchObject({ railTab: '', tourSeen: false, recentChoices: ['a', 'b', 'c', 'd', 'e', 'f'] });
});

test.each(['not json', '[1]', '"x"', '{"theme":"pink","drawerHeight":1e9,"language":7,"inspectorOpen":"yes"}'])(
  'storage that says %s is as good as none',
  (content) => {
    expect(createSettings(storage(content), ['de', 'en-GB']).getState()).toMatchObject({
      theme: 'system',
      language: 'en',
      drawerHeight: 0,
      inspectorOpen: false,
      instruments: false,
    });
  },
);

test('forbidden storage costs nothing', () => {
  const forbidden = {
    getItem: () => {
      throw new Error('no');
    },
    setItem: () => {
      throw new Error('no');
    },
  };
  const settings = createSettings(forbidden);
  settings.getState().change({ theme: 'light' });
  expect(settings.getState().theme).toBe('light');
});

test("an override isn't stored, even along with another change", () => {
  const own = storage(null);
  const settings = createSettings(own);
  const end = settings.getState().override('columnCollapsed', true);
  settings.getState().change({ theme: 'dark' });
  expect(settings.getState().columnCollapsed).toBe(true);
  expect(createSettings(own).getState()).toMatchObject({ columnCollapsed: false, theme: 'dark' });
  end();
  expect(settings.getState().columnCollapsed).toBe(false);
  settings.getState().change({ columnCollapsed: true });
  expect(createSettings(own).getState().columnCollapsed).toBe(true);
});
