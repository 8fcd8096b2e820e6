// Short forms of the queries that tests of the whole page repeat. They all wait, which runs the page's frames.
import { screen, waitFor, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect } from 'vitest';

type Name = string | RegExp;

export const find = (role: string, name: Name, inside: HTMLElement = document.body): Promise<HTMLElement> =>
  within(inside).findByRole(role, { name });

export const region = (name: Name): Promise<HTMLElement> => find('region', name);

export const inspector = (): Promise<HTMLElement> => find('complementary', 'Inspector');

/** Clicks the element with this role and name. */
export async function click(role: string, name: Name, inside?: HTMLElement): Promise<void> {
  await userEvent.click(await find(role, name, inside), { delay: null, pointerEventsCheck: 0 });
}

export const press = (name: Name, inside?: HTMLElement): Promise<void> => click('button', name, inside);

/** Waits until the text is somewhere in the element. This is much faster than a query. */
export const shows = (text: Name, inside: HTMLElement = document.body): Promise<void> =>
  waitFor(() => void expect(inside).toHaveTextContent(text));

/** Waits until the caption has this text. */
export const captionShows = (text: Name): Promise<void> =>
  waitFor(() => void expect(screen.getByLabelText('Caption')).toHaveTextContent(text));

export const isRemoved = (element: HTMLElement): Promise<void> =>
  waitFor(() => void expect(element).not.toBeInTheDocument());
