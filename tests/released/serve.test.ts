import { afterAll, beforeAll, expect, test } from 'vitest';
import { WebSocket } from 'ws';
import { kubeconfigFor } from '../../src/hosts/node/kubeconfig.ts';
import { parseServeOptions } from '../../src/hosts/node/options.ts';
import { type RunningServer, startServer } from '../../src/hosts/node/server.ts';
import { plugins } from '../harness/server-plugins.ts';
import type { HostMessage, ViewerMessage } from '../../src/protocol/index.ts';
import { expected, jsonOf, released } from './artefacts.ts';

interface ControlRequest {
  readonly name: string;
  readonly method: string;
  readonly path: string;
  readonly body?: object;
  /** The fields whose values are compared, or `keys` to check only that the fields exist. */
  readonly keep: 'keys' | readonly string[];
}

let server: RunningServer;

beforeAll(async () => {
  const options = ['--port', '0', '--headless', '--speed', '1', '--scenario', released('scenario.yaml')];
  server = await startServer(parseServeOptions(options)!, {
    plugins,
    onCrash: (error) => {
      throw error;
    },
  });
});

afterAll(() => server.close());

test('the control API still answers each request with what it answered', async () => {
  for (const { name, method, path, body, keep } of jsonOf<readonly ControlRequest[]>('control-requests.json')) {
    const response = await fetch(server.url + path, { method, ...(body ? { body: JSON.stringify(body) } : {}) });
    const answer = (await response.json()) as Readonly<Record<string, unknown>>;
    const [status, kept] = expected.serve[name] as [number, readonly string[] | object];
    expect([name, response.status]).toEqual([name, status]);
    // A response may have more fields than it had in the release, but never fewer.
    if (keep === 'keys') expect(Object.keys(answer), name).toEqual(expect.arrayContaining(kept as string[]));
    else expect(answer, name).toMatchObject(kept);
  }
});

test('each message of a page is still understood', async () => {
  const { viewerTypes, viewerAnswers, viewerResults } = expected.serve;
  const answers: Record<string, unknown> = {};
  const results: Record<string, unknown> = {};
  const types = new Set<string>();
  const socket = new WebSocket(`${server.url.replace('http', 'ws')}/kubeglass/v1/viewer`);
  const wanted = Object.keys({ ...viewerAnswers, ...viewerResults }).length;
  await new Promise<void>((resolve, reject) => {
    socket.on('error', reject);
    socket.on('close', (code, reason) => reject(new Error(`closed: ${code} ${reason.toString()}`)));
    socket.on('open', () => {
      for (const message of jsonOf<readonly ViewerMessage[]>('viewer-messages.json'))
        socket.send(JSON.stringify(message));
    });
    socket.on('message', (data: Buffer) => {
      const message = JSON.parse(data.toString()) as HostMessage;
      types.add(message.type);
      if (message.type === 'frame') socket.send(JSON.stringify({ type: 'ack', seq: message.seq }));
      if (message.type === 'answer') answers[message.id] = [message.answer.about, Object.keys(message.answer).sort()];
      if (message.type === 'result')
        results[message.id] = [message.result.exitCode, message.result.stdout, message.result.stderr];
      if (Object.keys(answers).length + Object.keys(results).length === wanted) resolve();
    });
  });
  socket.terminate();
  expect([...types]).toEqual(expect.arrayContaining([...viewerTypes]));
  for (const [id, [about, keys]] of Object.entries(viewerAnswers))
    expect(answers[id]).toEqual([about, expect.arrayContaining([...keys])]);
  expect(results).toEqual(viewerResults);
});

test('a kubeconfig still says what it said', () => {
  expect(kubeconfigFor(server.url, server.pki).replaceAll(server.url, 'ADDRESS')).toBe(expected.serve.kubeconfig);
});
