import type { IncomingMessage } from 'node:http';

/** Source: kubernetes v1.32 staging/src/k8s.io/apiserver/pkg/server/config.go, MaxRequestBodyBytes. */
export const MAX_BODY_BYTES = 3 * 1024 * 1024;
const nothing = new Uint8Array();

/** Reads a request body. Returns `too-large` if it exceeds `most` bytes, or `gone` if the client disconnects first. */
export function readBody(
  incoming: IncomingMessage,
  most: number,
): Promise<Uint8Array | 'too-large' | 'gone'> | Uint8Array | 'too-large' {
  if (incoming.method === 'GET' || incoming.method === 'HEAD') return nothing;
  if (Number(incoming.headers['content-length'] ?? 0) > most) return drain(incoming, 'too-large');
  return new Promise((resolve) => {
    const parts: Buffer[] = [];
    let length = 0;
    incoming.on('data', (part: Buffer) => {
      length += part.length;
      if (length <= most) parts.push(part);
      else resolve(drain(incoming, 'too-large'));
    });
    incoming.once('end', () =>
      resolve(length > most ? 'too-large' : parts.length === 1 ? parts[0] : Buffer.concat(parts)),
    );
    incoming.once('close', () => resolve('gone'));
  });
}

/** Discards the rest of the body. */
function drain(incoming: IncomingMessage, verdict: 'too-large'): 'too-large' {
  incoming.removeAllListeners('data');
  incoming.resume();
  return verdict;
}
