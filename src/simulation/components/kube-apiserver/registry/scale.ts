import { invalid as invalidField, path } from '../../../apimachinery/field.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { ApiResponse } from '../../../apimachinery/request.ts';
import {
  badRequest,
  internalError,
  invalid,
  isStatusFailure,
  notFound,
  type Status,
} from '../../../apimachinery/status.ts';
import { quote } from '../../../apimachinery/go-format.ts';
import type { Process } from '../../../engine/index.ts';
import { valueAt, withValueAt } from '../../../kinds/apiextensions/field-path.ts';
import { ageOf } from '../../../kinds/age.ts';
import { ageColumn, column, nameColumn } from '../../../kinds/columns.ts';
import type { Printer } from '../../../kinds/kind.ts';
import { applyPatch as patched, checkPatch } from '../handlers/patch.ts';
import { respond, type Scope } from '../scope.ts';
import type { ApiServer } from '../server.ts';
import { presentOne } from '../table.ts';
import { updateObject } from './update.ts';
import { apiFeaturesModule } from '../lazy.ts';

/** The autoscaling/v1 Scale of a workload. Source: kubernetes v1.32 pkg/registry/apps/deployment/storage/storage.go, ScaleREST. */
function scaleOf(scope: Scope, object: KubeObject): KubeObject {
  const { name, namespace, uid, resourceVersion, creationTimestamp } = object.metadata;
  const { selector: selectorOf, paths } = scope.resource.kind.scale ?? {};
  const selector = selectorOf?.(object);
  return {
    kind: 'Scale',
    apiVersion: 'autoscaling/v1',
    metadata: { name, namespace, uid, resourceVersion, creationTimestamp },
    // A zero is omitted, as Go's clients omit it.
    spec: specOf(replicasAt(object, paths?.spec ?? SPEC)),
    status: { replicas: replicasAt(object, paths?.status ?? STATUS) ?? 0, ...(selector ? { selector } : {}) },
  };
}

const specOf = (replicas: number | undefined): object => (replicas ? { replicas } : {});

const SPEC = ['spec', 'replicas'];
const STATUS = ['status', 'replicas'];

const replicasAt = (object: KubeObject, fields: readonly string[]): number | undefined =>
  valueAt(object, fields) as number | undefined;

/**
 * Returns an error if a custom resource has no replicas field. Source: kubernetes v1.32 apiextensions-apiserver
 * pkg/registry/customresource/etcd.go, ScaleREST.
 */
function withoutReplicas(scope: Scope, object: KubeObject): Status | undefined {
  const paths = scope.resource.kind.scale?.paths;
  if (paths === undefined || replicasAt(object, paths.spec) !== undefined) return undefined;
  return internalError(`the spec replicas field ${quote(paths.specText)} does not exist`);
}

function withReplicas(scope: Scope, object: KubeObject, replicas: number): KubeObject {
  return withValueAt(object, scope.resource.kind.scale?.paths?.spec ?? SPEC, replicas) as KubeObject;
}

export function* getScale(server: ApiServer, scope: Scope): Process<ApiResponse<unknown>> {
  const object = yield* server.storage.get(scope.place());
  if (isStatusFailure(object)) return respond(object);
  if (object === undefined) return respond(noScale(scope));
  return respond(
    withoutReplicas(scope, object) ?? presentOne(scope, scaleOf(scope, object), server.clock.nowUs, scalePrinter),
  );
}

/**
 * For built-in workloads, v1.32's NotFound error names the scale subresource. Source: ScaleREST.Get in the deployment
 * storage above and in its sibling packages.
 */
function noScale(scope: Scope): Status {
  const { group, resource, schema } = scope.resource.kind;
  if (schema !== undefined || scope.release.has('MissingScaleNamesWorkload')) return scope.notFound();
  return notFound(group === '' ? 'autoscaling' : group, `${resource}/scale`, scope.name);
}

/** Source: kubernetes v1.32 pkg/printers/internalversion/printers.go, printScale. */
const scalePrinter: Printer = {
  columns: [
    nameColumn,
    column('Desired', 'replicas is the desired number of instances for the scaled object.', 'integer'),
    column('Available', 'replicas is the actual number of observed instances of the scaled object.', 'integer'),
    ageColumn,
  ],
  row: ({ metadata, spec, status }: KubeObject, nowUs) => [
    metadata.name ?? '',
    (spec?.replicas ?? 0) as number,
    (status?.replicas ?? 0) as number,
    ageOf(metadata.creationTimestamp, nowUs),
  ],
};

export function* updateScale(server: ApiServer, scope: Scope): Process<ApiResponse<unknown>> {
  return yield* rescale(server, scope, () => scope.request.body as KubeObject);
}

