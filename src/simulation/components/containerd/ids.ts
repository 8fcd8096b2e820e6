import type { Draw } from '../../engine/index.ts';

const hex = (draw: Draw): string => draw(0x1_0000_0000).toString(16).padStart(8, '0');

/**
 * Generates 64-digit hex IDs like containerd's sandbox and container IDs. The first 24 digits are random for each ID,
 * and the rest are generated once.
 */
export class IdSource {
  private readonly tail: string;
  private readonly chanceFor: (about: string) => Draw;

  /** `chanceFor` returns a different random source on every call, even for the same argument. */
  constructor(chanceFor: (about: string) => Draw) {
    this.chanceFor = chanceFor;
    const draw = chanceFor('');
    this.tail = hex(draw) + hex(draw) + hex(draw) + hex(draw) + hex(draw);
  }

  /** `about` identifies the owner: the pod's UID, followed by the container's name. */
  next(about: string): string {
    const draw = this.chanceFor(about);
    return hex(draw) + hex(draw) + hex(draw) + this.tail;
  }
}
