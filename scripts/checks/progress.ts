import { stripVTControlCharacters } from 'node:util';

/** Where a suite prints. `columns` is set for a terminal, as on `process.stdout`. */
export interface Output {
  write(text: string): unknown;
  readonly columns?: number | undefined;
}

/** A terminal's line is redrawn in place. A log gets a new line, less often. */
const TERMINAL_PERIOD_MS = 1_000;
const LOG_PERIOD_MS = 15_000;
const CLEAR_LINE = '\r\x1b[K';

const clockOf = (seconds: number): string => `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;

/** Shows the time so far, and how far each running stage is. Print through it until `stop`. */
export class Progress {
  private readonly running = new Map<string, string>();
  private readonly startedAtMs = performance.now();
  private readonly output: Output;
  private readonly stages: number;
  private readonly timer: NodeJS.Timeout;
  private ended = 0;

  constructor(output: Output, stages: number) {
    [this.output, this.stages] = [output, stages];
    this.timer = setInterval(() => this.draw(), output.columns ? TERMINAL_PERIOD_MS : LOG_PERIOD_MS);
  }

  /** `files` are how many the stage has finished, and how many it has. */
  update(stage: string, files?: readonly [number, number]): void {
    this.running.set(stage, files ? `${stage} (${files[0]} of ${files[1]} files)` : stage);
  }

  end(stage: string): void {
    this.running.delete(stage);
    this.ended++;
  }

  /** A log gets the text without colors. */
  print(text: string): void {
    this.output.write(`${this.output.columns ? CLEAR_LINE + text : stripVTControlCharacters(text)}\n`);
  }

  stop(): void {
    clearInterval(this.timer);
  }

  private draw(): void {
    const clock = clockOf(Math.round((performance.now() - this.startedAtMs) / 1_000));
    const line = `[${clock}] ${this.ended} of ${this.stages} stages done. Running: ${[...this.running.values()].join(', ')}`;
    const { columns } = this.output;
    this.output.write(columns ? CLEAR_LINE + line.slice(0, columns - 1) : `${line}\n`);
  }
}
