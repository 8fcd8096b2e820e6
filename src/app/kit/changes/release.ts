import { createStore } from 'zustand/vanilla';
import { navigate } from '../../state/index.ts';

/** The key of the workload that the `release` dialog is about. */
export const releasedKey = createStore<string>()(() => '');

export function openRelease(key: string): void {
  releasedKey.setState(key, true);
  navigate({ dialog: 'release' });
}

/** Guesses the next version of an image by raising its tag's last number. Without one, it returns the same image. */
export const nextVersionOf = (image: string): string =>
  image.replace(/^([^@]*:v?(?:\d+\.)*)(\d+)((?:-[\w.-]+)?)$/, (_, head, last, tail) => head + (+last + 1) + tail);
