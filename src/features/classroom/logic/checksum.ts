/** A short checksum that tells texts apart. It isn't cryptographic. */
export const checksumOf = (text: string): string =>
  new TextEncoder()
    .encode(text)
    .reduce((hash, byte) => (Math.imul(hash, 31) + byte) >>> 0, 0)
    .toString(36);
