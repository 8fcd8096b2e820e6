import type { KubeObject } from '../../../apimachinery/meta.ts';
import { isStatusFailure } from '../../../apimachinery/status.ts';
import type { Process } from '../../../engine/index.ts';
import type { Definition } from '../../../kinds/apiextensions/version.ts';
import type { CacheEvent } from '../cacher/event.ts';
import type { CacheListener } from '../cacher/cacher.ts';
import { loopbackContext, SELF } from '../loopback.ts';
import type { ApiServer } from '../server.ts';
import { withCondition } from './conditions.ts';
import { finalize } from './finalizer.ts';
import { awaitsEstablishing, calculateNames } from './naming.ts';
import { CustomResources } from './serving.ts';

const GROUP = 'apiextensions.k8s.io';
const RESOURCE = 'customresourcedefinitions';

/**
 * The CustomResourceDefinition controllers. They accept names, serve the resources, set Established, and delete the
 * custom objects before a definition is removed. Source: kubernetes v1.32 apiextensions-apiserver
 * pkg/controller/status, establish and finalizer.
 */
export class DefinitionControllers implements CacheListener {
  private readonly served: CustomResources;
  /** The definitions being synced. 'again' means that another sync is due when the current one ends. */
  private readonly busy = new Map<string, 'once' | 'again'>();
  private readonly server: ApiServer;

  constructor(server: ApiServer) {
    this.server = server;
    this.served = new CustomResources(server);
    const definitions = server.resources.get(GROUP, RESOURCE);
    if (definitions !== undefined) definitions.cacher.listener = this;
  }

  filled(objects: readonly KubeObject[]): void {
    for (const object of objects) this.look(object as Definition);
  }

  changed({ type, object, previous }: CacheEvent): void {
    if (type === 'DELETED') {
      this.served.remove((previous ?? object) as Definition);
      for (const other of this.othersOf(object as Definition)) this.enqueue(other.metadata.name!);
    } else this.look(object as Definition);
  }

  private look(definition: Definition): void {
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
      yield* this.sync(name);
    } while (this.busy.get(name) === 'again');
    this.busy.delete(name);
  }

  private *sync(name: string): Process<void> {
    const definition = this.server.resources.get(GROUP, RESOURCE)?.cached('', name) as Definition | undefined;
    if (definition === undefined) return;
    if (definition.metadata.deletionTimestamp !== undefined)
      return yield* finalize(this.server, definition, (next) => this.updateStatus(next));
    const now = this.server.clock.now();
    const { acceptedNames, conditions } = calculateNames(definition, this.othersOf(definition));
    const named = conditions.reduce(
      (made, condition) => withCondition(made, condition, now),
      withNames(definition, acceptedNames),
    );
    if (named !== definition) return yield* this.updateStatus(named);
    if (!awaitsEstablishing(definition)) return;
    yield* this.updateStatus(
      withCondition(
        definition,
        {
          type: 'Established',
          status: 'True',
          reason: 'InitialNamesAccepted',
          message: 'the initial names have been accepted',
        },
        now,
      ),
    );
  }

  private othersOf({ metadata: { name }, spec: { group } }: Definition): Definition[] {
    const all = (this.server.resources.get(GROUP, RESOURCE)?.cacher.shelves.list('') ?? []) as readonly Definition[];
    return all.filter((other) => other.spec.group === group && other.metadata.name !== name);
  }

  /** A conflict is ignored because the competing write triggers another sync. */
  private *updateStatus(definition: Definition): Process<void> {
    const { name } = definition.metadata;
    const request = {
      verb: 'update',
      group: GROUP,
      version: 'v1',
      resource: RESOURCE,
      subresource: 'status',
      name,
      body: definition,
      ...SELF,
    } as const;
    const { code, body } = yield* this.server.handle(request, loopbackContext(this.server));
    if (isStatusFailure(body) && code >= 500) this.busy.set(name!, 'again');
  }
}

function withNames(
  definition: Definition,
  acceptedNames: NonNullable<Definition['status']>['acceptedNames'],
): Definition {
  const old = definition.status?.acceptedNames;
  const same =
    old !== undefined && acceptedNames !== undefined && JSON.stringify(old) === JSON.stringify(acceptedNames);
  return same ? definition : { ...definition, status: { ...definition.status, acceptedNames } };
}
