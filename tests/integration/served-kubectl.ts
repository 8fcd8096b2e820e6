import { execFile, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { kubeconfigFor } from '../../src/hosts/node/kubeconfig.ts';
import { parseServeOptions } from '../../src/hosts/node/options.ts';
import { type RunningServer, startServer } from '../../src/hosts/node/server.ts';

/** Whether there is a real kubectl to ask with. */
export const hasKubectl = spawnSync('kubectl', ['version', '--client']).status === 0;

/** A served cluster and the kubectl of the PATH in front of it, with a home of its own. */
export class ServedKubectl {
  readonly server: RunningServer;
  readonly crashes: unknown[];
  private readonly home = mkdtempSync(join(tmpdir(), 'kubeglass-kubectl-'));

  private constructor(server: RunningServer, crashes: unknown[]) {
    this.server = server;
    this.crashes = crashes;
    writeFileSync(join(this.home, 'config'), kubeconfigFor(server.url), { mode: 0o600 });
  }

  /** `options`: what `serve` is told besides its port. */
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

  /** What kubectl prints, errors after the rest. `input`: what it reads with `-f -`. */
  run(args: readonly string[], input = ''): Promise<string> {
    const env = { PATH: process.env.PATH, HOME: this.home, KUBECONFIG: join(this.home, 'config'), TZ: 'UTC' };
    return new Promise((resolve) => {
      const child = execFile('kubectl', args, { env }, (_, stdout, stderr) => resolve(stdout + stderr));
      child.stdin!.on('error', () => undefined).end(input);
    });
  }

  /** Virtual time goes on by so much. */
  async advance(ms: number): Promise<void> {
    await fetch(`${this.server.url}/kubeglass/v1/clock`, { method: 'POST', body: JSON.stringify({ advanceMs: ms }) });
  }
}
