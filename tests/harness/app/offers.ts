// What the status offers: the buttons in its footer, and the items of its ⋯ menu.
import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import { expect } from 'vitest';

type Name = string | RegExp;

const footer = (): HTMLElement => document.querySelector('.status__footer')!;

/** Null if the footer has nothing more to offer. */
export const moreButton = (): HTMLElement | null => document.querySelector('.status__more');

/** The menu or submenu of this button, which is opened if it's closed. Throws while the code for menus is loading. */
function openMenu(button: HTMLElement): HTMLElement {
  if (button.getAttribute('aria-expanded') === 'false') fireEvent.keyDown(button, { key: 'Enter' });
  const menu = document.getElementById(button.getAttribute('aria-controls') ?? '');
  expect(menu, 'the open menu').not.toBeNull();
  return menu!;
}

/** A menu item's text without its description. */
export const labelOf = (item: Element): string =>
  ((item.querySelector('.menu__description')?.parentElement ?? item).firstChild?.textContent ?? '').trim();

function readOffers(): string[] {
  const buttons = [...footer().querySelectorAll('button:not(.status__more)')].map((one) => one.textContent.trim());
  const menu = moreButton() && openMenu(moreButton()!);
  const items = [...(menu?.querySelectorAll('[role=menuitem]') ?? [])].map(labelOf);
  if (menu) fireEvent.keyDown(menu, { key: 'Escape' });
  return [...buttons, ...items];
}

/** The labels of the footer's buttons, and then those of the items under ⋯. It leaves the menu closed. */
export const offers = (): Promise<string[]> => waitFor(readOffers);

export const isOffered = (label: string): Promise<void> => waitFor(() => expect(readOffers()).toContain(label));

/** Waits until none of the labels is in the footer or under ⋯. */
export const isNotOffered = (...labels: string[]): Promise<void> =>
  waitFor(() => expect(readOffers().filter((label) => labels.includes(label))).toEqual([]));

/** Waits for the footer's button with this name, or else for the item under ⋯. The menu is then open. */
export const findOffer = (name: Name): Promise<HTMLElement> =>
  waitFor(
    () =>
      within(footer()).queryByRole('button', { name }) ??
      within(openMenu(moreButton()!)).getByRole('menuitem', { name }),
  );

/** Presses the footer's button with this name, or else selects the item under ⋯. */
export async function offer(name: Name): Promise<void> {
  fireEvent.click(await findOffer(name));
}

/** Waits for an item under ⋯ > Earlier results. The submenu is then open. */
export async function findEarlier(name: Name): Promise<HTMLElement> {
  openMenu(await findOffer('Earlier results'));
  return screen.findByRole('menuitem', { name });
}

export async function showEarlier(name: Name): Promise<void> {
  fireEvent.click(await findEarlier(name));
}
