import { act, renderHook } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { beginPoll } from './poll.ts';
import { useCounts } from '../../../slides/page/votes.ts';

test('an answer that arrives just before the reveal is counted, and then the polling stops', async () => {
  const served = Object.assign(document.createElement('meta'), { name: 'kubeglass-served', content: 'viewer' });
  document.head.append(served);
  let [counts, isAsked] = [[1, 0], true];
  const fetch = vi.fn(() => Promise.resolve({ ok: true, json: () => Promise.resolve({ counts }) }));
  vi.stubGlobal('fetch', fetch);
  vi.useFakeTimers();
  onTestFinished(() => {
    served.remove();
    vi.useRealTimers();
    vi.unstubAllGlobals();
  });
  const question = { text: 'Who notices first?', choices: ['The scheduler', 'The node controller'] };
  await beginPoll(question, () => isAsked);
  const { result } = renderHook(() => useCounts(question));
  [counts, isAsked] = [[0, 1], false];
  await act(() => vi.advanceTimersByTimeAsync(5_000));
  expect([result.current, fetch.mock.calls.length]).toEqual([[0, 1], 2]);
});
