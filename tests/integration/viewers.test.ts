import { WebSocket } from 'ws';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { parseServeOptions } from '../../src/hosts/node/options.ts';
import { type RunningServer, startServer } from '../../src/hosts/node/server.ts';
import type { Frame, HostMessage, ViewerMessage } from '../../src/protocol/index.ts';

/** A fake page. It keeps the messages that it receives, and acknowledges frames while it's `awake`. */
class Page {
  readonly heard: HostMessage[] = [];
  awake = true;
  private readonly waiting = new Set<() => void>();
  readonly socket: WebSocket;

  constructor(url: string) {
    this.socket = new WebSocket(`${url.replace('http', 'ws')}/kubeglass/v1/viewer`);
    this.socket.on('message', (data: Buffer) => {
      const message = JSON.parse(data.toString()) as HostMessage;
      this.heard.push(message);
      if (message.type === 'frame' && this.awake) this.say({ type: 'ack', seq: message.seq });
      for (const check of [...this.waiting]) check();
    });
  }

  say(message: ViewerMessage): void {
    this.socket.send(JSON.stringify(message));
  }

  /** Resolves with the result of `find` as soon as it finds something in the received messages. */
  until<T>(find: (heard: readonly HostMessage[]) => T | undefined | false): Promise<T> {
    return new Promise((resolve) => {
      const check = (): void => {
        const found = find(this.heard);
        if (found === undefined || found === false) return;
        this.waiting.delete(check);
        resolve(found);
      };
      this.waiting.add(check);
      check();
    });
  }

  get frames(): Frame[] {
    return this.heard.filter((message): message is Frame => message.type === 'frame');
  }

  sees(key: string): Promise<unknown> {
    return this.until(() =>
      this.frames.some(({ changes }) => changes.some((change) => change.key === key && change.after !== null)),
    );
  }

  get closed(): Promise<number> {
    return new Promise((resolve) => this.socket.once('close', resolve));
  }
}

let server: RunningServer;
const crashes: unknown[] = [];
const pages: Page[] = [];

beforeAll(async () => {
  server = await startServer(parseServeOptions(['--headless', '--port', '0', '--nodes', '2'])!, {
    onCrash: (error) => crashes.push(error),
    mayTouch: ({ headers }) => headers['x-guest'] === undefined,
  });
});

afterEach(() => pages.splice(0).forEach(({ socket }) => socket.terminate()));

afterAll(async () => {
  await server.close();
  expect(crashes).toEqual([]);
});

function visit(): Page {
  const page = new Page(server.url);
  pages.push(page);
  return page;
}

// eslint-disable-next-line @typescript-eslint/no-explicit-any
async function ask(path: string, body?: unknown): Promise<any> {
  const response = await fetch(
    server.url + path,
    body === undefined
      ? {}
      : { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) },
  );
  return response.json();
}

const configMap = (name: string) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } });
const create = (name: string): Promise<unknown> => ask('/api/v1/namespaces/default/configmaps', configMap(name));

