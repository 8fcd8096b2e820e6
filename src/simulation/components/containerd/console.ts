import type { ContainerOutput } from '../../contracts/kubelet.ts';
import type { Stream } from '../../engine/index.ts';

/** Forwards a process's output to attached clients. With a TTY, line endings are converted for the terminal. */
export class Console {
  private readonly streams = new Set<Stream>();
  private readonly tty: boolean;
  private readonly about: string;

  constructor(tty: boolean, about: string) {
    this.tty = tty;
    this.about = about;
  }

  join(stream: Stream): void {
    this.streams.add(stream);
  }

  leave(stream: Stream): void {
    this.streams.delete(stream);
  }

  write(text: string): void {
    this.send({ stdout: this.tty ? text.replace(/\n/g, '\r\n') : text });
  }

  /** A TTY has only one output stream. */
  writeError(text: string): void {
    if (this.tty) this.write(text);
    else this.send({ stderr: text });
  }

  /** Sends the terminal's own echo without converting it. */
  echo(text: string): void {
    this.send({ stdout: text });
  }

  /** Sends the exit result to all clients and closes their streams. */
  end(last: ContainerOutput): void {
    this.send(last);
    for (const stream of this.streams) stream.end();
    this.streams.clear();
  }

  private send(output: ContainerOutput): void {
    for (const stream of this.streams) stream.send('cri', 'output', this.about, output);
  }
}
