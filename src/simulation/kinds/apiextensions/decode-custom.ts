import { badRequest, type Status } from '../../apimachinery/status.ts';
import { compareStrings } from '../../apimachinery/equality.ts';
import type { KubeObject, ObjectMeta } from '../../apimachinery/meta.ts';
import { strictDecode } from '../schema/decode.ts';
import { cannotBeHandled, type DecodedBody, type FieldValidation } from '../schema/decode-body.ts';
import { structSchema } from '../schema/structure.ts';
import { isMap, type JsonSchema } from './structural/schema.ts';
import { prune } from './structural/prune.ts';

/**
 * Decodes a custom resource. The metadata is decoded as for any kind, and the rest is pruned by the CRD's schema.
 * Source: kubernetes v1.32 apiextensions-apiserver pkg/apiserver/customresource_handler.go, schemaCoercingDecoder.
 */
export function decodeCustom(
  kind: { readonly kind: string; readonly version: string },
  schema: JsonSchema,
  object: KubeObject,
  validation: FieldValidation,
): DecodedBody<KubeObject> | Status {
  const given: unknown = object.metadata ?? {};
  if (!isMap(given))
    return badRequest(
      `${kind.kind} in version "${kind.version}" cannot be handled as a ${kind.kind}: json: cannot unmarshal ${Array.isArray(given) ? 'array' : typeof given} into Go struct field ObjectMeta.metadata of type v1.ObjectMeta`,
    );
  const metadata = strictDecode(structSchema('ObjectMeta'), given);
  if (metadata.error !== undefined) return cannotBeHandled(kind, metadata.error);
  const pruned = prune(object as Readonly<Record<string, unknown>>, schema);
  const problems = [...pruned.unknown, ...metadata.problems.map(placeOf)]
    .sort(compareStrings)
    .map((at) => `unknown field "${at}"`);
  const decoded = { ...pruned.object, metadata: metadata.object as ObjectMeta } as KubeObject;
  const same = pruned.object === (object as unknown) && metadata.object === given;
  if (problems.length === 0 || validation === 'Ignore') return { object: same ? object : decoded, warnings: [] };
  if (validation === 'Warn') return { object: decoded, warnings: problems };
  return cannotBeHandled(kind, `strict decoding error: ${problems.join(', ')}`);
}

/** Converts the metadata error 'unknown field "x"' to the path 'metadata.x'. */
const placeOf = (problem: string): string => `metadata.${/"(.*)"$/.exec(problem)?.[1] ?? ''}`;
