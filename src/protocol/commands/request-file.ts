import * as z from 'zod/mini';
import type { ApiRequest, NonResourceRequest } from '../../simulation/apimachinery/request.ts';
import { meets, text } from '../validation/schema.ts';

const verbs = ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete', 'deletecollection', 'connect'] as const;
/** HTTP servers don't accept longer headers or paths. */
const short = text(20_000);
/** No Kubernetes object is nested this deeply. The limit keeps recursive traversals from overflowing the stack. */
const MAX_DEPTH = 500;

const ofResource = z.looseObject({
  user: short,
  userAgent: short,
  verb: z.enum(verbs),
  group: short,
  version: short,
  resource: short,
  subresource: z.optional(short),
  namespace: z.optional(short),
  name: z.optional(short),
  contentType: z.optional(short),
  accept: z.optional(z.enum(['object', 'table', 'partial-metadata'])),
  query: z.optional(z.looseObject({})),
});
const ofPath = z.looseObject({ user: short, userAgent: short, path: short, accept: short });

/**
 * A logged request to kube-apiserver. The body, the query and fields from later versions can be any JSON, because the
 * simulated server validates them.
 */
export const apiRequest = z.pipe(
  z.unknown().check(meets((value) => isJson(value, MAX_DEPTH), 'unreadable')),
  z.union([ofPath, ofResource]) as unknown as z.ZodMiniType<ApiRequest | NonResourceRequest>,
);

function isJson(value: unknown, depth: number): boolean {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return true;
  if (typeof value === 'number') return Number.isFinite(value);
  if (typeof value !== 'object' || depth === 0) return false;
  if (Array.isArray(value)) return value.every((item) => isJson(item, depth - 1));
  return Object.values(value).every((item) => item === undefined || isJson(item, depth - 1));
}
