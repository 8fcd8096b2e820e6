import { act, renderHook } from '@testing-library/react';
import { expect, test } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { openStore } from '../../../../tests/harness/component.ts';
import { useMayTeach } from './useMayTeach.ts';

test('in a class, only the teacher may teach, and nobody may in an embedded page', async () => {
  const { store } = await openStore();
  const feed = createStore<object>()(() => ({}));
  Object.assign(store.options, { feed });
  const { result } = renderHook(useMayTeach);
  expect(result.current).toBe(true);
  for (const role of ['guest', 'student', 'teacher']) {
    act(() => feed.setState({ class: { role } }));
    expect(result.current, role).toBe(role === 'teacher');
  }
  Object.assign(store.options, { embedded: true });
  expect(renderHook(useMayTeach).result.current).toBe(false);
});
