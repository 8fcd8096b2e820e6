import { sortedEntries } from '../../../apimachinery/equality.ts';
import {
  type FieldError,
  forbidden,
  invalid as invalidField,
  path,
  required,
  tooLong,
} from '../../../apimachinery/field.ts';
import { goEscaped } from '../../../apimachinery/json-escapes.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { applyJsonPatch } from '../../../apimachinery/patch/json-patch.ts';
import { applyMergePatch } from '../../../apimachinery/patch/merge-patch.ts';
import { applyStrategicMergePatch } from '../../../apimachinery/patch/strategic.ts';
import type { ApiResponse, PatchType } from '../../../apimachinery/request.ts';
import { invalid, isStatusFailure, type Status, unsupportedMediaType } from '../../../apimachinery/status.ts';
import type { Process } from '../../../engine/index.ts';
import { fieldOrderModule } from '../../../kinds/schema/lazy.ts';
import { restoreError } from '../../../kinds/schema/restore.ts';
import { kindSchema } from '../../../kinds/schema/structure.ts';
import type { Release } from '../../../versions/index.ts';
import { decode } from '../decode.ts';
import { withManagedFields } from '../field-manager/present.ts';
import { updateObject } from '../registry/update.ts';
import { respond, type Scope } from '../scope.ts';
import type { ApiServer } from '../server.ts';
import { checkWriteOptions } from './options.ts';
import { checkName, rulesOf } from './update.ts';
import { apiFeaturesModule } from '../lazy.ts';

/** PATCH. Source: kubernetes v1.32 staging/src/k8s.io/apiserver/pkg/endpoints/handlers/patch.go. */
export function* patch(server: ApiServer, scope: Scope): Process<ApiResponse<unknown>> {
  const { contentType, body } = scope.request;
  const unfit = checkPatch(scope) ?? checkWriteOptions('PatchOptions', scope.query);
  if (unfit !== undefined) return respond(unfit);
  if (contentType === APPLY) return yield* (yield* apiFeaturesModule.load()).applyConfiguration(server, scope);
  const aboutManagers = namesManagedFields(body);
  let undecodable: { readonly problem: Status; readonly patched: KubeObject; readonly base: KubeObject } | undefined;
  const renew = (current: KubeObject): KubeObject | Status => {
    const whole = aboutManagers ? withManagedFields(current, scope.release) : current;
    const base = scope.conversion?.fromStored(whole) ?? whole;
    const patched = applyPatch(base, contentType!, body);
    if (isStatusFailure(patched)) return patched;
    if (patched === base) return current;
    const object = decode(scope, patched);
    if (!isStatusFailure(object)) return checkName(scope, object) ?? object;
    undecodable = { problem: object, patched, base };
    return object;
  };
  const result = yield* updateObject(server, scope, renew, rulesOf(scope));
  if (result !== undecodable?.problem) return respond(result);
  yield* fieldOrderModule.load();
  return respond(badPatch(undecodable.problem, scope, undecodable.patched, undecodable.base));
}

/**
 * Reports an object that can't be decoded after patching as an invalid patch. Source: the same file,
 * applyPatchToObject.
 */
function badPatch(
  problem: Status,
  { request: { contentType, body }, release }: Scope,
  patched: KubeObject,
  base: KubeObject,
): Status {
  const why = / cannot be handled as a \w+: (.*)$/s.exec(problem.message ?? '')?.[1];
  if (why === undefined) return problem;
  const refusal =
    contentType === STRATEGIC
      ? invalidField(
          path('patch'),
          goMap(body),
          restoreError(kindSchema(patched.apiVersion, patched.kind, release)!, { ...patched }) ?? why,
        )
      : invalidField(path('patch'), patchedText(base, contentType!, body, release), why);
  return invalid('', '', '', [refusal]);
}

/**
 * Serializes the patched object. Maps that the patch touched get sorted keys, and the rest keeps its order. Source:
 * evanphx/json-patch, partialDoc.
 */
function patchedText(base: KubeObject, contentType: PatchType, body: unknown, release: Release): string {
  const before = fieldOrderModule.get().inGoOrder(withManagedFields(base, release));
  const write = (now: unknown, old: unknown): string => {
    if (now === old || typeof now !== 'object' || now === null) return JSON.stringify(now);
    const was = (old ?? {}) as Readonly<Record<string, unknown>>;
    if (Array.isArray(now)) return `[${now.map((item, i) => write(item, was[i])).join(',')}]`;
    return `{${sortedEntries(now)
      .map(([key, value]) => `${JSON.stringify(key)}:${write(value, was[key])}`)
      .join(',')}}`;
  };
  return goEscaped(write(applyPatch(before, contentType, body), before));
}

/** Go's %+v of decoded JSON: `map[spec:map[replicas:three]]`. */
function goMap(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(goMap).join(' ')}]`;
  if (typeof value !== 'object' || value === null) return value === null ? '<nil>' : String(value);
  const entries = sortedEntries(value);
  return `map[${entries.map(([key, part]) => `${key}:${goMap(part)}`).join(' ')}]`;
}

const APPLY: PatchType = 'application/apply-patch+yaml';
const ACCEPTED: readonly PatchType[] = [
  'application/json-patch+json',
  'application/merge-patch+json',
  'application/strategic-merge-patch+json',
  APPLY,
];
const STRATEGIC = 'application/strategic-merge-patch+json';
const MANAGER_MAX = 128;

/**
 * Rejects unsupported patch types and invalid options. Source: apimachinery meta/v1/validation, ValidatePatchOptions.
 */
export function checkPatch({ request: { contentType }, query, resource: { kind } }: Scope): Status | undefined {
  // Custom resources have no merge keys, so they don't support strategic merge patches.
  const accepted = kind.schema === undefined ? ACCEPTED : ACCEPTED.filter((type) => type !== STRATEGIC);
  if (contentType === undefined || !accepted.includes(contentType)) return unsupportedMediaType(accepted);
  const { fieldManager = '', force } = query;
  const errors: FieldError[] = [];
  if (contentType === APPLY && fieldManager === '')
    errors.push(required(path('fieldManager'), 'is required for apply patch'));
  if (contentType !== APPLY && force !== undefined)
    errors.push(forbidden(path('force'), 'may not be specified for non-apply patch'));
  if (fieldManager.length > MANAGER_MAX) errors.push(tooLong(path('fieldManager'), MANAGER_MAX));
  return errors.length === 0 ? undefined : invalid('meta.k8s.io', 'PatchOptions', '', errors);
}

/** Returns whether a patch touches managedFields, in which case the object must include them. */
function namesManagedFields(patch: unknown): boolean {
  if (Array.isArray(patch))
    return patch.some(
      (operation: { path?: unknown } | null) =>
        typeof operation?.path === 'string' && /^(\/metadata)?(\/managedFields.*)?$/.test(operation.path),
    );
  return (patch as { metadata?: { managedFields?: unknown } } | undefined)?.metadata?.managedFields !== undefined;
}

/** Returns the patched object or a failure Status. Unchanged parts are shared with `current`. */
export function applyPatch(current: KubeObject, contentType: PatchType, body: unknown): KubeObject | Status {
  if (contentType === 'application/json-patch+json') return applyJsonPatch(current, body);
  if (contentType === 'application/merge-patch+json') return applyMergePatch(current, body);
  return applyStrategicMergePatch(current, body, current.kind);
}
