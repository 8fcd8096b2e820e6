import { keep, kept } from '../../../app/state/index.ts';

/** `crypto.randomUUID` is missing on a page that is served over HTTP. */
export const randomId = (): string => crypto.getRandomValues(new BigUint64Array(1))[0]!.toString(36);

const unsavedId = randomId();

/** Tells this browser's hand-ins from those of another student with the same name. */
export function browserId(): string {
  const id = kept('kubeglass.browser-id') ?? unsavedId;
  keep('kubeglass.browser-id', id);
  return id;
}
