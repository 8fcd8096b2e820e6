import type { ApiVerb } from './request.ts';

/**
 * The parts of an API resource path. Source: kubernetes v1.32
 * staging/src/k8s.io/apiserver/pkg/endpoints/request/requestinfo.go.
 */
export interface ResourcePath {
  readonly group: string;
  readonly version: string;
  readonly resource: string;
  readonly namespace?: string;
  readonly name?: string;
  readonly subresource?: string;
  /** For the `proxy` subresource, the rest of the path, not decoded. */
  readonly behind?: string;
  /** Set for the deprecated watch paths: /api/v1/watch/… */
  readonly watched?: true;
}

/** After /namespaces/NAME, these are subresources of the Namespace itself. */
const ofNamespace = new Set(['status', 'finalize']);

/** Returns undefined for non-resource paths such as discovery and health. Throws URIError for a malformed escape. */
export function parsePath(path: string): ResourcePath | undefined {
  const parts = path
    .split('/')
    .filter((part) => part !== '')
    .map(decodeURIComponent);
  const core = parts[0] === 'api';
  if (!core && parts[0] !== 'apis') return undefined;
  const [group, version, ...all] = core ? ['', ...parts.slice(1)] : parts.slice(1);
  const watched = all[0] === 'watch';
  const rest = watched ? all.slice(1) : all;
  if (version === undefined || rest.length === 0) return undefined;
  const place = { group, version, ...placeOf(rest), ...(watched ? { watched } : {}) };
  const [subresource, ...behind] = place.subresource?.split('/') ?? [];
  return subresource === 'proxy' ? { ...place, subresource, behind: after(path, parts.length - behind.length) } : place;
}

/** Removes the first `parts` segments from a path. */
const after = (path: string, parts: number): string => path.replace(new RegExp(`^(/+[^/]+){${parts}}`), '');

function placeOf(parts: readonly string[]): Pick<ResourcePath, 'namespace' | 'resource' | 'name' | 'subresource'> {
  const within = parts[0] === 'namespaces' && parts.length >= 3 && !ofNamespace.has(parts[2]);
  const [resource, name, ...subresource] = within ? parts.slice(2) : parts;
  return {
    ...(within ? { namespace: parts[1] } : {}),
    resource,
    ...(name === undefined ? {} : { name }),
    ...(subresource.length === 0 ? {} : { subresource: subresource.join('/') }),
  };
}

const connecting = new Set(['exec', 'attach', 'portforward']);

/** Returns the API verb for an HTTP method and path, or undefined if the method isn't allowed there. */
export function verbOf(method: string, { name, subresource = '' }: ResourcePath, watch: boolean): ApiVerb | undefined {
  if (connecting.has(subresource)) return 'connect';
  // PUT and PATCH need an object's name. POST goes to the collection or to a subresource.
  if (name === undefined && (method === 'PUT' || method === 'PATCH')) return undefined;
  if (name !== undefined && subresource === '' && method === 'POST') return undefined;
  switch (method) {
    case 'GET':
      // A request that names an object is a get, even if it asks to watch. Source: RequestInfoFactory.NewRequestInfo.
      return name !== undefined ? 'get' : watch ? 'watch' : 'list';
    case 'POST':
      return 'create';
    case 'PUT':
      return 'update';
    case 'PATCH':
      return 'patch';
    case 'DELETE':
      return name === undefined ? 'deletecollection' : 'delete';
    default:
      return undefined;
  }
}
