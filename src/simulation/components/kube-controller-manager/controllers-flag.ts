import type { Machine } from '../../engine/index.ts';
import { controllers } from './controllers.ts';

const KEY = 'kube-controller-manager/controllers';

/** Returns `--controllers` from the manifest on the machine's disk, or undefined if it isn't set. */
export const controllersFlag = (machine: Machine): readonly string[] | undefined =>
  machine.disk.get(KEY) as readonly string[] | undefined;

export function writeControllersFlag(machine: Machine, asked: readonly string[]): void {
  machine.disk.set(KEY, asked);
}

/** The first entry that names no controller. Source: kubernetes v1.32 staging/src/k8s.io/controller-manager/options/generic.go, Validate. */
export function unknownController(asked: readonly string[]): string | undefined {
  const known = new Set(['*', ...controllers.flatMap(({ name, aliases }) => [name, ...aliases])]);
  return asked.map((entry) => entry.replace(/^-/, '')).find((name) => !known.has(name));
}
