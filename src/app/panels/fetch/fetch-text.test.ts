import { afterEach, expect, test, vi } from 'vitest';
import { FETCH_TIMEOUT_MS, MAX_FETCH_BYTES } from '../../../protocol/commands/fetch.ts';
import { fetchText } from './fetch-text.ts';

const URL = 'https://files.invalid/a.yaml';

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

function respond(response: (init: RequestInit) => Response | Promise<Response>) {
  const fetch = vi.fn(async (_url: string, init: RequestInit) => response(init));
  vi.stubGlobal('fetch', fetch);
  return fetch;
}

const never = ({ signal }: RequestInit): Promise<Response> =>
  new Promise((_, reject) => signal!.addEventListener('abort', () => reject(new Error('aborted'))));

test('returns the text, reports progress, and sends no credentials or referrer', async () => {
  const bytes = new TextEncoder().encode('가나');
  const parts = [bytes.slice(0, 4), bytes.slice(4)];
  const fetch = respond(
    () => new Response(new ReadableStream({ pull: (to) => (parts[0] ? to.enqueue(parts.shift()) : to.close()) })),
  );
  const onProgress = vi.fn();
  expect(await fetchText(URL, { onProgress })).toEqual({ text: '가나' });
  expect(onProgress.mock.calls).toEqual([[4], [6]]);
  expect(fetch.mock.calls[0]![1]).toMatchObject({
    credentials: 'omit',
    referrerPolicy: 'no-referrer',
    redirect: 'manual',
  });
});

const endless = () => new ReadableStream({ pull: (to) => to.enqueue(new Uint8Array(500_000).fill(97)) });

test.each([
  [{ problem: 'status', status: 404 }, () => new Response('', { status: 404 })],
  [{ problem: 'redirect' }, () => new Response('', { status: 302 })],
  [{ problem: 'blocked' }, () => Promise.reject(new TypeError('Failed to fetch'))],
  [
    { problem: 'binary', notText: { cause: 'invalidBytes', line: 1 } },
    () => new Response(new Uint8Array([0x1f, 0x8b])),
  ],
  [{ problem: 'large' }, () => new Response(endless())],
  [{ problem: 'large' }, () => new Response('', { headers: { 'content-length': String(MAX_FETCH_BYTES + 1) } })],
])('fails with %o', async (result, response) => {
  respond(response);
  expect(await fetchText(URL)).toEqual(result);
});

test('stops when it is canceled or takes too long', async () => {
  vi.useFakeTimers();
  respond(never);
  const request = new AbortController();
  const results = Promise.all([fetchText(URL, request), fetchText(URL)]);
  request.abort();
  await vi.advanceTimersByTimeAsync(FETCH_TIMEOUT_MS);
  expect(await results).toEqual([{ problem: 'declined' }, { problem: 'timeout' }]);
});
