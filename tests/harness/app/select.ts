// Waiting queries by CSS selector, which are much faster than role queries on the whole page.
import { waitFor } from '@testing-library/react';

/** The first element that matches the selector and contains `text`. */
export const select = (selector: string, text = '', inside: ParentNode = document): Promise<HTMLElement> =>
  waitFor(() => {
    const found = [...inside.querySelectorAll<HTMLElement>(selector)].find((one) => one.textContent.includes(text));
    if (!found) throw new Error(`No ${selector} contains "${text}".`);
    return found;
  });

export const alertWith = (text: string): Promise<HTMLElement> => select('[role=alert]', text);

/** A node, a component or another card on the stage, by its accessible name. */
export const card = (name: string): Promise<HTMLElement> => select(`[role=group][aria-label="${name}"]`);
