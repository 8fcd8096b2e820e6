import { cpSync, existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import type { RealClient } from '../kubectl/client.ts';
import { timeoutOf, withLongTimeouts } from '../kubectl/timeouts.ts';
import type { Answer } from './answer.ts';
import type { Directive, DifferentialSession, Line } from './session.ts';
import type { Side } from './side.ts';

/** `kubectl plugin list` searches every folder on the PATH, so it has only kubectl's folder and the system folders. */
const folderOfKubectl = (process.env.PATH ?? '').split(delimiter).find((folder) => existsSync(join(folder, 'kubectl')));
const path = [...new Set([folderOfKubectl ?? '/usr/bin', '/usr/bin', '/bin'])].join(delimiter);

/** The real kubectl from the PATH, connected to `serve`. */
export class RealSide implements Side {
  readonly server: string;
  readonly home: string;
  private readonly client: RealClient;
  private readonly files: string;

  constructor(client: RealClient, files: string) {
    this.client = client;
    this.files = files;
    this.server = client.cluster.url;
    this.home = client.home;
  }

  async begin(session: DifferentialSession): Promise<void> {
    cpSync(this.files, this.client.work, { recursive: true });
    await this.client.begin(session.nodes);
  }

  run({ argv, stdin, editor, timeoutSeconds }: Line): Promise<Answer> {
    const commandLine = ['kubectl', ...argv].join(' ');
    return this.client.run({
      program: 'kubectl',
      args: argv.map((word) => withLongTimeouts(word, commandLine)),
      env: { PATH: path, KUBE_EDITOR: editor },
      stdin,
      timeoutMs: timeoutOf(commandLine),
      interruptAfterMs: timeoutSeconds > 0 ? timeoutSeconds * 1000 : undefined,
    });
  }

  direct({ words }: Directive): Promise<void> {
    return this.client.cluster.perform(words);
  }
}
