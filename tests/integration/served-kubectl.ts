import { execFile, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { kubeconfigFor } from '../../src/hosts/node/kubeconfig.ts';
import { parseServeOptions } from '../../src/hosts/node/options.ts';
import { type RunningServer, startServer } from '../../src/hosts/node/server.ts';

/** Whether a real kubectl is installed. */
export const hasKubectl = spawnSync('kubectl', ['version', '--client']).status === 0;

/** A served cluster and the kubectl from the PATH, which gets a temporary home directory. */
export class ServedKubectl {
  readonly server: RunningServer;
  readonly crashes: unknown[];
  private readonly home = mkdtempSync(join(tmpdir(), 'kubeglass-kubectl-'));

  private constructor(server: RunningServer, crashes: unknown[]) {
    this.server = server;
    this.crashes = crashes;
    writeFileSync(join(this.home, 'config'), kubeconfigFor(server.url), { mode: 0o600 });
  }

  /** `options` are additional flags for `serve`. */
  static async start(...options: string[]): Promise<ServedKubectl> {
    const crashes: unknown[] = [];
    const onCrash = (error: unknown): void => void crashes.push(error);
    const server = await startServer(parseServeOptions(['--headless', '--port', '0', ...options])!, { onCrash });
    return new ServedKubectl(server, crashes);
  }

  async close(): Promise<void> {
    await this.server.close();
    rmSync(this.home, { recursive: true, force: true });
  }

  /** Returns kubectl's stdout followed by its stderr. `input` is its standard input, for `-f -`. */
  run(args: readonly string[], input = ''): Promise<string> {
    const env = { PATH: process.env.PATH, HOME: this.home, KUBECONFIG: join(this.home, 'config'), TZ: 'UTC' };
    return new Promise((resolve) => {
      const child = execFile('kubectl', args, { env }, (_, stdout, stderr) => resolve(stdout + stderr));
      child.stdin!.on('error', () => undefined).end(input);
    });
  }

  /** Advances virtual time by `ms`. */
  async advance(ms: number): Promise<void> {
    await fetch(`${this.server.url}/kubeglass/v1/clock`, { method: 'POST', body: JSON.stringify({ advanceMs: ms }) });
  }
}