export function* patchScale(server: ApiServer, scope: Scope): Process<ApiResponse<unknown>> {
  const { contentType, body } = scope.request;
  const unfit = checkPatch(scope);
  if (unfit !== undefined) return respond(unfit);
  if (contentType === 'application/apply-patch+yaml') return yield* applyScale(server, scope);
  return yield* rescale(server, scope, (scale) => patched(scale, contentType!, body));
}

/**
 * Applies a Scale as a configuration of its parent object that sets only the replicas. Source:
 * managedfields/scalehandler.go.
 */
function* applyScale(server: ApiServer, scope: Scope): Process<ApiResponse<unknown>> {
  const { applyPatch } = yield* apiFeaturesModule.load();
  const scale = scope.request.body as KubeObject;
  const wrong = scale?.apiVersion !== 'autoscaling/v1' || scale.kind !== 'Scale';
  if (wrong) return respond(badRequest(`invalid object type: ${scale?.apiVersion ?? '/'}, Kind=${scale?.kind ?? ''}`));
  const { resourceVersion } = scale.metadata ?? {};
  const metadata = { name: scope.name, ...(resourceVersion ? { resourceVersion } : {}) };
  const config: KubeObject = {
    apiVersion: scope.resource.apiVersion,
    kind: scope.resource.kind.kind,
    metadata,
    ...(scale.spec?.replicas === undefined
      ? {}
      : nested(scope.resource.kind.scale?.paths?.spec ?? SPEC, scale.spec.replicas)),
  };
  const renew = (current: KubeObject): KubeObject | Status => {
    const result = applyPatch(scope, server.clock, current, config);
    if (isStatusFailure(result)) return result;
    scope.ledger = result.ledger;
    return refuseNegative(scope, result.object) ?? result.object;
  };
  const stored = yield* updateObject(server, scope, renew, 'object');
  return respond(isStatusFailure(stored) ? stored : scaleOf(scope, stored));
}

const nested = (fields: readonly string[], value: unknown): object => withValueAt({}, fields, value);

function refuseNegative(scope: Scope, { spec }: KubeObject): Status | undefined {
  const replicas = (spec?.replicas ?? 0) as number;
  if (replicas >= 0) return undefined;
  return invalid('autoscaling', 'Scale', scope.name, [
    invalidField(path('spec', 'replicas'), replicas, 'must be greater than or equal to 0'),
  ]);
}

/** Decodes a Scale with Go's type checks. */
function decoded(scale: KubeObject | Status): KubeObject | Status {
  if (isStatusFailure(scale)) return scale;
  const { metadata = {}, spec = {} } = (scale ?? {}) as Partial<KubeObject>;
  const wrong = (what: string, field: string, type: string): Status =>
    badRequest(
      `Scale in version "v1" cannot be handled as a Scale: json: cannot unmarshal ${what} into Go struct field ${field} of type ${type}`,
    );
  const isObject = (value: unknown): boolean => typeof value === 'object' && value !== null && !Array.isArray(value);
  if (!isObject(metadata)) return wrong(typeof metadata, 'Scale.metadata', 'v1.ObjectMeta');
  if (!isObject(spec)) return wrong(typeof spec, 'Scale.spec', 'v1.ScaleSpec');
  const { replicas } = spec as { replicas?: unknown };
  const fits =
    replicas === undefined ||
    replicas === null ||
    (Number.isInteger(replicas) && (replicas as number) >= -2_147_483_648 && (replicas as number) <= 2_147_483_647);
  return fits
    ? { ...scale, metadata, spec }
    : wrong(typeof replicas === 'number' ? `number ${replicas}` : typeof replicas, 'ScaleSpec.spec.replicas', 'int32');
}

function* rescale(
  server: ApiServer,
  scope: Scope,
  change: (scale: KubeObject) => KubeObject | Status,
): Process<ApiResponse<unknown>> {
  const renew = (current: KubeObject): KubeObject | Status => {
    const scale = decoded(change(scaleOf(scope, current)));
    if (isStatusFailure(scale)) return scale;
    const refusal = refuseNegative(scope, scale);
    if (refusal !== undefined) return refusal;
    const { paths } = scope.resource.kind.scale ?? {};
    // A PUT without replicas means zero. A patch that omits them is an error if the object doesn't have the field yet.
    const unsaid = scope.request.verb === 'patch' && scale.spec?.replicas === undefined;
    if (paths !== undefined && unsaid && replicasAt(current, paths.spec) === undefined)
      return badRequest(`the spec replicas field ${quote(paths.specText)} cannot be empty`);
    const replicas = (scale.spec?.replicas ?? 0) as number;
    const resourceVersion = scale.metadata.resourceVersion || current.metadata.resourceVersion;
    return withReplicas(scope, { ...current, metadata: { ...current.metadata, resourceVersion } }, replicas);
  };
  const stored = yield* updateObject(server, scope, renew, 'object');
  return respond(isStatusFailure(stored) ? stored : scaleOf(scope, stored));
}
