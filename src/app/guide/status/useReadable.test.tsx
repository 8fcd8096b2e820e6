import { act, fireEvent, render, renderHook, screen } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Headline } from './headline.ts';
import { useReadable } from './useReadable.ts';

test('a headline stays for three seconds, unless the user acts or a node fails', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { result, rerender } = renderHook((props) => useReadable(props, props.action), {
    initialProps: { headline: { topic: 'summary', eyebrow: '', title: 'idle' } as Headline, action: '' },
  });
  const after = (ms: number, title: string, action = 'scale', topic: Headline['topic'] = 'news'): string => {
    rerender({ headline: { topic, eyebrow: '', title }, action });
    act(() => void vi.advanceTimersByTime(ms));
    return result.current.headline.title;
  };
  expect([after(0, 'ran'), after(2_900, 'created'), after(100, 'bound')]).toEqual(['ran', 'ran', 'bound']);
  expect(after(2_900, 'failing', 'scale', 'problem')).toBe('bound');
  expect([after(0, 'ran', 'delete'), after(100, 'stopped', 'delete')]).toEqual(['ran', 'ran']);
  render(<p className="guide">Guide</p>);
  fireEvent.click(screen.getByText('Guide'));
  expect(result.current.headline.title).toBe('stopped');
  expect(after(0, 'lost', 'delete', 'recovery')).toBe('lost');
});
