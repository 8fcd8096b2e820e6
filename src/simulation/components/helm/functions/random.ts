import { encodeBase64 } from '../../../apimachinery/base64.ts';
import type { Budget } from '../../../apimachinery/go-template/budget.ts';
import { checkLength, fn, type Functions, metered, refuse } from '../../../apimachinery/go-template/values.ts';

const LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ';
const DIGITS = '0123456789';
const PRINTABLE = Array.from({ length: 95 }, (_, i) => String.fromCharCode(32 + i)).join('');

/**
 * `draw` returns a whole number in [0, bound).
 * Differs: the certificates and keys that a chart generates are PEM blocks that only name their subject.
 */
export function randomFunctions(draw: (bound: number) => number): Functions {
  const text = (alphabet: string, length: number): string =>
    Array.from({ length }, () => alphabet[draw(alphabet.length)]).join('');
  const paid = (budget: Budget, length: number): number => (checkLength(length), budget.spend(3 * length), length);
  const from = (alphabet: string) => metered('i', (budget, length) => text(alphabet, paid(budget, length)));
  const pem = (label: string, subject: string): string =>
    `-----BEGIN ${label}-----\n${encodeBase64(`${subject} ${text(LETTERS, 24)}`)}\n-----END ${label}-----\n`;
  const certificate = (name: string) => ({ Cert: pem('CERTIFICATE', `CN=${name}`), Key: pem('RSA PRIVATE KEY', name) });
  return {
    randAlphaNum: from(LETTERS + DIGITS),
    randAlpha: from(LETTERS),
    randNumeric: from(DIGITS),
    randAscii: from(PRINTABLE),
    randBytes: metered('i', (budget, length) => encodeBase64(text(PRINTABLE, paid(budget, length)))),
    randInt: fn('ii', (min, max) =>
      max > min ? BigInt(min + draw(Math.min(max - min, 0x7fffffff))) : refuse('invalid argument to Intn'),
    ),
    shuffle: fn('s', (given) =>
      [...given]
        .map((rune) => [draw(1e9), rune] as const)
        .sort(([a], [b]) => a - b)
        .map(([, rune]) => rune)
        .join(''),
    ),
    uuidv4: fn('', () =>
      'xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx'.replace(/[xy]/g, (place) =>
        text(place === 'x' ? `${DIGITS}abcdef` : '89ab', 1),
      ),
    ),
    genPrivateKey: fn('s', (type) => pem(`${type.toUpperCase()} PRIVATE KEY`, type)),
    genCA: fn('si', certificate),
    genCAWithKey: fn('sis', (name, _days, Key) => ({ ...certificate(name), Key })),
    genSelfSignedCert: fn('saai', certificate),
    genSignedCert: fn('saaim', certificate),
  };
}
