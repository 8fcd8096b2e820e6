import { ALPHABET } from './hash.ts';

const RANDOM_LENGTH = 5;
const MAX_BASE_LENGTH = 63 - RANDOM_LENGTH;

/** Returns a random integer in [0, bound). */
type RandomInt = (bound: number) => number;

/** Returns random characters from the alphabet of generated names. Source: apimachinery util/rand, String. */
export function randomSuffix(length: number, randomInt: RandomInt): string {
  let suffix = '';
  for (let i = 0; i < length; i++) suffix += ALPHABET[randomInt(ALPHABET.length)];
  return suffix;
}

/**
 * Appends five random characters to `base`, truncating it so that the name has at most 63 characters. Source: apiserver
 * storage/names, simpleNameGenerator.GenerateName.
 */
export function generateName(base: string, randomInt: RandomInt): string {
  return base.slice(0, MAX_BASE_LENGTH) + randomSuffix(RANDOM_LENGTH, randomInt);
}

const BYTES: readonly string[] = Array.from({ length: 0x100 }, (_, i) => i.toString(16).padStart(2, '0'));
/** Formats a 16-bit number as four digits. */
const hex = (value: number): string => BYTES[value >> 8]! + BYTES[value & 0xff]!;

/** Generates a random version 4 UUID for an object's uid. */
export function generateUid(randomInt: RandomInt): string {
  const version = hex(0x4000 + randomInt(0x1000));
  const variant = hex(0x8000 + randomInt(0x4000));
  // Concatenates with +, because a template literal would convert each part to a string.
  let uid = hex(randomInt(0x1_0000)) + hex(randomInt(0x1_0000)) + '-';
  uid += hex(randomInt(0x1_0000)) + '-' + version + '-' + variant + '-';
  return uid + hex(randomInt(0x1_0000)) + hex(randomInt(0x1_0000)) + hex(randomInt(0x1_0000));
}
