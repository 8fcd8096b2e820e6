import type { PodSpec } from 'kubernetes-types/core/v1.d.ts';
import { selectsLabels } from '../../../read-cluster/selectors.ts';
import type { Limitation, LimitationCode, ObjectName, Rejection } from './types.ts';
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
  readonly problems: Rejection[] = [];
  /** What must not be made up, by `keyOf`. */
  readonly withheld = new Set<string>();
  /** The part of that which the files would have needed. */
  readonly notAdded: ObjectName[] = [];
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

  /** Adds and reports an object that the files don't have, unless it's withheld. Returns the one with that name. */
  ensure(object: KubeObject): KubeObject {
    const existing = this.byKey.get(inventoryKey(object));
    if (existing) return existing;
    if (this.invent(nameOf(object))) this.set(object);
    return object;
  }

  /** Reports something that the import makes up. Returns false if it's withheld. */
  invent(name: ObjectName): boolean {
    const key = keyOf(name);
    if (!this.withheld.has(key)) this.added.push(name);
    else if (!this.notAdded.some((other) => keyOf(other) === key)) this.notAdded.push(name);
    return !this.withheld.has(key);
  }

  limit(code: LimitationCode, object: KubeObject, detail?: string): void {
    const hasPods = !builtInKind(object) && object.spec?.template?.spec?.containers !== undefined;
    this.limitations.push({ code, object: nameOf(object), ...(detail && { detail }), ...(hasPods && { hasPods }) });
  }
}

const inventoryKey = (object: KubeObject): string =>
  `${builtInKind(object) ? '' : `${object.apiVersion}/`}${keyOf(nameOf(object))}`;

/** Whether a Service selects a pod, or a workload's pods. A CronJob's pods don't count as servers. */
export const selectsManifest = (service: KubeObject, workload: KubeObject): boolean =>
  service.metadata.namespace === workload.metadata.namespace &&
  selectsLabels(service, (workload.spec.template ?? workload).metadata?.labels);
