import type { PodSpec } from 'kubernetes-types/core/v1.d.ts';
import type { ImportProblem, Limitation, LimitationCode, ObjectName } from './types.ts';
import type { KubeObject } from '../../../simulation/apimachinery/meta.ts';
import { builtInKind, isKind, keyOf, nameOf, POD_OWNERS } from '../../../simulation/cluster/commands/import-objects.ts';

/** The spec of a pod, or of a workload's pod template. */
export function podSpecOf(object: KubeObject): PodSpec | undefined {
  if (isKind(object, 'Pod')) return object.spec;
  if (isKind(object, 'CronJob')) return object.spec?.jobTemplate?.spec?.template?.spec;
  return isKind(object, 'Deployment', 'Job', ...POD_OWNERS) ? object.spec?.template?.spec : undefined;
}

export const containersOf = (spec: PodSpec): PodSpec['containers'] => [
  ...(spec.initContainers ?? []),
  ...(spec.containers ?? []),
];

/** The objects that an import will create, and what it has to tell the user. The import's steps change both in place. */
export class Inventory {
  readonly added: ObjectName[] = [];
  readonly limitations: Limitation[] = [];
  readonly problems: ImportProblem[] = [];
  private readonly byKey = new Map<string, KubeObject>();

  get objects(): KubeObject[] {
    return [...this.byKey.values()];
  }

  ofKind(...kinds: readonly string[]): KubeObject[] {
    return this.objects.filter((object) => isKind(object, ...kinds));
  }

  /** Finds an object of a built-in kind. */
  get(kind: string, namespace: string | undefined, name: string): KubeObject | undefined {
    return this.byKey.get(keyOf({ kind, namespace, name }));
  }

  /** Replaces an earlier object with the same name, as applying the files in order would. */
  set(object: KubeObject): void {
    this.byKey.set(inventoryKey(object), object);
  }

  delete(object: KubeObject): void {
    this.byKey.delete(inventoryKey(object));
  }

  /** Adds an object that the files don't have, and reports it. Returns the one with that name if there is one. */
  ensure(object: KubeObject): KubeObject {
    const existing = this.byKey.get(inventoryKey(object));
    if (existing) return existing;
    this.set(object);
    this.added.push(nameOf(object));
    return object;
  }

  limit(code: LimitationCode, object: KubeObject, detail?: string): void {
    this.limitations.push({ code, object: nameOf(object), ...(detail === undefined ? {} : { detail }) });
  }
}

const inventoryKey = (object: KubeObject): string =>
  `${builtInKind(object) ? '' : `${object.apiVersion}/`}${keyOf(nameOf(object))}`;
