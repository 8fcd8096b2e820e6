// What tests/page/exports.test.tsx and the features' `tests/exports.tsx` have in common.
import { act, fireEvent, render, screen } from '@testing-library/react';
import type { ReactNode } from 'react';
import type { Tab } from './tab.ts';

export const SECRET_VALUE = 'made-up';
export const SECRET_LINE = `create secret generic db --from-literal=password=${SECRET_VALUE}`;

/** A link or a file. `make` runs in a cluster that has a Secret and a slide, and asks for it as a user would. */
export type Export =
  /** Nothing leaves the page until the user presses this button. */
  | { readonly asks: string; readonly make: (tab: Tab) => Promise<unknown> }
  /** It leaves without a question. All of it matches this pattern, and it doesn't have the Secret's value. */
  | { readonly is: RegExp; readonly make: (tab: Tab) => Promise<unknown> }
  /** It needs layout, so the browser test with this name, in the feature's `tests/browser`, checks it. */
  | { readonly browserTest: string };

/** By the file that makes them, as a path from src/app or from the feature's folder, and then by name. */
export type Exports = Readonly<Record<string, Readonly<Record<string, Export>>>>;

export const close = (): void => {};

export async function press(name: string | RegExp): Promise<void> {
  const button = await screen.findByRole('button', { name });
  await act(async () => fireEvent.click(button));
}

export const show = async (view: ReactNode): Promise<void> => await act(async () => void render(view));
export const showAndPress = (view: ReactNode, name: string | RegExp) => show(view).then(() => press(name));
