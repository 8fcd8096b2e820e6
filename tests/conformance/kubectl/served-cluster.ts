import { parseServeOptions } from '../../../src/hosts/node/options.ts';
import { type RunningServer, startServer } from '../../../src/hosts/node/server.ts';
import { milliseconds } from '../differential/side.ts';
import { ApiProxy } from './api-proxy.ts';

/** The simulation's calendar starts at 2025-01-01. This is 5 s later, the middle of the drift that `serve` accepts. */
const CALENDAR_START_MS = Date.UTC(2025, 0, 1, 0, 0, 5);
const SETTLED_AFTER_MS = 3_000;
const SETTLE_LIMIT_SECONDS = 120;

/** `serve` with hollow nodes and a paused clock, behind a proxy. Virtual time passes only for requests and on demand. */
export class ServedCluster {
  readonly proxy: ApiProxy;
  /** Where kubectl connects. */
  url = '';
  private readonly server: RunningServer;
  private readonly realNow = Date.now;
  private advancing: Promise<unknown> = Promise.resolve();

  private constructor(server: RunningServer) {
    this.server = server;
    this.proxy = new ApiProxy(server.port);
    // `serve` shifts all timestamps whenever its clock drifts from Date.now(). With a paused clock, that would happen
    // every 10 real seconds, sometimes between the two reads of a `kubectl diff`. So Date.now() follows virtual time.
    Date.now = () => CALENDAR_START_MS + Math.floor(server.virtualTimeMs());
  }

  /** Replaces Date.now() until `close()`, so there can be only one in a process. */
  static async create(): Promise<ServedCluster> {
    const options = parseServeOptions(['--headless', '--port', '0', '--nodes', '1', '--speed', '1'])!;
    const server = await startServer(options, {
      onCrash: (error) => {
        throw error;
      },
    });
    const cluster = new ServedCluster(server);
    await cluster.control('clock', { paused: true });
    cluster.url = await cluster.proxy.listen();
    return cluster;
  }

  async close(): Promise<void> {
    Date.now = this.realNow;
    this.proxy.close();
    await this.server.close();
  }

  /** Replaces the cluster with a new one. */
  async reset(nodes: number, kubernetesVersion = '1.32'): Promise<void> {
    await this.control('start', { nodes, seed: 'golden', kubernetesVersion });
  }

  nowMs(): Promise<number> {
    return this.control('clock', {});
  }

  /** Resolves to the new virtual time. */
  advanceBy(ms: number): Promise<number> {
    return this.control('clock', { advanceMs: ms });
  }

  /** Does nothing if that time has passed. Concurrent calls run one after the other. */
  async advanceTo(atMs: number): Promise<void> {
    this.advancing = this.advancing.then(async () => this.advanceBy(Math.max(0, atMs - (await this.nowMs()))));
    await this.advancing;
  }

  /** Performs a transcript's directive: `settle`, `advance 5s`, `sleep 5s` or a fault such as `power-off node-1`. */
  async perform([word, argument]: readonly string[]): Promise<void> {
    if (word === 'settle') await this.settle();
    else if (word === 'advance' || word === 'sleep') await this.advanceBy(milliseconds(argument));
    else await this.control('faults', { type: word, target: argument });
  }

  /** Advances until only heartbeats were written for three seconds. */
  private async settle(): Promise<void> {
    for (let second = 0; second < SETTLE_LIMIT_SECONDS; second++) {
      const nowMs = await this.advanceBy(1_000);
      const response = await fetch(`${this.server.url}/kubeglass/v1/state`);
      const { lastChangeMs } = (await response.json()) as { lastChangeMs: number };
      if (nowMs - lastChangeMs >= SETTLED_AFTER_MS) return;
    }
    throw new Error(`not settled after ${SETTLE_LIMIT_SECONDS}s`);
  }

  /** Calls the control API and resolves to the virtual time after the call. Rejects with the API's error message. */
  private async control(path: string, body: object): Promise<number> {
    const response = await fetch(`${this.server.url}/kubeglass/v1/${path}`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    });
    const { error, virtualTimeMs } = (await response.json()) as { error?: string; virtualTimeMs: number };
    if (!response.ok) throw new Error(error);
    return virtualTimeMs;
  }
}
