import type { FetchProblem } from '../../../protocol/commands/commands.ts';
import { FETCH_TIMEOUT_MS, MAX_FETCH_BYTES } from '../../../protocol/commands/fetch.ts';

/** `status` is the HTTP status of a response that wasn't successful. */
export type FetchResult = { readonly text: string } | { readonly problem: FetchProblem; readonly status?: number };

export interface FetchOptions {
  readonly signal?: AbortSignal;
  readonly onProgress?: (receivedBytes: number) => void;
}

/**
 * Fetches a text file from a host that the user has allowed, without cookies or a referrer. Redirects aren't followed,
 * because they can lead to another host. Never rejects: an aborted fetch is `declined`.
 */
export async function fetchText(url: string, { signal, onProgress }: FetchOptions = {}): Promise<FetchResult> {
  const request = new AbortController();
  const abort = (): void => request.abort();
  const timer = setTimeout(abort, FETCH_TIMEOUT_MS);
  signal?.addEventListener('abort', abort);
  try {
    const response = await fetch(url, {
      credentials: 'omit',
      referrerPolicy: 'no-referrer',
      redirect: 'manual',
      signal: request.signal,
    });
    const { ok, status, type } = response;
    if (type === 'opaqueredirect' || (status >= 300 && status < 400)) return { problem: 'redirect' };
    return ok ? await readText(response, onProgress) : { problem: 'status', status };
  } catch {
    // Browsers report a CORS refusal and a network failure in the same way.
    return { problem: signal?.aborted ? 'declined' : request.signal.aborted ? 'timeout' : 'blocked' };
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener('abort', abort);
    abort();
  }
}

/** Stops at the size limit, because a response doesn't have to state its length. */
async function readText({ body, headers }: Response, onProgress: FetchOptions['onProgress']): Promise<FetchResult> {
  const reader = body?.getReader();
  const decoder = new TextDecoder();
  let text = '';
  let bytes = 0;
  while (Math.max(bytes, Number(headers.get('content-length'))) <= MAX_FETCH_BYTES) {
    const part = (await reader?.read())?.value;
    const more = decoder.decode(part, { stream: part !== undefined });
    if (more.includes('\0') || more.includes('\ufffd')) return { problem: 'binary' };
    text += more;
    if (!part) return { text };
    bytes += part.length;
    onProgress?.(bytes);
  }
  return { problem: 'large' };
}
