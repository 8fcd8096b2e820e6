import { utf8fromStringLoose } from '@exodus/bytes/utf8.js';

/** A short checksum that tells texts apart. It isn't cryptographic. */
export const checksumOf = (text: string): string =>
  utf8fromStringLoose(text)
    .reduce((hash, byte) => (Math.imul(hash, 31) + byte) >>> 0, 0)
    .toString(36);
