import { decodeBase64 } from '../../apimachinery/base64.ts';
import { parseTime } from '../../apimachinery/time.ts';

/** When a simulated certificate in PEM format expires, in virtual microseconds. Undefined for any other text. */
export function certificateExpiryUs(pem = ''): number | undefined {
  const end = /not after: (\S+)/.exec(decodeBase64(pem.replace(/-----[A-Z ]+-----|\s/g, '')))?.[1];
  return end === undefined ? undefined : parseTime(end);
}

/** When the client certificate of a kubeconfig's user expires, whether it's embedded or in a file. */
export function clientExpiryUs(user: unknown, read: (path: string) => string | undefined): number | undefined {
  const { 'client-certificate-data': data, 'client-certificate': path } = (user ?? {}) as Record<string, unknown>;
  if (typeof data === 'string') return certificateExpiryUs(decodeBase64(data));
  return typeof path === 'string' ? certificateExpiryUs(read(path)) : undefined;
}
