import { WebSocket } from 'ws';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { parseServeOptions } from '../../src/hosts/node/options.ts';
import { type RunningServer, startServer } from '../../src/hosts/node/server.ts';

let server: RunningServer;
const crashes: unknown[] = [];
const PODS = '/api/v1/namespaces/default/pods';

beforeAll(async () => {
  server = await startServer(parseServeOptions(['--headless', '--port', '0', '--nodes', '1', '--speed', '20'])!, {
    onCrash: (error) => crashes.push(error),
  });
  const script = 'i=0; while true; do i=$((i+1)); echo line $i; sleep 1; done';
  await create({ name: 'web' }, { image: 'nginx' });
  await create({ name: 'busy' }, { image: 'busybox', command: ['sh', '-c', script] });
  await create({ name: 'shell' }, { image: 'busybox', command: ['sh'], stdin: true, stdinOnce: true, tty: true });
  await fetch(`${server.url}/kubeglass/v1/clock`, { method: 'POST', body: '{"advanceMs":5000}' });
});

afterAll(async () => {
  await server.close();
  expect(crashes).toEqual([]);
});

async function create(metadata: object, container: object): Promise<void> {
  const body = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata,
    spec: { nodeName: 'node-0', containers: [{ name: 'c', ...container }] },
  };
  const response = await fetch(server.url + PODS, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
  });
  expect(response.status).toBe(201);
}

/** An exec or attach client that collects the data from each channel. */
class Client {
  readonly channels = ['', '', '', ''];
  readonly closed: Promise<number>;
  readonly socket: WebSocket;
  private readonly waiting = new Set<() => void>();

  constructor(path: string, protocol = 'v5.channel.k8s.io') {
    this.socket = new WebSocket(server.url.replace('http', 'ws') + path, [protocol]);
    this.closed = new Promise((resolve, reject) => this.socket.once('close', resolve).once('error', reject));
    this.socket.on('message', (data: Buffer) => {
      this.channels[data[0]] += data.subarray(1).toString();
      for (const check of [...this.waiting]) check();
    });
  }

  async type(text: string): Promise<void> {
    if (this.socket.readyState === WebSocket.CONNECTING)
      await new Promise((resolve) => this.socket.once('open', resolve));
    this.socket.send(Buffer.concat([Buffer.of(0), Buffer.from(text)]));
  }

  shows(text: string): Promise<void> {
    return new Promise((resolve) => {
      const check = (): void => {
        if (!this.channels[1].includes(text)) return;
        this.waiting.delete(check);
        resolve();
      };
      this.waiting.add(check);
      check();
    });
  }

  get status(): Record<string, any> /* eslint-disable-line @typescript-eslint/no-explicit-any */ {
    return JSON.parse(this.channels[3]);
  }
}

const exec = (pod: string, command: readonly string[], more = ''): string =>
  `${PODS}/${pod}/exec?container=c&stdout=true&stderr=true${more}&${command.map((word) => `command=${encodeURIComponent(word)}`).join('&')}`;

