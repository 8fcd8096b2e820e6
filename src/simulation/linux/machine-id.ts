import { hashUnits } from '../engine/random.ts';

/** Returns the contents of /etc/machine-id: 32 hex digits derived from the machine's name. */
export function machineId(name: string): string {
  let id = '';
  for (let salt = 0; id.length < 32; salt++) {
    const hash = hashUnits(name, 0x811c9dc5 ^ salt);
    id += (Math.imul(hash ^ (hash >>> 15), 0x85ebca6b) >>> 0).toString(16).padStart(8, '0');
  }
  return id;
}
