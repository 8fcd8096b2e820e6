import type { Service } from 'kubernetes-types/core/v1.d.ts';
import { deepEqual } from '../../../apimachinery/equality.ts';
import { objectKey, splitKey, type Typed } from '../../../apimachinery/meta.ts';
import { isNotFound } from '../../../apimachinery/status.ts';
import { isFailure, resources, type SharedInformer } from '../../../client-go/index.ts';
import { endpoints } from '../../../client-go/resources.ts';
import type { Process } from '../../../engine/index.ts';
import { type ControllerContext, type SyncResult, Controller } from '../context.ts';
import type { SliceObject } from '../endpointslice/endpoint.ts';
import { MANAGED_BY, SERVICE_NAME } from '../endpointslice/slice.ts';
import { isNamespaceTerminating, textOf } from '../failures.ts';
import {
  type EndpointsObject,
  keyOf,
  MAX_PER_SUBSET,
  type Mirror,
  mirroredSlice,
  mirrorOf,
  MIRRORING_CONTROLLER,
  says,
} from './mirror.ts';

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
  private readonly recorder = this.context.recorder('endpoint-slice-mirroring-controller');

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
    const mirror = mirrorOf(object);
    this.complain(object, mirror);
    return yield* this.reconcile(object, mirror, existing);
  }

  private complain(object: EndpointsObject, { invalid, skipped }: Mirror): void {
    if (invalid > 0)
      this.recorder.event(
        object,
        'Warning',
        'InvalidIPAddress',
        `Skipped ${invalid} invalid IP addresses when mirroring to EndpointSlices`,
      );
    if (skipped > invalid)
      this.recorder.event(
        object,
        'Warning',
        'TooManyAddressesToMirror',
        `A max of ${MAX_PER_SUBSET} addresses can be mirrored to EndpointSlices per Endpoints subset. ${skipped} addresses were skipped`,
      );
  }

  /** Maintains one slice for each set of ports, reusing slices that are no longer needed. */
  private *reconcile(
    object: EndpointsObject,
    { wanted }: Mirror,
    existing: readonly SliceObject[],
  ): Process<SyncResult> {
    const spare = [...existing];
    const missing: SliceObject[] = [];
    const changed: SliceObject[] = [];
    for (const [key, one] of wanted) {
      const found = spare.findIndex((slice) => keyOf(slice.ports, slice.addressType) === key);
      const [slice] = found < 0 ? [] : spare.splice(found, 1);
      if (slice === undefined) missing.push(mirroredSlice(object, one, undefined));
      else if (!says(slice, one) || !sameLabels(slice, mirroredSlice(object, one, slice.metadata.name)))
        changed.push(mirroredSlice(object, one, slice.metadata.name));
    }
    while (
      missing.length > 0 &&
      spare.length > 0 &&
      spare.some(({ addressType }) => addressType === missing[0].addressType)
    ) {
      const [old] = spare.splice(
        spare.findIndex(({ addressType }) => addressType === missing[0].addressType),
        1,
      );
      const { generateName: _, ...metadata } = missing[0].metadata;
      changed.push({ ...missing.shift()!, metadata: { ...metadata, name: old.metadata.name } } as SliceObject);
    }
    return (yield* this.write(object, missing, changed)) ?? (yield* this.remove(spare));
  }

  private *write(
    { metadata }: EndpointsObject,
    missing: readonly SliceObject[],
    changed: readonly SliceObject[],
  ): Process<SyncResult> {
    const door = this.context.client.resource(resources.endpointSlices);
    const about = `EndpointSlice for Endpoints ${metadata.namespace}/${metadata.name}`;
    for (const slice of metadata.deletionTimestamp ? [] : missing) {
      const reply = yield* door.create(slice);
      if (isFailure(reply) && isNamespaceTerminating(reply)) return undefined;
      if (isFailure(reply)) return `failed to create ${about}: ${textOf(reply)}`;
    }
    for (const slice of changed) {
      const reply = yield* door.update(slice);
      if (isFailure(reply)) return `failed to update ${slice.metadata.name} ${about}: ${textOf(reply)}`;
    }
    if (missing.length + changed.length > 0)
      this.context.why('endpointslice.mirrored', `endpoints/${metadata.namespace}/${metadata.name}`, {
        service: metadata.name!,
      });
    return undefined;
  }

  private *remove(slices: readonly SliceObject[]): Process<SyncResult> {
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

const sameLabels = (slice: SliceObject, next: SliceObject): boolean =>
  deepEqual(slice.metadata.labels, next.metadata.labels) &&
  deepEqual(slice.metadata.annotations ?? {}, next.metadata.annotations ?? {});

function mirroredKey({ metadata }: SliceObject): string | undefined {
  const name = metadata.labels?.[SERVICE_NAME];
  return metadata.labels?.[MANAGED_BY] === MIRRORING_CONTROLLER && name ? `${metadata.namespace}/${name}` : undefined;
}
