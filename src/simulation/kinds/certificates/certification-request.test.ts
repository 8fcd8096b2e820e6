import { expect, test } from 'vitest';
import { encodeBase64 } from '../../apimachinery/base64.ts';
import { readRequest } from './certification-request.ts';

/** `openssl req -new -newkey ec -subj /O=devs/O=ops/CN=jane`, in base64. */
const jane =
  'LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIbk1JR09BZ0VBTUN3eERUQUxCZ05WQkFvTUJHUmxkbk14RERBS0JnTlZCQW9NQTI5d2N6RU5NQXNHQTFVRQpBd3dFYW1GdVpUQlpNQk1HQnlxR1NNNDlBZ0VHQ0NxR1NNNDlBd0VIQTBJQUJIZEFiYWxFSjFsZThBUForL0gwCnBEWGdRNUtFdjFORUpYUkVwQ2RlRUh0eWlBWlFKVnArYWlYWFNZMFZHVjdXSHZHOUw2WkFWck1ScmdmWmN2Z2sKcUh1Z0FEQUtCZ2dxaGtqT1BRUURBZ05JQURCRkFpQnFURU5WeUZrR0VLMXpSSVRFSXgzeXVFVEwwKzFuOG92dQpEN3RiR1ZLS3RRSWhBT0w3N3FaSUNLN0NqVFROSFN5eXQ3citlVUdscENRU0Fpc0lmTEQ1dStXdAotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K';

test('the subject of a request that openssl made', () => {
  expect(readRequest(jane)).toEqual({ commonName: 'jane', organizations: ['devs', 'ops'] });
});

test.each(['', 'hello', '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n'])('%j is none', (text) => {
  expect(readRequest(encodeBase64(text))).toBe('PEM block type must be CERTIFICATE REQUEST');
});

test.each(['AAAA', 'MIIB', 'MAA=', 'MAIwAA==', ''])('a broken one (%j) is told from a whole one', (body) => {
  expect(
    readRequest(encodeBase64(`-----BEGIN CERTIFICATE REQUEST-----\n${body}\n-----END CERTIFICATE REQUEST-----\n`)),
  ).toMatch(/^asn1: /);
});
