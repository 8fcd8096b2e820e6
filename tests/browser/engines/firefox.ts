import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import WebSocket from 'ws';
import { begin, commandPath, end, says } from './processes.ts';
import { clickAt, telling, told, typed, type Engine, type Tab } from './tab.ts';

const command = (): string | undefined => commandPath('firefox-esr') ?? commandPath('firefox');

/** Firefox, through the WebDriver BiDi that it speaks itself. */
export const firefox: Engine = {
  name: 'Firefox',
  packages: ['firefox-esr'],
  isThere: () => command() !== undefined,
  start: async () => {
    const profile = mkdtempSync(join(tmpdir(), 'kubeglass-firefox-'));
    const words = ['--headless', '--no-remote', '--profile', profile, '--remote-debugging-port=0', 'about:blank'];
    // As root, Firefox exits if $HOME belongs to another user, as it does in a GitHub Actions container.
    const browser = begin(command()!, words, { HOME: profile, MOZ_REMOTE_SETTINGS_DEVTOOLS: '1' });
    const address = await says(browser, browser.stderr!, /BiDi listening on (ws:\S+)/);
    const line = await Line.open(`${address}/session`);
    await line.ask('session.new', { capabilities: {} });
    const { contexts } = (await line.ask('browsingContext.getTree', {})) as { contexts: { context: string }[] };
    const context = contexts[0]!.context;
    await line.ask('browsingContext.setViewport', { context, viewport: { width: 1440, height: 900 } });
    return tabOf(line, context, async () => {
      line.close();
      await end(browser);
      rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
    });
  },
};

function tabOf(line: Line, context: string, close: () => Promise<void>): Tab {
  const act = async (actions: readonly object[]): Promise<void> =>
    void (await line.ask('input.performActions', { context, actions }));
  return {
    open: async (url) => void (await line.ask('browsingContext.navigate', { context, url, wait: 'complete' })),
    reload: async () => void (await line.ask('browsingContext.reload', { context, wait: 'complete' })),
    evaluate: async (what, ...given) => {
      const answer = await line.ask('script.callFunction', {
        target: { context },
        functionDeclaration: telling(what),
        arguments: [{ type: 'string', value: JSON.stringify(given) }],
        awaitPromise: true,
        userActivation: true,
      });
      return told((answer as { result: { value: string } }).result.value);
    },
    click: (x, y) => act(clickAt(x, y)),
    type: (text) => act(typed(text)),
    close,
  };
}

interface Answer {
  readonly id?: number;
  readonly result?: unknown;
  readonly error?: string;
  readonly message?: string;
}

/** Questions and answers over a WebSocket, by number. */
class Line {
  private readonly waiting = new Map<number, (answer: Answer) => void>();
  private readonly socket: WebSocket;
  private asked = 0;

  private constructor(socket: WebSocket) {
    this.socket = socket;
    socket.on('message', (data: Buffer) => {
      const answer = JSON.parse(data.toString()) as Answer;
      if (answer.id !== undefined) this.waiting.get(answer.id)?.(answer);
    });
    socket.on('close', () => {
      for (const hear of this.waiting.values()) hear({ error: 'the browser has ended' });
    });
  }

  static open(address: string): Promise<Line> {
    return new Promise((resolve, reject) => {
      const socket = new WebSocket(address);
      socket.once('open', () => resolve(new Line(socket)));
      socket.once('error', reject);
    });
  }

  async ask(method: string, params: object): Promise<unknown> {
    const id = ++this.asked;
    const answer = await new Promise<Answer>((resolve) => {
      this.waiting.set(id, resolve);
      this.socket.send(JSON.stringify({ id, method, params }));
    });
    this.waiting.delete(id);
    if (answer.error !== undefined) throw new Error(`${method}: ${answer.error} ${answer.message ?? ''}`);
    return answer.result;
  }

  close(): void {
    this.socket.close();
  }
}
