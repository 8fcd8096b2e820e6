import { once } from 'node:events';
import { inflateRawSync } from 'node:zlib';
import { expect, vi } from 'vitest';
import { WebSocket } from 'ws';
import { putOwnValues } from '../../../app/state/activities/server-feed.ts';
import { serveClass } from '../server/classroom.plugin.ts';
import { ClassStore } from '../server/state.ts';
import { parseServeOptions } from '../../../hosts/node/options.ts';
import { type RunningServer, startServer } from '../../../hosts/node/server.ts';
import type {
  ClassMessage,
  CommandResult,
  HostMessage,
  Question,
  SimulationCommand,
  ViewerMessage,
} from '../../../protocol/index.ts';

export const eventually = (check: () => unknown) => vi.waitFor(check, { timeout: 20_000, interval: 100 });

type Message = HostMessage | ClassMessage;

/** One person's browser: HTTP requests with their credentials and, after `connect`, a page. */
export class Person {
  /** Everything that the page has received. */
  text = '';
  /** How many of its messages were compressed. */
  compressed = 0;
  socket: WebSocket | undefined;
  readonly headers: Record<string, string>;
  private readonly messages: Message[] = [];
  private readonly replies = new Map<number, (message: Message) => void>();
  private readonly url: string;

  constructor(url: string, headers: Record<string, string> = {}) {
    this.url = url;
    this.headers = headers;
  }

  /** A path without a leading slash is below /kubeglass/v1. */
  async request(method: string, path: string, body?: unknown, headers = {}) {
    const response = await fetch(this.url + (path.startsWith('/') ? path : `/kubeglass/v1/${path}`), {
      method,
      headers: { 'content-type': 'application/json', ...this.headers, ...headers },
      ...(body !== undefined && { body: JSON.stringify(body) }),
    });
    const cookie = response.headers.get('set-cookie');
    if (cookie) this.headers['cookie'] = cookie.split(';')[0]!;
    const text = await response.text();
    return { status: response.status, text, body: text.startsWith('{') ? JSON.parse(text) : undefined };
  }

  /** Another page of the same person. */
  newPage(): Person {
    return new Person(this.url, this.headers);
  }

  /** Connects as the page does, and asks for frames. */
  async watch(): Promise<this> {
    await this.connect('?compact');
    this.send({ type: 'frames', on: true });
    return this;
  }

  async connect(query = ''): Promise<this> {
    this.socket = new WebSocket(`${this.url.replace('http', 'ws')}/kubeglass/v1/viewer${query}`, {
      headers: this.headers,
    });
    this.socket.on('message', (data: Buffer, isBinary) => {
      const end = data.indexOf('\n');
      const text = isBinary
        ? data.toString('utf8', 0, end) + inflateRawSync(data.subarray(end + 1)).toString()
        : data.toString();
      this.compressed += Number(isBinary);
      this.text += text;
      const message = JSON.parse(text) as Message;
      if (message.type === 'frame') putOwnValues(message);
      this.messages.push(message);
      if (message.type === 'frame') this.send({ type: 'ack', seq: message.seq });
      if ('id' in message) this.replies.get(message.id)?.(message);
    });
    await once(this.socket, 'open');
    return this;
  }

  all<Type extends Message['type']>(type: Type): Extract<Message, { type: Type }>[] {
    return this.messages.filter((message): message is Extract<Message, { type: Type }> => message.type === type);
  }

  send(message: ViewerMessage): void {
    this.socket!.send(JSON.stringify(message));
  }

  async ask(question: Question): Promise<string> {
    return JSON.stringify(await this.reply({ type: 'ask', id: this.replies.size, question }));
  }

  async run(command: SimulationCommand): Promise<string> {
    const { result } = (await this.reply({ type: 'command', id: this.replies.size, command })) as {
      result: CommandResult;
    };
    return result.stdout + result.stderr;
  }

  type(line: string): Promise<string> {
    return this.run({ type: 'terminal', terminal: 'page', input: `${line}\n` });
  }

  private reply(message: ViewerMessage & { id: number }): Promise<Message> {
    return new Promise((resolve) => {
      this.replies.set(message.id, resolve);
      this.send(message);
    });
  }
}

export class ServedClass {
  readonly server: RunningServer;
  readonly teacher: Person;
  /** The teacher's token, with --class. */
  readonly token: string | undefined;
  /** The join code when the server started. */
  readonly code: string;

  private constructor(server: RunningServer, store: ClassStore) {
    this.server = server;
    this.token = server.hooks[0]!.access?.token;
    this.code = store.state.code;
    this.teacher = new Person(server.url, this.token ? { authorization: `Bearer ${this.token}` } : undefined);
  }

  static async start(flags: readonly string[], store = new ClassStore()): Promise<ServedClass> {
    const options = parseServeOptions(['--headless', '--port', '0', ...flags]);
    const server = await startServer(options, {
      plugins: [(context) => serveClass(context, store)],
      onCrash: (error) => expect.fail(String(error)),
    });
    return new ServedClass(server, store);
  }

  guest(): Person {
    return new Person(this.server.url);
  }

  /** Joins, and waits until the student has access to their namespace. */
  async join(name: string): Promise<Person> {
    const student = this.guest();
    const { body } = await student.request('POST', 'class/join', { code: this.code, name });
    const pods = `/api/v1/namespaces/${body.student.id}/pods`;
    await eventually(async () => expect((await student.request('GET', pods)).status).toBe(200));
    return student.connect();
  }
}