describe('exec', () => {
  test.each(['v5.channel.k8s.io', 'v4.channel.k8s.io'])('tells output and exit code over %s', async (protocol) => {
    const client = new Client(exec('web', ['sh', '-c', 'echo hi; exit 3']), protocol);
    expect(await client.closed).toBe(1000);
    expect(client.channels[1]).toBe('hi\n');
    expect(client.status).toMatchObject({
      status: 'Failure',
      reason: 'NonZeroExitCode',
      details: { causes: [{ reason: 'ExitCode', message: '3' }] },
    });
  });

  test.each(['v4.base64.channel.k8s.io', 'base64.channel.k8s.io'])('speaks in texts over %s', async (protocol) => {
    const socket = new WebSocket(server.url.replace('http', 'ws') + exec('web', ['sh'], '&stdin=true'), [protocol]);
    const frames: string[] = [];
    socket.on('message', (data: Buffer, isBinary) => frames.push(isBinary ? 'bytes' : data.toString()));
    await new Promise((resolve) => socket.once('open', resolve));
    socket.send(`0${Buffer.from('echo over and over\n').toString('base64')}`);
    await expect.poll(() => frames).toEqual(['1', `1${Buffer.from('over and over\n').toString('base64')}`]);
    socket.terminate();
  });

  test.each([
    ['stdout=true&stderr=true', ['1', '1o\n', '2e\n']],
    ['stdout=true&stderr=false', ['1', '1o\n']],
    ['stderr=True', ['2', '2e\n']],
    ['stdin=true', ['3']],
    ['stdout=true&tty=true', ['1', '1o\r\n', '1e\r\n']],
  ])('with %s, sends an empty message and then those streams', async (query, expected) => {
    const path = exec('web', ['sh', '-c', 'echo o; echo e >&2']).replace('stdout=true&stderr=true', query);
    const client = new Client(path);
    const frames: string[] = [];
    client.socket.on('message', (data: Buffer) => frames.push(`${data[0]}${data.subarray(1).toString()}`));
    await client.closed;
    expect(frames.slice(0, -1)).toEqual(expected);
  });

  test('before v4 tells of a failure in words, and of success nothing', async () => {
    const failed = new Client(exec('web', ['sh', '-c', 'exit 3']), 'channel.k8s.io');
    await failed.closed;
    expect(failed.channels[3]).toMatch(/^command terminated with non-zero exit code: .*exit code 3$/);
    const well = new Client(exec('web', ['true']), 'channel.k8s.io');
    await well.closed;
    expect(well.channels[3]).toBe('');
  });

  test('says nothing before a client can have made its streams', async () => {
    const begunMs = performance.now();
    const client = new Client(exec('web', ['echo', 'hi']));
    await client.shows('hi\n');
    expect(performance.now() - begunMs).toBeGreaterThanOrEqual(50);
  });

  test('gives a command what is written into it, until its end', async () => {
    const client = new Client(exec('web', ['cat'], '&stdin=true'));
    await client.type('one\ntwo');
    client.socket.send(Buffer.of(255, 0));
    await client.closed;
    expect(client.channels[1]).toBe('one\ntwo');
    expect(client.status).toEqual({ metadata: {}, status: 'Success' });
  });

  test('is a terminal: echo, correction, Ctrl-C, prompt, exit code', async () => {
    const client = new Client(exec('busy', ['sh'], '&stdin=true&tty=true'));
    await client.shows('/ # ');
    await client.type('echo helxo\x7f\x7flo; sleep 1000\r');
    await client.shows('hello\r\n');
    await client.type('\x03');
    await client.shows('^C\r\n/ # ');
    await client.type('exit 4\r');
    await client.closed;
    expect(client.status.details.causes[0].message).toBe('4');
    expect(client.channels[1]).toContain('echo helxo\b \b\b \blo; sleep 1000\r\n');
  });

  test('of what is not there is refused before anything is connected', async () => {
    await expect(new Client(exec('nobody', ['sh'])).closed).rejects.toThrow('404');
    await expect(new Client(`${PODS}/web/exec?command=sh&container=nosuch`).closed).rejects.toThrow('400');
    const client = new Client(exec('busy', ['nosuch']));
    await client.closed;
    expect(client.status.message).toMatch(/exec: "nosuch": executable file not found in \$PATH/);
  });

  test('hears no frames that are none, and ends when its client goes', async () => {
    const client = new Client(exec('busy', ['sh'], '&stdin=true&tty=true'));
    await client.shows('/ # ');
    for (const frame of [Buffer.alloc(0), Buffer.of(0), Buffer.of(9, 1, 2), Buffer.of(255, 9), Buffer.of(4, 123)])
      client.socket.send(frame);
    client.socket.send('text');
    await client.type('echo still there\r');
    await client.shows('still there\r\n/ # ');
    const huge = new Client(exec('busy', ['cat'], '&stdin=true'));
    await new Promise((resolve) => huge.socket.once('open', resolve));
    huge.socket.send(Buffer.alloc(2 * 1024 * 1024));
    expect(await huge.closed).toBe(1009);
    client.socket.terminate();
    expect((await fetch(`${server.url}/readyz`)).status).toBe(200);
  });
});

