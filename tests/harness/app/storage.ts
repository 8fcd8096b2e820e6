import { onTestFinished, vi } from 'vitest';

/**
 * Makes every use of IndexedDB fail, until the returned function is called. With `hidesCopies`, the copies of sessions
 * in localStorage can't be read either.
 */
export function breakStorage(hidesCopies = false): () => void {
  const transaction = vi.spyOn(IDBDatabase.prototype, 'transaction').mockImplementation(() => {
    throw new DOMException('Internal error', 'UnknownError');
  });
  const read = Reflect.get(Storage.prototype, 'getItem');
  const getItem = vi.spyOn(Storage.prototype, 'getItem').mockImplementation(function (this: Storage, key) {
    return hidesCopies && key.startsWith('kubeglass.slip.') ? null : read.call(this, key);
  });
  const repair = (): void => (transaction.mockRestore(), getItem.mockRestore());
  onTestFinished(repair);
  return repair;
}
