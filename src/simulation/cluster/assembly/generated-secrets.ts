import type { KubeObject } from '../../apimachinery/meta.ts';
import type { Engine } from '../../engine/index.ts';
import type { AssembledCluster } from './cluster-parts.ts';

const generated = new WeakMap<Engine, Set<string>>();

/** Records that a program made up these base64 values of a Secret, so they reveal nothing about the user. */
export function markGenerated(engine: Engine, values: readonly string[]): void {
  if (!generated.has(engine)) generated.set(engine, new Set());
  for (const value of values) generated.get(engine)!.add(value);
}

/** Whether a Secret has only values that the simulation made up. */
export function isGenerated({ engine, topology }: AssembledCluster, secret: KubeObject): boolean {
  if (topology.minikube && secret['type'] === 'bootstrap.kubernetes.io/token') return true;
  const values = Object.values((secret.data ?? {}) as Readonly<Record<string, string>>);
  return values.length > 0 && values.every((value) => generated.get(engine)?.has(value));
}
