import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { editWith, PageCluster } from '../page-cluster.ts';
import type { Answer } from './answer.ts';
import type { Directive, DifferentialSession, Line } from './session.ts';
import { milliseconds, NAMESPACE, pageConfig, type Side } from './side.ts';

const LIMIT_US = 600_000_000;

/** The built-in kubectl, running in this process. */
export class OurSide implements Side {
  readonly server = 'https://control-plane:6443';
  readonly home = mkdtempSync(join(tmpdir(), 'kubeglass-ours-'));
  private readonly files: string;
  private cluster!: PageCluster;

  constructor(files: string) {
    this.files = files;
  }

  close(): void {
    rmSync(this.home, { recursive: true, force: true });
  }

  begin(session: DifferentialSession): Promise<void> {
    rmSync(this.work, { recursive: true, force: true });
    cpSync(this.files, this.work, { recursive: true });
    writeFileSync(join(this.home, 'config'), pageConfig(this.server));
    this.cluster = new PageCluster(session.nodes, NAMESPACE);
    return Promise.resolve();
  }

  run(line: Line): Promise<Answer> {
    const texts = { stdout: '', stderr: '' };
    const { cluster } = this;
    const running = cluster.start(
      line.argv,
      this.work,
      line.stdin,
      line.timeoutSeconds,
      (stream, text) => (texts[stream] += text),
      editWith(line.editor, this.home),
      join(this.home, 'config'),
    );
    const untilUs = Math.min(cluster.nowUs + LIMIT_US, running.deadlineUs);
    cluster.cluster.runUntil(untilUs, Infinity, () => running.exitCode !== undefined);
    return Promise.resolve({ ...texts, exitCode: running.exitCode ?? 124 });
  }

  direct({ words: [word, ...args] }: Directive): Promise<void> {
    if (word === 'settle') this.cluster.settle();
    else if (word === 'advance') this.cluster.advance(milliseconds(args[0]) * 1000);
    else this.cluster.fault(word, args[0]);
    return Promise.resolve();
  }

  private get work(): string {
    return join(this.home, 'work');
  }
}
