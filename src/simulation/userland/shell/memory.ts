import type { Process } from '../../engine/index.ts';

/** Smaller changes aren't reported. */
const STEP_BYTES = 65_536;

/** Accounts for the memory of a shell and its subshells: variables and temporary text. */
export class Memory {
  private heldBytes = 0;
  private toldBytes = 0;
  private readonly hold: (bytes: number) => Process<void>;

  /** `hold` is called with the total in bytes, and doesn't return if that exceeds the memory limit. */
  constructor(hold: (bytes: number) => Process<void>) {
    this.hold = hold;
  }

  /** Call before allocating `bytes`. */
  *take(bytes: number): Process<void> {
    this.heldBytes += bytes;
    if (Math.abs(this.heldBytes - this.toldBytes) < STEP_BYTES) return;
    this.toldBytes = this.heldBytes;
    yield* this.hold(this.heldBytes);
  }

  /** Releases `bytes`. The new total is reported with the next change. */
  give(bytes: number): void {
    this.heldBytes -= bytes;
  }

  /** Call before creating a temporary string of this length. */
  *need(bytes: number): Process<void> {
    if (Math.abs(this.heldBytes + bytes - this.toldBytes) < STEP_BYTES || bytes < STEP_BYTES) return;
    this.toldBytes = this.heldBytes + bytes;
    yield* this.hold(this.toldBytes);
  }
}
