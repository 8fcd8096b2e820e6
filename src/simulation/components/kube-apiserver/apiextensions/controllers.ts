import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { Process } from '../../../engine/index.ts';
import type { Definition } from '../../../kinds/apiextensions/version.ts';
import type { CacheEvent } from '../cacher/event.ts';
import type { CacheListener } from '../cacher/cacher.ts';
import type { ApiServer } from '../server.ts';
import type { CustomResources } from './serving.ts';
import { apiFeaturesModule } from '../lazy.ts';

export const GROUP = 'apiextensions.k8s.io';
export const RESOURCE = 'customresourcedefinitions';

/**
 * The CustomResourceDefinition controllers. They accept names, serve the resources, set Established, and delete the
 * custom objects before a definition is removed. Source: kubernetes v1.32 apiextensions-apiserver
 * pkg/controller/status, establish and finalizer.
 */
export class DefinitionControllers implements CacheListener {
  private served: CustomResources | undefined;
  /** The definitions being synced. 'again' means that another sync is due when the current one ends. */
  readonly busy = new Map<string, 'once' | 'again'>();
  readonly server: ApiServer;

  constructor(server: ApiServer) {
    this.server = server;
    const definitions = server.resources.get(GROUP, RESOURCE);
    if (definitions !== undefined) definitions.cacher.listener = this;
  }

  filled(objects: readonly KubeObject[]): void {
    for (const object of objects) this.look(object as Definition);
  }

  changed({ type, object, previous }: CacheEvent): void {
    if (type === 'DELETED') {
      this.served?.remove((previous ?? object) as Definition);
      for (const other of this.othersOf(object as Definition)) this.enqueue(other.metadata.name!);
    } else this.look(object as Definition);
  }

  private look(definition: Definition): void {
    this.served ??= new (apiFeaturesModule.get().CustomResources)(this.server);
    this.served.install(definition);
    this.enqueue(definition.metadata.name!);
  }

  private enqueue(name: string): void {
    if (this.busy.has(name)) {
      this.busy.set(name, 'again');
      return;
    }
    this.busy.set(name, 'once');
    this.server.self.spawn(this.work(name));
  }

  private *work(name: string): Process<void> {
    do {
      this.busy.set(name, 'once');
      yield* apiFeaturesModule.run(({ syncDefinition }) => syncDefinition(this, name));
    } while (this.busy.get(name) === 'again');
    this.busy.delete(name);
  }

  othersOf({ metadata: { name }, spec: { group } }: Definition): Definition[] {
    const all = (this.server.resources.get(GROUP, RESOURCE)?.cacher.shelves.list('') ?? []) as readonly Definition[];
    return all.filter((other) => other.spec.group === group && other.metadata.name !== name);
  }
}