describe('pages that watch a served cluster', () => {
  test('begin with the whole world, wherever the clock stands', async () => {
    const page = visit();
    const reset = await page.until((heard) => heard.find((message) => message.type === 'reset'));
    expect(reset).toMatchObject({ keepsPast: false, seed: 'kubeglass' });
    await page.sees('nodes/node-0');
    expect(page.heard[0].type).toBe('reset');
  });

  test('see what a kubectl does, each of them', async () => {
    const [one, two] = [visit(), visit()];
    await create('seen');
    await Promise.all([one.sees('configmaps/default/seen'), two.sees('configmaps/default/seen')]);
  });

  test('act on the same cluster: commands, faults, clock', async () => {
    const [one, two] = [visit(), visit()];
    await Promise.all([one.until((heard) => heard[0]), two.until((heard) => heard[0])]);
    one.say({ type: 'command', id: 7, command: { type: 'kubectl', line: 'create configmap typed' } });
    const answer = await one.until((heard) => heard.find((message) => message.type === 'result'));
    expect(answer).toMatchObject({ id: 7, result: { exitCode: 0, stdout: 'configmap/typed created\n' } });
    await two.sees('configmaps/default/typed');
    expect((await ask('/api/v1/namespaces/default/configmaps/typed')).metadata.name).toBe('typed');
    two.say({ type: 'clock', command: { type: 'pause' } });
    await one.until(() => one.frames.at(-1)?.clock.paused);
    expect((await ask('/kubeglass/v1/state')).paused).toBe(true);
    one.say({ type: 'clock', command: { type: 'speed', speed: 20 } });
    one.say({ type: 'clock', command: { type: 'play' } });
    await two.until(() => two.frames.at(-1)?.clock.speed === 20);
  });

  test('a slow one gets fewer frames and holds up nobody', async () => {
    const [slow, quick] = [visit(), visit()];
    slow.awake = false;
    await slow.until(() => slow.frames[0]);
    for (let i = 0; i < 20; i++) await create(`many-${i}`);
    await quick.sees('configmaps/default/many-19');
    expect(slow.frames).toHaveLength(1);
    slow.awake = true;
    slow.say({ type: 'ack', seq: slow.frames[0].seq });
    await slow.sees('configmaps/default/many-19');
    expect(slow.frames.length).toBeLessThan(quick.frames.length);
  });

  test('going back takes all of them along, and nobody forgets what was before', async () => {
    const [one, two] = [visit(), visit()];
    await Promise.all([one.until(() => one.frames[0]), two.until(() => two.frames[0])]);
    await create('before');
    await one.sees('configmaps/default/before');
    const atUs = one.frames.at(-1)!.nowUs;
    await ask('/kubeglass/v1/clock', { advanceMs: 1_000 });
    await create('after');
    await one.sees('configmaps/default/after');
    one.say({ type: 'branch', atUs });
    const reset = await two.until((heard) => heard.find((message) => message.type === 'reset' && message.keepsPast));
    expect(reset).toMatchObject({ atUs });
    expect((await ask('/api/v1/namespaces/default/configmaps/before')).kind).toBe('ConfigMap');
    expect((await ask('/api/v1/namespaces/default/configmaps/after')).code).toBe(404);
    // A viewer that connects now gets the new branch's history from the beginning.
    await visit().sees('configmaps/default/before');
  });

  test('one that may only look is told so, and nothing happens', async () => {
    const guest = new WebSocket(`${server.url.replace('http', 'ws')}/kubeglass/v1/viewer`, {
      headers: { 'x-guest': '1' },
    });
    const heard: HostMessage[] = [];
    await new Promise<void>((resolve) =>
      guest.on('message', (data: Buffer) => {
        const message = JSON.parse(data.toString()) as HostMessage;
        heard.push(message);
        if (message.type === 'reset') {
          guest.send(JSON.stringify({ type: 'clock', command: { type: 'pause' } }));
          guest.send(
            JSON.stringify({
              type: 'command',
              id: 1,
              command: { type: 'fault', fault: 'power-off', target: 'node-0' },
            }),
          );
        }
        if (message.type === 'result') resolve();
      }),
    );
    expect(heard[0]).toMatchObject({ type: 'reset', readOnly: true });
    expect(heard.at(-1)).toMatchObject({
      result: { exitCode: 1, stderr: 'this page has read-only access to the cluster' },
    });
    expect((await ask('/kubeglass/v1/state')).paused).toBe(false);
    guest.terminate();
  });

  test.each([
    ['no JSON', '{'],
    ['no message', '{"type":"rm -rf"}'],
    ['an ack that is none', '{"type":"ack","seq":"x"}'],
    ['an api command', '{"type":"start","session":{"version":1}}'],
  ])('one that says %s is shown the door, the others stay', async (_name, text) => {
    const [bad, good] = [visit(), visit()];
    await Promise.all([bad.until((heard) => heard[0]), good.until((heard) => heard[0])]);
    bad.socket.send(text);
    expect(await bad.closed).toBe(1007);
    await create(`after-${text.length}`);
    await good.sees(`configmaps/default/after-${text.length}`);
  });

  test('a command that makes no sense is answered, with the field', async () => {
    const page = visit();
    await page.until((heard) => heard[0]);
    page.socket.send('{"type":"command","id":3,"command":{"type":"fault","fault":"explode","target":"node-0"}}');
    const answer = await page.until((heard) => heard.find((message) => message.type === 'result'));
    expect(answer).toMatchObject({
      id: 3,
      result: { exitCode: 1, stderr: expect.stringMatching(/^message\.command\.fault: choice/) },
    });
  });

  test('pages of another origin are not let in', async () => {
    const socket = new WebSocket(`${server.url.replace('http', 'ws')}/kubeglass/v1/viewer`, {
      origin: 'http://evil.example',
    });
    await expect(new Promise((resolve, reject) => socket.once('open', resolve).once('error', reject))).rejects.toThrow(
      '403',
    );
  });
});
