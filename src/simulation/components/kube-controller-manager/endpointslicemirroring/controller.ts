import type { Endpoints, Service } from 'kubernetes-types/core/v1.d.ts';
import { objectKey, splitKey, type Typed } from '../../../apimachinery/meta.ts';
import { isNotFound } from '../../../apimachinery/status.ts';
import { isFailure, resources, type SharedInformer } from '../../../client-go/index.ts';
import { endpoints } from '../../../client-go/resources.ts';
import type { Process } from '../../../engine/index.ts';
import { type ControllerContext, type SyncResult, Controller } from '../context.ts';
import type { SliceObject } from '../endpointslice/endpoint.ts';
import { MANAGED_BY, SERVICE_NAME } from '../endpointslice/slice.ts';
import { textOf } from '../failures.ts';
import { controllersModule } from '../lazy.ts';

export type EndpointsObject = Typed<Endpoints>;

export const MIRRORING_CONTROLLER = 'endpointslicemirroring-controller.k8s.io';
const WORKERS = 5;
const MIRROR_INDEX = 'mirrored';
const SKIP = 'endpointslice.kubernetes.io/skip-mirror';
const LEADER = 'control-plane.alpha.kubernetes.io/leader';

/**
 * Mirrors manually created Endpoints of Services without a selector into EndpointSlices, which proxies read. Source:
 * kubernetes v1.32 pkg/controller/endpointslicemirroring/endpointslicemirroring_controller.go and reconciler.go.
 */
export class EndpointSliceMirroringController extends Controller {
  private readonly services = this.context.informer(resources.services);
  private readonly endpoints = this.context.informer(endpoints) as unknown as SharedInformer<EndpointsObject>;
  private readonly slices = this.context.informer(resources.endpointSlices);
  private readonly queue = this.context.queue('endpoint_slice_mirroring', { baseDelayUs: 1_000_000 });
  readonly recorder = this.context.recorder('endpoint-slice-mirroring-controller');

  constructor(context: ControllerContext) {
    super(context);
    this.slices.addIndex(MIRROR_INDEX, (slice) => [mirroredKey(slice) ?? '']);
    const mirrorable = (object: EndpointsObject): void =>
      void (shouldMirror(object) && this.queue.add(objectKey(object)));
    this.endpoints.addHandler({
      onAdd: mirrorable,
      onDelete: mirrorable,
      onUpdate: (old, object) =>
        void (
          (shouldMirror(old) || shouldMirror(object)) &&
          this.hasNoSelector(object) &&
          this.queue.add(objectKey(object))
        ),
    });
    const seen = (service: Typed<Service>): void => this.queue.add(objectKey(service));
    this.services.addHandler({
      onAdd: seen,
      onDelete: seen,
      onUpdate: (old, service) =>
        void ((old.spec?.selector === undefined) !== (service.spec?.selector === undefined) && seen(service)),
    });
    const touched = (slice: SliceObject): void =>
      void (mirroredKey(slice) !== undefined && this.queue.add(mirroredKey(slice)!));
    this.slices.onChange(touched);
    context.work(this.queue, WORKERS, (key) => this.sync(key));
  }

  /** A Service with a selector gets its slices from the EndpointSlice controller, regardless of its Endpoints. */
  private hasNoSelector({ metadata }: EndpointsObject): boolean {
    const service = this.services.get(metadata.namespace!, metadata.name!);
    return (
      service?.spec?.selector === undefined || this.slices.store.byIndex(MIRROR_INDEX, objectKey(service)).size > 0
    );
  }

  private *sync(key: string): Process<SyncResult> {
    const object = this.endpoints.store.get(key);
    const service = this.services.store.get(key);
    const existing = [...this.slices.store.byIndex(MIRROR_INDEX, key).values()];
    if (!object || !shouldMirror(object) || !service || service.spec?.selector !== undefined)
      return yield* this.remove(existing);
    return yield* (yield* controllersModule.load()).mirrorEndpoints(this, object, existing);
  }

  *remove(slices: readonly SliceObject[]): Process<SyncResult> {
    for (const slice of slices) {
      const { namespace, name } = splitKey(objectKey(slice));
      const reply = yield* this.context.client.resource(resources.endpointSlices).delete(namespace, name);
      if (isFailure(reply) && !isNotFound(reply)) return textOf(reply);
    }
    return undefined;
  }
}

const shouldMirror = ({ metadata }: EndpointsObject): boolean =>
  metadata.labels?.[SKIP] !== 'true' && metadata.annotations?.[LEADER] === undefined;

function mirroredKey({ metadata }: SliceObject): string | undefined {
  const name = metadata.labels?.[SERVICE_NAME];
  return metadata.labels?.[MANAGED_BY] === MIRRORING_CONTROLLER && name ? `${metadata.namespace}/${name}` : undefined;
}
