import { expect, test } from 'vitest';
import { createSelection } from './selection.ts';

test('the next thing is seen from the same side, unless it has nothing to show there; who asks for that side gets it', () => {
  const selection = createSelection(({ key }, view) => key === 'pods/default/young' && view === 'why').getState;
  const choose = (name: string, view?: 'why'): string => {
    selection().select({ kind: 'object', key: `pods/default/${name}` }, view);
    return selection().view;
  };
  expect(choose('old', 'why')).toBe('why');
  expect(choose('older')).toBe('why');
  expect(choose('young')).toBe('overview');
  selection().showTab('why');
  expect(choose('young')).toBe('why');
  expect(choose('old')).toBe('why');
  expect(choose('young', 'why')).toBe('why');
});