describe('attach', () => {
  test('sits down in front of a container, and takes its input away when it goes', async () => {
    const client = new Client(`${PODS}/shell/attach?container=c&stdin=true&stdout=true&tty=true`);
    await client.type('echo from $HOSTNAME\r');
    await client.shows('from shell\r\n/ # ');
    client.socket.close();
    await client.closed;
    await expect
      .poll(
        async () =>
          (
            (await (await fetch(`${server.url}${PODS}/shell`)).json()) as {
              status: { containerStatuses: { restartCount: number }[] };
            }
          ).status.containerStatuses[0].restartCount,
      )
      .toBeGreaterThan(0);
  });
});

describe('logs', () => {
  const logs = async (query: string): Promise<string> => (await fetch(`${server.url}${PODS}/busy/log?${query}`)).text();

  test('are followed as they are written', async () => {
    const leave = new AbortController();
    const response = await fetch(`${server.url}${PODS}/busy/log?follow=true&tailLines=1`, { signal: leave.signal });
    const reader = response.body!.pipeThrough(new TextDecoderStream()).getReader();
    let text = '';
    while (text.split('\n').length < 6) text += (await reader.read()).value ?? '';
    const numbers = text
      .trim()
      .split('\n')
      .map((line) => Number(/^line (\d+)$/.exec(line)![1]));
    expect(numbers).toEqual(numbers.map((_, i) => numbers[0] + i));
    leave.abort();
  });

  test('are cut as asked', async () => {
    expect((await logs('tailLines=2')).trim().split('\n')).toHaveLength(2);
    expect(await logs('tailLines=1&timestamps=true')).toMatch(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d+Z line \d+\n$/);
    expect(await logs('sinceTime=2030-01-01T00:00:00Z')).toBe('');
    expect(await logs('limitBytes=4')).toBe('line');
    expect(await logs('follow=true&tailLines=1&limitBytes=20')).toHaveLength(20);
    expect(JSON.parse(await logs('previous=true'))).toMatchObject({
      code: 400,
      message: 'previous terminated container "c" in pod "busy" not found',
    });
    expect(JSON.parse(await logs('tailLines=x'))).toMatchObject({ code: 400 });
  });
});

describe('over a WebSocket', () => {
  /** Collects text and binary messages until the server closes the connection. */
  async function read(path: string, protocols: string[] = []): Promise<{ texts: string[]; bytes: string }> {
    const heard = { texts: [] as string[], bytes: '' };
    const socket = new WebSocket(server.url.replace('http', 'ws') + path, protocols);
    socket.on('message', (data: Buffer, isBinary) => {
      if (isBinary) heard.bytes += data.toString();
      else heard.texts.push(data.toString());
    });
    await new Promise((resolve, reject) => socket.once('close', resolve).once('error', reject));
    return heard;
  }

  test('a watch sends each event as a text', async () => {
    const { texts } = await read(`${PODS}?watch=true&timeoutSeconds=1&fieldSelector=metadata.name%3Dweb`);
    expect(JSON.parse(texts[0])).toMatchObject({
      type: 'ADDED',
      object: { kind: 'Pod', apiVersion: 'v1', metadata: { name: 'web' } },
    });
  });

  test('a log sends bytes, or texts to who knows no others', async () => {
    expect((await read(`${PODS}/busy/log?tailLines=1`)).bytes).toMatch(/^line \d+\n$/);
    const { texts } = await read(`${PODS}/busy/log?limitBytes=4&tailLines=1`, ['base64.binary.k8s.io']);
    expect(Buffer.from(texts.join(''), 'base64').toString()).toBe('line');
    expect((await read(`${PODS}/busy/log?follow=true&limitBytes=4`)).bytes).toBe('line');
  });

  test('what is refused is refused before anything is connected', async () => {
    await expect(read(`${PODS}?watch=true&limit=x`)).rejects.toThrow('404');
    await expect(read(`${PODS}/nobody/log`)).rejects.toThrow('404');
    await expect(read(`${PODS}/web`)).rejects.toThrow('404');
  });
});

