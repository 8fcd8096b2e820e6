import type { Machine } from './actor.ts';

/** Cuts a machine's power. Every process ends without notifying its peers, and the disk is preserved. */
export function powerOff(machine: Machine): void {
  machine.powered = false;
  for (const actor of machine.actors) actor.crash();
}

/** Restores a machine's power. The caller decides which processes start, and when. */
export function powerOn(machine: Machine): void {
  machine.powered = true;
}
