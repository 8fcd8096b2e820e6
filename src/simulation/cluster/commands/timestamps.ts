import type { ApiRequest } from '../../apimachinery/request.ts';
import { kindByResource } from '../../kinds/registry.ts';
import { mapInstants, objectType, typeAtPointer } from '../../kinds/schema/instants.ts';
import type { FieldType } from '../../kinds/schema/structure.ts';

interface Typed {
  readonly apiVersion?: unknown;
  readonly kind?: unknown;
}

type Change = (instant: string) => string;

/**
 * Applies `change` to every timestamp field of an API object. Strings that only look like timestamps aren't changed.
 */
export function mapTimestamps<T>(object: T, change: Change): T {
  return mapInstants(typeOf(object), object, change);
}

function typeOf(object: unknown): FieldType | undefined {
  const { apiVersion, kind } = (object ?? {}) as Typed;
  return typeof apiVersion === 'string' && typeof kind === 'string' ? objectType(apiVersion, kind) : undefined;
}

/** Applies `change` to the timestamps in a request's body: an object, a partial object, a JSON patch or log options. */
export function mapRequestTimestamps(request: ApiRequest, change: Change): ApiRequest {
  const { body, subresource, contentType } = request;
  if (typeof body !== 'object' || body === null) return request;
  if (subresource === 'log') return { ...request, body: changedField(body, 'sinceTime', change) };
  const type = typeOf(body) ?? typeOfResource(request);
  const changed =
    contentType === 'application/json-patch+json' && Array.isArray(body)
      ? body.map((operation) => inOperation(type, operation, change))
      : mapInstants(type, body, change);
  return changed === body ? request : { ...request, body: changed };
}

function typeOfResource({ group, version, resource }: ApiRequest): FieldType | undefined {
  const kind = kindByResource(group, resource);
  return kind && objectType(group === '' ? version : `${group}/${version}`, kind.kind);
}

function inOperation(type: FieldType | undefined, operation: unknown, change: Change): unknown {
  const { path, value } = (operation ?? {}) as { readonly path?: unknown; readonly value?: unknown };
  // Don't add `value: undefined` to an operation. The log can't store it, so a replay would differ.
  const at = typeof path === 'string' && value !== undefined ? typeAtPointer(type, path) : undefined;
  return at === undefined ? operation : { ...(operation as object), value: mapInstants(at, value, change) };
}

function changedField(body: object, name: string, change: Change): object {
  const value = (body as Readonly<Record<string, unknown>>)[name];
  return typeof value === 'string' ? { ...body, [name]: change(value) } : body;
}
