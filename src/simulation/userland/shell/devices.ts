import { contentOfByte } from '../../apimachinery/binary.ts';
import type { Process } from '../../engine/index.ts';
import type { Shell } from './shell.ts';
import type { Input, Output } from './streams.ts';

const PIECE_BYTES = 8_192;
/** A disk takes this much in a tenth of a second. */
const BULK_BYTES = 25_000_000;
/** A shorter copy keeps its content. */
const LEAST_BULK_BYTES = 1_048_576;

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
      text += contentOfByte((state >> 8) & 255);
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

/**
 * Copies many bytes from a device to a file at the speed of a disk. Returns false, without reading, for any other copy.
 * Differs: a file that `dd`, `fallocate` or a large copy from a device created has its size, but reads as empty.
 */
export function* copyInBulk(shell: Shell, input: Input, { pad, room }: Output, bytes = Infinity): Process<boolean> {
  if (!(input instanceof Device) || !pad || !room || !shell.files.pad || bytes <= LEAST_BULK_BYTES) return false;
  for (let left = bytes; left > 0; left -= BULK_BYTES) {
    pad(Math.min(left, BULK_BYTES));
    yield* room();
    yield 100_000;
  }
  return true;
}
