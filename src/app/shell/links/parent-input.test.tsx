import { fireEvent, render, screen } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { shareInputWithParent } from './parent-input.ts';

test('the wheel and slide keys go to the parent page, unless the embed needs them', async () => {
  const listen = vi.spyOn(window, 'addEventListener');
  const post = vi.spyOn(parent, 'postMessage').mockImplementation(() => undefined);
  const focus = vi.spyOn(parent, 'focus').mockImplementation(() => undefined);
  shareInputWithParent();
  const listeners = [...listen.mock.calls];
  onTestFinished(() => {
    for (const [type, listener] of listeners) removeEventListener(type, listener, true);
    vi.restoreAllMocks();
  });
  const onWheel = vi.fn<() => void>();
  render(
    <div className="react-flow" onWheel={onWheel}>
      <button onKeyDown={(event) => event.key === 'ArrowLeft' && event.preventDefault()} />
      <input />
    </div>,
  );
  const [button, input] = [screen.getByRole('button'), screen.getByRole('textbox')];
  fireEvent.wheel(button);
  expect(onWheel).not.toHaveBeenCalled();
  fireEvent.wheel(button, { ctrlKey: true });
  expect(onWheel).toHaveBeenCalledOnce();

  fireEvent.keyDown(input, { key: 'ArrowLeft' });
  for (const key of ['a', 'PageDown', 'ArrowLeft', 'ArrowRight']) fireEvent.keyDown(button, { key });
  await new Promise((resolve) => setTimeout(resolve));
  expect(post.mock.calls.map(([word]) => word as unknown)).toEqual(
    ['PageDown', 'ArrowRight'].map((detail) => ({ kubeglass: 'key', detail })),
  );
  expect(focus).toHaveBeenCalledTimes(2);
});
