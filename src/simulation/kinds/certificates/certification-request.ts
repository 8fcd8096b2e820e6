import { bytesOfContent, contentOf } from '../../apimachinery/binary.ts';
import { bytesOfBase64, decodeBase64, encodeBase64, pemOf } from '../../apimachinery/base64.ts';

/** The subject of a certificate request. */
export interface Subject {
  readonly commonName: string;
  readonly organizations: readonly string[];
}

const PEM = /-----BEGIN ([A-Z ]+)-----([A-Za-z0-9+/=\s]*)-----END \1-----/;

/**
 * Reads the subject of a PKCS #10 request, given as base64-encoded PEM as in `spec.request`. Returns an error message
 * if it's malformed.
 */
export function readRequest(base64: string): Subject | string {
  const block = PEM.exec(decodeBase64(base64));
  if (block === null || block[1] !== 'CERTIFICATE REQUEST') return 'PEM block type must be CERTIFICATE REQUEST';
  try {
    return subjectOf([...bytesOfBase64(block[2])]);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return "asn1: structure error: tags don't match";
  }
}

/** One value of DER: its tag and its content. */
interface Value {
  readonly tag: number;
  readonly content: readonly number[];
}

/** Parses consecutive DER values. Throws RangeError if the bytes are malformed. */
function valuesIn(bytes: readonly number[]): Value[] {
  const values: Value[] = [];
  for (let at = 0; at < bytes.length;) {
    const tag = bytes[at];
    let length = bytes[at + 1] ?? -1;
    at += 2;
    if (length > 0x84) throw new RangeError('too long');
    if (length >= 0x80) {
      const end = at + length - 0x80;
      for (length = 0; at < end; at++) length = length * 256 + (bytes[at] ?? 0);
    }
    if (length < 0 || at + length > bytes.length) throw new RangeError('cut off');
    values.push({ tag, content: bytes.slice(at, at + length) });
    at += length;
  }
  return values;
}

const SEQUENCE = 0x30;
const COMMON_NAME = '85,4,3';
const ORGANIZATION = '85,4,10';

/** CertificationRequest { CertificationRequestInfo { version, subject, … }, … } (RFC 2986). */
function subjectOf(der: readonly number[]): Subject {
  const [request] = valuesIn(der);
  if (request?.tag !== SEQUENCE) throw new RangeError('no request');
  const [, subject] = valuesIn(valuesIn(request.content)[0]?.content ?? []);
  if (subject?.tag !== SEQUENCE) throw new RangeError('no subject');
  const names = valuesIn(subject.content)
    .flatMap((set) => valuesIn(set.content))
    .map(({ content }) => valuesIn(content));
  const under = (id: string): string[] =>
    names
      .filter(([type]) => type?.content.join(',') === id)
      .map(([, value]) => contentOf(Uint8Array.from(value?.content ?? [])));
  return { commonName: under(COMMON_NAME).at(-1) ?? '', organizations: under(ORGANIZATION) };
}

const der = (tag: number, ...content: readonly (readonly number[])[]): number[] => {
  const bytes = content.flat();
  const length = bytes.length < 0x80 ? [bytes.length] : [0x82, bytes.length >> 8, bytes.length & 255];
  return [tag, ...length, ...bytes];
};

/**
 * Builds a certificate request in the format of `spec.request`. Differs: the key and signature in a certificate request
 * are placeholders.
 */
export function writeRequest({ commonName, organizations }: Subject): string {
  const name = (id: string, text: string): number[] =>
    der(0x31, der(SEQUENCE, der(6, id.split(',').map(Number)), der(12, [...bytesOfContent(text)])));
  const subject = der(SEQUENCE, ...organizations.map((one) => name(ORGANIZATION, one)), name(COMMON_NAME, commonName));
  const algorithm = der(SEQUENCE, der(6, [42, 134, 72, 206, 61, 4, 3, 2]));
  const key = der(SEQUENCE, algorithm, der(3, [0, ...bytesOfContent(commonName)]));
  const request = der(SEQUENCE, der(SEQUENCE, der(2, [0]), subject, key, der(0xa0)), algorithm, der(3, [0]));
  return encodeBase64(pemOf('CERTIFICATE REQUEST', contentOf(Uint8Array.from(request))));
}
