import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { ApiRequest, ApiResponse } from '../../../apimachinery/request.ts';
import { asWritten } from '../../../kinds/schema/written.ts';
import { ledgerOf } from './ledger.ts';

const MEMORY = 2_048;
/**
 * Caches recent results, because several watchers get the same change. It's bounded because etcd retains old objects.
 */
const shown = new Map<KubeObject, KubeObject>();

/** Returns the object as clients see it, with managedFields and the fields that Go always serializes. */
export function withManagedFields(object: KubeObject): KubeObject {
  let whole = shown.get(object);
  if (whole !== undefined) return whole;
  if (shown.size >= MEMORY) shown.clear();
  whole = writtenOut(object);
  shown.set(object, whole);
  return whole;
}

function writtenOut(object: KubeObject): KubeObject {
  const entries = ledgerOf(object)?.entries ?? [];
  const whole = asWritten(object);
  return entries.length === 0
    ? whole
    : { ...whole, metadata: { ...whole.metadata, managedFields: entries as KubeObject['metadata']['managedFields'] } };
}

/** Adds managedFields to a response unless the client opted out. Table rows already have them (see table.ts). */
export function showManagers(request: ApiRequest, response: ApiResponse<unknown>): ApiResponse<unknown> {
  if (request.withoutManagedFields === true || response.code >= 400) return response;
  const body = response.body as {
    readonly kind?: string;
    readonly metadata?: unknown;
    readonly items?: readonly KubeObject[];
  };
  if (body.items !== undefined) return { ...response, body: { ...body, items: body.items.map(withManagedFields) } };
  if (body.metadata === undefined || body.kind === 'Table' || body.kind === 'Status') return response;
  return { ...response, body: withManagedFields(body as KubeObject) };
}
