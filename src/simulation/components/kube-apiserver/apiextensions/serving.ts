import { memoized } from '../../../../protocol/collections.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { Task } from '../../../engine/index.ts';
import { definitionValidationModule } from '../../../kinds/apiextensions/lazy.ts';
import { addDefaults, hasDefaults } from '../../../kinds/apiextensions/structural/default.ts';
import { prune } from '../../../kinds/apiextensions/structural/prune.ts';
import { type Definition, isConditionTrue } from '../../../kinds/apiextensions/version.ts';
import type { Kind } from '../../../kinds/kind.ts';
import type { ApiResource } from '../api-resource.ts';
import type { Cacher } from '../cacher/cacher.ts';
import type { Conversion } from '../event-conversion.ts';
import type { ApiServer } from '../server.ts';

/** The serving state of one CustomResourceDefinition. */
interface Served {
  readonly definition: Definition;
  readonly resources: readonly ApiResource[];
  readonly cacher: Cacher;
  readonly task: Task;
}

/**
 * Serves custom resources. All versions of an established definition share one watch cache. Source: kubernetes v1.32
 * apiextensions-apiserver pkg/apiserver/customresource_handler.go, crdHandler. Differs: watches stay open when a
 * CustomResourceDefinition changes, while a real server closes them. There are no conversion webhooks: objects are
 * converted as with the `None` strategy.
 */
export class CustomResources {
  private readonly byName = new Map<string, Served>();
  private readonly server: ApiServer;

  constructor(server: ApiServer) {
    this.server = server;
  }

  /** Updates what is served to match the definition. */
  install(definition: Definition): void {
    const name = definition.metadata.name ?? '';
    const known = this.byName.get(name);
    if (!isConditionTrue(definition, 'Established')) return;
    const terminating = isConditionTrue(definition, 'Terminating');
    if (known !== undefined && sameToClients(known.definition, definition)) {
      for (const resource of known.resources) resource.terminating = terminating;
      this.byName.set(name, { ...known, definition });
      return;
    }
    this.serve(name, definition, known, terminating);
  }

  /** Stops serving a deleted definition. */
  remove({ metadata: { name = '' }, spec }: Definition): void {
    const known = this.byName.get(name);
    if (known === undefined) return;
    known.cacher.stop();
    known.task.cancel();
    this.byName.delete(name);
    this.server.resources.withdraw(spec.group, spec.names.plural);
  }

  private serve(name: string, definition: Definition, known: Served | undefined, terminating: boolean): void {
    const { resources, self } = this.server;
    // The write of the definition has loaded it.
    const { customKind } = definitionValidationModule.get();
    const kinds = definition.spec.versions
      .filter(({ served }) => served)
      .map((version) => customKind(definition, version));
    const storage = definition.spec.versions.find((version) => version.storage) ?? definition.spec.versions[0]!;
    const stored = resources.newResource(customKind(definition, storage), known?.cacher);
    stored.conversion = conversionFor(stored.kind, storage.name);
    const all = kinds.map((kind) =>
      kind.version === storage.name ? stored : this.version(kind, storage.name, stored.cacher),
    );
    for (const resource of all) resource.terminating = terminating;
    resources.serve(stored, all);
    const task = known?.task ?? self.spawn(stored.cacher.run(), 0);
    this.byName.set(name, { definition, resources: all, cacher: stored.cacher, task });
  }

  private version(kind: Kind, storage: string, cacher: Cacher): ApiResource {
    const resource = this.server.resources.newResource(kind, cacher);
    resource.conversion = conversionFor(kind, storage);
    return resource;
  }
}

const sameToClients = (a: Definition, b: Definition): boolean =>
  a.spec === b.spec && a.status?.acceptedNames === b.status?.acceptedNames && isConditionTrue(a, 'Established');

/**
 * Converts with the `None` strategy: sets apiVersion, prunes unknown fields and applies the version's defaults. Returns
 * undefined if stored objects need no conversion.
 */
function conversionFor(kind: Kind, storage: string): Conversion | undefined {
  const { schema = {}, group, version } = kind;
  if (version === storage && !hasDefaults(schema)) return undefined;
  const apiVersion = `${group}/${version}`;
  const fromStored = memoized((object: KubeObject): KubeObject => {
    const pruned = prune(object, schema).object as unknown as KubeObject;
    const whole = addDefaults(pruned, schema);
    return whole.apiVersion === apiVersion ? whole : { ...whole, apiVersion };
  });
  return { toStored: (object) => object, fromStored };
}
