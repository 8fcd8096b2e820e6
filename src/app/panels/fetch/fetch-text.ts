import type { FetchProblem } from '../../../protocol/commands/commands.ts';
import { FETCH_TIMEOUT_MS, MAX_FETCH_BYTES } from '../../../protocol/commands/fetch.ts';
import type { TextProblem } from '../../../protocol/text/text-problem.ts';
import { fileText } from '../files/file-text.ts';

/** `status` is the HTTP status of a response that wasn't successful, and `notText` explains `binary`. */
export type FetchResult =
  | { readonly text: string }
  | { readonly problem: FetchProblem; readonly status?: number; readonly notText?: TextProblem };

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
  const parts: BlobPart[] = [];
  let bytes = 0;
  while (Math.max(bytes, Number(headers.get('content-length'))) <= MAX_FETCH_BYTES) {
    const part = (await reader?.read())?.value;
    if (!part) {
      const { text, problem } = await fileText(new Blob(parts));
      return problem ? { problem: 'binary', notText: problem } : { text };
    }
    parts.push(part);
    bytes += part.length;
    onProgress?.(bytes);
  }
  return { problem: 'large' };
}
