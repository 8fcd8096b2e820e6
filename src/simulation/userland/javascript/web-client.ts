import { reach, targetOf } from '../tools/reach.ts';
import type { ScriptSurroundings } from './surroundings.ts';
import type { Callable } from './values.ts';
import { failure, instant, parsedJson, Promised, type Run, textOf, Thing, Thrown, type Value } from './values.ts';

const PATIENCE_US = 127_000_000;

/** Sends an HTTP request and returns the response. Throws Node.js's error if it fails. */
export function* ask({ io }: ScriptSurroundings, url: string): Run<{ readonly status: number; readonly body: string }> {
  const target = targetOf(url);
  if (!target) throw failure('TypeError', `Failed to parse URL from ${url}`);
  const { host, port } = target;
  const reached = yield* reach(io, target, PATIENCE_US, { agent: 'node' }, () => {});
  if (reached === 'unresolved') throw failure('Error', `getaddrinfo ENOTFOUND ${host}`, { code: 'ENOTFOUND' });
  if ('error' in reached) throw failure('Error', reached.error);
  if ('failed' in reached) {
    const code = { refused: 'ECONNREFUSED', 'no-route': 'EHOSTUNREACH', timeout: 'ETIMEDOUT' }[reached.failed];
    throw failure('Error', `connect ${code} ${reached.ip}:${port}`, { code });
  }
  return { status: reached.http?.status ?? 200, body: reached.http?.body ?? '' };
}

const promised = (surroundings: ScriptSurroundings, value: () => Value): Promised => {
  const promise = new Promised(surroundings.spawn);
  try {
    promise.settled.resolve({ value: value() });
  } catch (error) {
    if (!(error instanceof Thrown)) throw error;
    promise.reject(error.value);
  }
  return promise;
};

/** `fetch(url)`. */
export const fetched = (surroundings: ScriptSurroundings): Callable =>
  instant('fetch', ([url]) => {
    const promise = new Promised(surroundings.spawn);
    surroundings.spawn(
      (function* (): Run<void> {
        try {
          const { status, body } = yield* ask(surroundings, textOf(url));
          const value = new Thing({
            status,
            ok: status < 400,
            text: instant('text', () => promised(surroundings, () => body)),
            json: instant('json', () => promised(surroundings, () => parsedJson(body))),
          });
          promise.settled.resolve({ value });
        } catch (error) {
          if (!(error instanceof Thrown)) throw error;
          promise.reject(error.value);
        }
      })(),
    );
    return promise;
  });
