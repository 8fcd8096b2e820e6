import type { KubeObject } from '../../apimachinery/meta.ts';
import {
  byNamespace,
  NAMESPACE_INDEX,
  resources,
  type SharedInformer,
  type SharedInformerFactory,
} from '../../client-go/index.ts';
import type { Lister, Listers } from './framework/listers.ts';

/** The scheduler's informers. They exclude terminated pods. */
export type Informers = ReturnType<typeof informersOf>;

export function informersOf(factory: SharedInformerFactory) {
  return {
    pods: factory.informer(resources.pods, {
      query: { fieldSelector: 'status.phase!=Succeeded,status.phase!=Failed' },
    }),
    nodes: factory.informer(resources.nodes),
    namespaces: factory.informer(resources.namespaces),
    services: factory.informer(resources.services),
    replicationControllers: factory.informer(resources.replicationControllers),
    replicaSets: factory.informer(resources.replicaSets),
    statefulSets: factory.informer(resources.statefulSets),
    persistentVolumes: factory.informer(resources.persistentVolumes),
    persistentVolumeClaims: factory.informer(resources.persistentVolumeClaims),
    storageClasses: factory.informer(resources.storageClasses),
    csiNodes: factory.informer(resources.csiNodes),
    volumeAttachments: factory.informer(resources.volumeAttachments),
    podDisruptionBudgets: factory.informer(resources.podDisruptionBudgets),
  };
}

export function listersOf(informers: Informers): Listers {
  return {
    namespaces: new InformerLister(informers.namespaces),
    services: new InformerLister(informers.services),
    replicationControllers: new InformerLister(informers.replicationControllers),
    replicaSets: new InformerLister(informers.replicaSets),
    statefulSets: new InformerLister(informers.statefulSets),
    persistentVolumes: new InformerLister(informers.persistentVolumes),
    persistentVolumeClaims: new InformerLister(informers.persistentVolumeClaims),
    storageClasses: new InformerLister(informers.storageClasses),
    csiNodes: new InformerLister(informers.csiNodes),
    volumeAttachments: new InformerLister(informers.volumeAttachments),
    podDisruptionBudgets: new InformerLister(informers.podDisruptionBudgets),
  };
}

class InformerLister<T extends KubeObject> implements Lister<T> {
  private readonly informer: SharedInformer<T>;

  constructor(informer: SharedInformer<T>) {
    this.informer = informer;
    informer.addIndex(NAMESPACE_INDEX, byNamespace);
  }

  get(namespace: string, name: string): T | undefined {
    return this.informer.get(namespace, name);
  }

  inNamespace(namespace: string): Iterable<T> {
    return this.informer.store.byIndex(NAMESPACE_INDEX, namespace).values();
  }

  all(): Iterable<T> {
    return this.informer.store.values();
  }

  get size(): number {
    return this.informer.store.size;
  }
}
