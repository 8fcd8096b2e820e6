// Browsers and Node.js both have it, but shared code is compiled without the types of either.
declare const TextEncoder: new () => { encode(text: string): Uint8Array };

/** A short checksum that tells texts apart. It isn't cryptographic. */
export const checksumOf = (text: string): string =>
  new TextEncoder()
    .encode(text)
    .reduce((hash, byte) => (Math.imul(hash, 31) + byte) >>> 0, 0)
    .toString(36);
