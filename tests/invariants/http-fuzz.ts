import { connect } from 'node:net';
import * as fc from 'fast-check';
import { parseServeOptions } from '../../src/hosts/node/options.ts';
import { startServer } from '../../src/hosts/node/server.ts';
import { parseSessionFile } from '../../src/protocol/index.ts';
import { RunningSession } from '../../src/simulation/cluster/running-session.ts';
import { requests, type WireRequest } from './http-requests.ts';

export interface Fuzzed {
  readonly crashes: readonly unknown[];
  /** The number of responses for each status code. */
  readonly statuses: ReadonlyMap<number, number>;
  /** Requests that caused a server error. */
  readonly failures: readonly (WireRequest & { readonly answer: string })[];
  readonly alive: boolean;
  readonly stateHash: string;
  readonly replayedHash: string;
}

/** Starts a server, sends it `count` random requests, and then replays its command log. */
export async function fuzz(count: number, seed: number): Promise<Fuzzed> {
  const crashes: unknown[] = [];
  const server = await startServer(parseServeOptions(['--headless', '--port', '0', '--nodes', '2', '--speed', '5'])!, {
    onCrash: (error) =>
      crashes.push(`${String(error)} ${String((error as Error).cause && ((error as Error).cause as Error).stack)}`),
  });
  const statuses = new Map<number, number>();
  const failures: (WireRequest & { answer: string })[] = [];
  const all = await fc.sample(requests, { numRuns: count, seed });
  const one = async (request: WireRequest): Promise<void> => {
    const answer = await exchange(server.port, request);
    const status = Number(/^HTTP\/1\.1 (\d+)/.exec(answer)?.[1] ?? 0);
    statuses.set(status, (statuses.get(status) ?? 0) + 1);
    if (status >= 500 && !realFailure.test(answer) && failures.length < 20) failures.push({ ...request, answer });
  };
  for (let at = 0; at < all.length; at += 8) await Promise.all(all.slice(at, at + 8).map(one));
  // eslint-disable-next-line @typescript-eslint/no-explicit-any
  const ask = async (path: string, body?: object): Promise<any> =>
    (
      await fetch(
        server.url + path,
        body === undefined
          ? {}
          : { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) },
      )
    ).json();
  await ask('/kubeglass/v1/clock', { paused: true });
  const { stateHash } = await ask('/kubeglass/v1/state');
  const alive = (await ask('/api/v1/namespaces/default')).kind === 'Namespace';
  // Read the state again, because the request for the namespace advanced the clock.
  const after = (await ask('/kubeglass/v1/state')).stateHash as string;
  const session = parseSessionFile(await ask('/kubeglass/v1/share'));
  await server.close();
  if (!session.ok)
    return {
      crashes,
      statuses,
      failures,
      alive,
      stateHash,
      replayedHash: `${session.refusal.field} ${session.refusal.code}`,
    };
  const run = new RunningSession(session.value);
  for (const _ of run.replay(session.value.commands, session.value.playheadUs)) void _;
  return { crashes, statuses, failures, alive, stateHash: after, replayedHash: run.cluster.hash().state };
}

/** Client errors for which a real v1.32 API server also returns 500, in a JSON or a YAML response. */
const realFailure =
  /("message":"|\nmessage: (\|-\s+|["'])?)(failed to create typed patch object |resourceVersion: Invalid value: )/;
const LONGEST_MS = 10_000;

/** Writes the raw request and reads until the response headers are complete. Streaming responses are disconnected. */
function exchange(port: number, { method, path, headers, body }: WireRequest): Promise<string> {
  return new Promise((resolve) => {
    const socket = connect(port, '127.0.0.1');
    let text = '';
    const end = (): void => {
      clearTimeout(timer);
      socket.destroy();
      resolve(text);
    };
    const timer = setTimeout(end, LONGEST_MS);
    const bytes = Buffer.from(body);
    const all: Record<string, string> = {
      host: `127.0.0.1:${port}`,
      connection: 'close',
      ...headers,
      ...(bytes.length > 0 || method === 'POST' ? { 'content-length': String(bytes.length) } : {}),
    };
    const lines = Object.entries(all).map(([name, value]) => `${name}: ${value.replace(/[\r\n]/g, ' ')}`);
    socket.on('error', end);
    socket.on('data', (data: Buffer) => {
      text += data.toString('latin1');
      if (/transfer-encoding: chunked/i.test(text) && text.includes('\r\n\r\n')) end();
    });
    socket.on('close', end);
    socket.write(`${method} ${path.replace(/[\r\n ]/g, '+')} HTTP/1.1\r\n${lines.join('\r\n')}\r\n\r\n`, 'utf8');
    socket.write(bytes);
  });
}
