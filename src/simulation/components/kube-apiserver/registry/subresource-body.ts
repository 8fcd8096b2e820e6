import { badRequest, type Status } from '../../../apimachinery/status.ts';

type Shape = { readonly [field: string]: 'string' | Shape };

/** Returns a subresource request's body, or a Status if Go couldn't decode it into a struct with these fields. */
export function readSubresource<T>(kind: string, body: unknown, shape: Shape): T | Status {
  if (body === undefined || body === null)
    return badRequest(`couldn't get version/kind; json parse error: unexpected end of JSON input`);
  const problem = misfit(kind, body, shape, '');
  return problem === undefined ? (body as T) : badRequest(problem);
}

function misfit(kind: string, value: unknown, shape: Shape, field: string): string | undefined {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return unmarshal(kind, value, field, kind);
  for (const [name, type] of Object.entries(shape)) {
    const part = (value as Record<string, unknown>)[name];
    const at = `${field}.${name}`;
    if (part === undefined || part === null) continue;
    const problem =
      typeof type === 'object'
        ? misfit(kind, part, type, at)
        : typeof part === 'string'
          ? undefined
          : unmarshal(kind, part, at, type);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

const unmarshal = (kind: string, value: unknown, field: string, type: string): string =>
  `${kind} in version "v1" cannot be handled as a ${kind}: json: cannot unmarshal ${Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value} into Go struct field ${kind}${field} of type ${type}`;
