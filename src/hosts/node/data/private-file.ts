import { fchmodSync, fstatSync, openSync } from 'node:fs';

const MODE = 0o600;

/** Opens a file for credentials, so that only this user can read it. That also applies to a file that exists. */
export function openPrivate(path: string, flags: 'a' | 'w'): number {
  const descriptor = openSync(path, flags, MODE);
  try {
    if (fstatSync(descriptor).isFile()) fchmodSync(descriptor, MODE);
  } catch {
    // Some file systems have no modes, and only a file's owner may change its mode.
    console.error(`serve: ${path}: couldn't set mode 600, so other users may be able to read its credentials`);
  }
  return descriptor;
}
