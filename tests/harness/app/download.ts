import { waitFor } from '@testing-library/react';
import { expect, vi } from 'vitest';
import { press } from './find.ts';

/** Presses a button and returns the text of the file that it saves, with any byte-order mark. */
export async function download(button: string, inside?: HTMLElement): Promise<string> {
  const createUrl = vi.spyOn(URL, 'createObjectURL').mockReturnValue('blob:download');
  const followLink = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue();
  try {
    await press(button, inside);
    await waitFor(() => expect(followLink).toHaveBeenCalledOnce());
    return Buffer.from(await (createUrl.mock.lastCall![0] as Blob).arrayBuffer()).toString();
  } finally {
    createUrl.mockRestore();
    followLink.mockRestore();
  }
}