describe('port-forward', () => {
  test('answers HTTP over the channels of a WebSocket', async () => {
    const client = new WebSocket(`${server.url.replace('http', 'ws')}${PODS}/web/portforward?ports=80`, [
      'v4.channel.k8s.io',
    ]);
    let text = '';
    const answered = new Promise<void>((resolve) =>
      client.on('message', (data: Buffer) => {
        if (data[0] === 0 && data.length > 3) text += data.subarray(1).toString();
        if (text.includes('Welcome to nginx!')) resolve();
      }),
    );
    await new Promise((resolve) => client.once('open', resolve));
    client.send(Buffer.concat([Buffer.of(0), Buffer.from('GET / HTTP/1.1\r\nHost: x\r\n\r\n')]));
    await answered;
    expect(text).toMatch(/^HTTP\/1\.1 200 OK\r\n/);
    client.close();
  });

  test('passes on the method, headers and body', async () => {
    await create({ name: 'whoami' }, { image: 'traefik/whoami' });
    await fetch(`${server.url}/kubeglass/v1/clock`, { method: 'POST', body: '{"advanceMs":20000}' });
    const url = `${server.url.replace('http', 'ws')}${PODS}/whoami/portforward?ports=80`;
    const client = new WebSocket(url, ['v4.channel.k8s.io']);
    let text = '';
    client.on('message', (data: Buffer) => void (text += data.subarray(1).toString()));
    await new Promise((resolve) => client.once('open', resolve));
    client.send(Buffer.from('\0PUT /a HTTP/1.1\r\nHost: shop\r\nContent-Length: 5\r\n\r\nhello'));
    await expect.poll(() => text, { timeout: 10_000 }).toMatch(/PUT \/a HTTP.*Host: shop.*hello/s);
    client.close();
  });

  test("returns the response's headers", async () => {
    const url = `${server.url.replace('http', 'ws')}${PODS}/web/portforward?ports=80`;
    const client = new WebSocket(url, ['v4.channel.k8s.io']);
    let text = '';
    client.on('message', (data: Buffer) => void (text += data.subarray(1).toString()));
    await new Promise((resolve) => client.once('open', resolve));
    client.send(Buffer.from('\0GET / HTTP/1.1\r\nHost: shop\r\n\r\n'));
    await expect.poll(() => text, { timeout: 10_000 }).toMatch(/^server: nginx\//m);
    client.close();
  });

  test('answers in texts to a client that knows no others', async () => {
    const client = new WebSocket(`${server.url.replace('http', 'ws')}${PODS}/web/portforward?ports=80`, [
      'v4.base64.channel.k8s.io',
    ]);
    let text = '';
    client.on('message', (data: Buffer) => {
      const frame = data.toString();
      if (frame.startsWith('0')) text += Buffer.from(frame.slice(1), 'base64').toString('latin1');
    });
    await new Promise((resolve) => client.once('open', resolve));
    client.send(`0${Buffer.from('GET / HTTP/1.1\r\nHost: x\r\n\r\n').toString('base64')}`);
    await expect.poll(() => text).toContain('Welcome to nginx!');
    expect(text.slice(0, 2)).toBe('P\0');
    client.close();
  });

  test('wants a port', async () => {
    await expect(new Client(`${PODS}/web/portforward?ports=x`, 'v4.channel.k8s.io').closed).rejects.toThrow('400');
  });
});
