import * as fc from 'fast-check';

/** String fragments that YAML might parse as another type or as syntax. */
const pieces = [
  ...['a', 'word', 'y', 'n', 'yes', 'No', 'on', 'OFF', 'true', '~', 'null', 'NaN', '.inf', '<<', '='],
  ...['0', '1', '0644', '0x1F', '0b11', '1e3', '1_000', '.5', '-1', '+1', '08', '1.10', '100000000000000000000'],
  ...['2024-01-01', '2024-01-01T00:00:00Z', '08:30', '12:30:45', '10.0.0.1', '500m', '100%'],
  ...['-', '--', '---', '...', ':', ': ', ' :', ' #', '#', '? ', '- ', ',', '&', '*', '!', '|', '>', '%', '@', '`'],
  ...["'", '"', '\\', '{', '}', '[', ']', '{{ .Values.x }}', '&quot;', '#!/bin/sh\n', 'key: value\n'],
  ...['\n', '\n\n', '\r\n', '\t', ' ', '  ', ' ', ' ', '\0', '\x07', '\x1b', '\x7f', '\x85', '\xa0'],
  ...['서울', 'é', 'ß', '😀', '👩‍💻', '\u200b', '\u2028', '\ufeff', '\ufffd', '\uffff', '\ue000'],
  ...['lorem ipsum dolor sit amet', 'long-'.repeat(30)],
];

/**
 * Strings that look like numbers, dates, keywords or YAML syntax, with all kinds of whitespace, symbols and letters.
 */
export const oddText = fc.oneof(
  { weight: 6, arbitrary: fc.array(fc.constantFrom(...pieces), { maxLength: 5 }).map((found) => found.join('')) },
  { weight: 1, arbitrary: fc.array(fc.constantFrom(...pieces), { maxLength: 40 }).map((found) => found.join('')) },
  { weight: 1, arbitrary: fc.string({ unit: 'binary' }) },
);

const numbers = [0, 1, -1, 1.5, -0.25, 1e21, 1e-7, 123_456_789_012, 1_000_000, 1_234_567.5, Number.MAX_SAFE_INTEGER];

/** Any JSON value. Object keys come from `oddText` too. */
export const oddValue: fc.Arbitrary<unknown> = fc.letrec<{ any: unknown }>((tie) => ({
  any: fc.oneof(
    { maxDepth: 4, withCrossShrink: true },
    oddText,
    fc.constantFrom<unknown>(...numbers, true, false, null),
    fc.array(tie('any'), { maxLength: 4 }),
    fc.dictionary(oddText, tie('any'), { maxKeys: 4, noNullPrototype: true }),
  ),
})).any;
