import { render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, test, vi } from 'vitest';
import { useKeyBindings } from './keys.ts';
import { commandLines } from './takes-letters.ts';

type Arguments = Parameters<typeof useKeyBindings>;

function Keys({ layer, bindings }: { readonly layer: Arguments[0]; readonly bindings: Arguments[1] }) {
  useKeyBindings(layer, bindings);
  return null;
}

test('a key goes to the first layer that takes it, whatever order they were mounted in', async () => {
  const calls: string[] = [];
  const layer = (name: Arguments[0], isHandled: boolean) => (
    <Keys key={name} layer={name} bindings={{ Escape: () => (calls.push(name), isHandled) }} />
  );
  render([layer('guide', false), layer('page', true), layer('overlay', false), layer('presenting', true)]);
  await userEvent.keyboard('{Escape}');
  expect(calls).toEqual(['overlay', 'guide', 'presenting']);
});

test('in a text field, only overlays get keys', async () => {
  const [overlay, other] = [vi.fn(), vi.fn()];
  render(
    <>
      <Keys layer="overlay" bindings={{ 'mod+k': overlay }} />
      <Keys layer="guide" bindings={{ f: other }} />
      <Keys layer="page" bindings={{ k: other }} />
      <input />
    </>,
  );
  await userEvent.type(screen.getByRole('textbox'), 'fk{Control>}k{/Control}');
  expect(screen.getByRole('textbox')).toHaveValue('fk');
  expect(overlay).toHaveBeenCalledOnce();
  expect(other).not.toHaveBeenCalled();
});

test('a focused control keeps its arrow keys and the keys that it handles', async () => {
  const [taken, next] = [vi.fn(), vi.fn()];
  render(
    <>
      <Keys layer="guide" bindings={{ ArrowRight: taken, PageDown: next }} />
      <Keys layer="page" bindings={{ p: taken }} />
      <button role="tab" onKeyDown={(event) => event.key === 'p' && event.preventDefault()} />
    </>,
  );
  await userEvent.type(screen.getByRole('tab'), '{ArrowRight}p{PageDown}');
  expect(taken).not.toHaveBeenCalled();
  expect(next).toHaveBeenCalledOnce();
});

test('bindings follow the latest render, ignore browser shortcuts and end on unmount', async () => {
  const [first, second] = [vi.fn(), vi.fn()];
  const { rerender, unmount } = render(<Keys layer="page" bindings={{ f: first }} />);
  rerender(<Keys layer="page" bindings={{ f: second }} />);
  await userEvent.keyboard('f{Control>}f{/Control}{Alt>}f{/Alt}');
  unmount();
  await userEvent.keyboard('f');
  expect(first).not.toHaveBeenCalled();
  expect(second).toHaveBeenCalledOnce();
});

test.each(['guide', 'page'] as const)('a command line leaves the %s the keys that edit nothing', async (layer) => {
  const keys: string[] = [];
  render(
    <>
      <Keys layer={layer} bindings={{ '*': ({ key }) => key !== 'Shift' && keys.push(key) }} />
      <textarea onKeyDown={(event) => event.stopPropagation()} />
    </>,
  );
  const field = screen.getByRole('textbox');
  const pressAll = async (input: string | undefined): Promise<string[]> => {
    commandLines.set(field, { input, press: () => {} });
    await userEvent.type(field, '{PageDown}{PageUp}{ArrowLeft}{ArrowRight}{ArrowUp}b{Shift>}{PageUp}{/Shift}');
    return keys.splice(0);
  };
  expect(await pressAll('')).toEqual(['PageDown', 'PageUp', 'ArrowLeft', 'ArrowRight']);
  expect(await pressAll('kubectl')).toEqual(['PageDown', 'PageUp']);
  expect(await pressAll(undefined)).toEqual(['PageDown', 'PageUp']);
});

test('a choice in the guide keeps its arrow keys, but not letters or the keys of a clicker', async () => {
  const keys: string[] = [];
  render(
    <div className="guide">
      <Keys layer="guide" bindings={{ '*': ({ key }) => keys.push(key) }} />
      <input type="radio" />
      <textarea />
    </div>,
  );
  await userEvent.type(screen.getByRole('radio'), '{ArrowRight} w{PageDown}');
  await userEvent.type(screen.getByRole('textbox'), '{ArrowRight} w{PageDown}');
  expect(keys).toEqual(['w', 'PageDown']);
});
