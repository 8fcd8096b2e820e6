import type { Namespace } from 'kubernetes-types/core/v1.d.ts';
import type { Typed } from '../../../apimachinery/meta.ts';
import { resources } from '../../../client-go/index.ts';
import { type ControllerContext, Controller } from '../context.ts';
import { controllersModule } from '../lazy.ts';

export type NamespaceObject = Typed<Namespace>;

const WORKERS = 10;
/** Lets other API servers learn of the deletion before content is counted. */
const GRACE_US = 5_000_000;

/**
 * Empties terminating namespaces and then removes their finalizer. Source: kubernetes v1.32
 * pkg/controller/namespace/namespace_controller.go and deletion/namespaced_resources_deleter.go.
 */
export class NamespaceController extends Controller {
  readonly namespaces = this.context.informer(resources.namespaces);
  readonly door = this.context.client.resource(resources.namespaces);
  readonly queue = this.context.queue('namespace', { maxDelayUs: 60_000_000 });

  constructor(context: ControllerContext) {
    super(context);
    const seen = (namespace: NamespaceObject): void => {
      if (namespace.metadata.deletionTimestamp) this.queue.addAfter(namespace.metadata.name!, GRACE_US);
    };
    this.namespaces.addHandler({ onWrite: seen });
    context.work(this.queue, WORKERS, (key) => controllersModule.run(({ syncNamespace }) => syncNamespace(this, key)));
  }
}
