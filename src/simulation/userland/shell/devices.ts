import type { Process } from '../../engine/index.ts';
import type { Shell } from './shell.ts';
import type { Input } from './streams.ts';

const PIECE_BYTES = 8_192;

/** The endless input from `/dev/zero` or `/dev/urandom`, in chunks that take CPU time. */
class Device implements Input {
  readonly isTerminal = false;
  private readonly shell: Shell;
  private readonly isZero: boolean;

  constructor(shell: Shell, isZero: boolean) {
    this.shell = shell;
    this.isZero = isZero;
  }

  *line(): Process<string> {
    yield* this.shell.rest();
    if (this.isZero) return '\0'.repeat(PIECE_BYTES);
    let text = '';
    let state = this.shell.world.random(2_147_483_645) + 1;
    for (let i = 0; i < PIECE_BYTES; i++) {
      // Uses the Park–Miller generator, so that each chunk draws only one number from the simulation.
      state = (state * 48_271) % 2_147_483_647;
      text += String.fromCharCode((state >> 8) & 255);
    }
    return text;
  }

  keep(bytes: number): Process<void> {
    return this.shell.memory.take(bytes);
  }
}

/** Returns the input for a device path, or undefined for other paths. */
export const deviceAt = (path: string, shell: Shell): Input | undefined =>
  /^\/dev\/(zero|u?random)$/.test(path) ? new Device(shell, path === '/dev/zero') : undefined;
