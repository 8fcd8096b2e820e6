import { render, screen, waitFor } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, test, vi } from 'vitest';
import type * as LazyMenus from './lazy-menus.tsx';

let copies = 0;

/** Test files share their modules. The query makes a copy whose popups haven't been loaded yet. */
async function unloaded(): Promise<typeof LazyMenus> {
  const path = `./lazy-menus.tsx?unloaded=${++copies}`;
  return (await import(/* @vite-ignore */ path)) as typeof LazyMenus;
}

async function renderMenu(onPointerDown = (): void => {}): Promise<typeof LazyMenus.Menu> {
  const { Menu } = await unloaded();
  render(
    <Menu items={[{ id: 'share', label: 'Share', onSelect: () => {} }]}>
      <button onPointerDown={onPointerDown}>More</button>
    </Menu>,
  );
  return Menu;
}

const more = (): HTMLElement => screen.getByRole('button', { name: 'More' });

test('a menu loads when it is pointed at, and keeps its button until it is pressed', async () => {
  const Menu = await renderMenu();
  const button = more();
  expect(button).toHaveAttribute('aria-haspopup', 'menu');
  expect(Menu.current()).toBeUndefined();
  await userEvent.hover(button);
  await waitFor(() => expect(Menu.current()).toBeDefined());
  expect(more()).toBe(button);
});

test.each(['[MouseLeft]', '[TouchA]'])('the first %s opens a menu, and Escape focuses its button', async (keys) => {
  const onPointerDown = vi.fn();
  await renderMenu(onPointerDown);
  await userEvent.pointer({ keys, target: more() });
  await screen.findByRole('menuitem', { name: 'Share' });
  expect(onPointerDown).toHaveBeenCalledOnce();
  await userEvent.keyboard('{Escape}');
  await waitFor(() => expect(more()).toHaveFocus());
});

test.each(['{Enter}', '[Space]', '{ArrowDown}'])('the first %s opens a menu at its first item', async (key) => {
  await renderMenu();
  await userEvent.keyboard(`{Tab}${key}`);
  await waitFor(() => expect(screen.getByRole('menuitem', { name: 'Share' })).toHaveFocus());
});

test('the first letter that is typed on a select chooses an option', async () => {
  const { Select } = await unloaded();
  const onChange = vi.fn();
  const options = ['cart', 'shop'].map((value) => ({ value, label: value }));
  render(<Select label="Workload" value="cart" options={options} onChange={onChange} />);
  await userEvent.keyboard('{Tab}s');
  await waitFor(() => expect(onChange).toHaveBeenCalledExactlyOnceWith('shop'));
  expect(screen.getByRole('combobox', { name: 'Workload' })).toHaveFocus();
});
