import type { KubeList, KubeObject } from '../apimachinery/meta.ts';
import type {
  ApiQuery,
  ApiRequest,
  ApiResponse,
  ApiVerb,
  Credential,
  NonResourceRequest,
  NonResourceResponse,
  PatchType,
} from '../apimachinery/request.ts';
import { isStatusFailure, type Status, unknownPath } from '../apimachinery/status.ts';
import {
  type Actor,
  isNetworkFailure,
  type MessageKind,
  type NetworkFailure,
  type Process,
  type Stream,
} from '../engine/index.ts';
import { TokenBucket } from './rate-limit.ts';

/** Identifies a resource in the API. If `namespaced` is false, requests carry no namespace. */
export interface Resource<T extends KubeObject = KubeObject> {
  readonly group: string;
  readonly version: string;
  readonly resource: string;
  readonly namespaced: boolean;
  /** Used only for typing and never set. */
  readonly objectType?: T;
}

interface ClientOptions {
  /** The user that the client authenticates as, such as `system:kube-scheduler`. */
  readonly user: string;
  /** A token or impersonation, used instead of or in addition to the client certificate. */
  readonly credential?: Credential;
  readonly userAgent: string;
  /** Requests per second and burst. A negative qps disables the limit. Defaults to 5 and 10, as in client-go. */
  readonly qps?: number;
  readonly burst?: number;
  readonly timeoutUs?: number;
}

export interface RequestOptions {
  readonly query?: ApiQuery;
  /** Use `heartbeat` for requests that only report liveness. */
  readonly kind?: MessageKind;
  readonly timeoutUs?: number;
}

/** The response to a successful watch request. */
export interface WatchAnswer {
  readonly stream: Stream;
}

const CONNECTION_FAILURE = 'ConnectionFailure';

/** Builds a client-side Status for a request that got no response. */
function connectionFailure(failure: NetworkFailure): Status {
  return {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message: failure.reason,
    reason: CONNECTION_FAILURE,
    code: 0,
  } as unknown as Status;
}

/** Returns true for a Status from `connectionFailure`. The request may or may not have taken effect. */
export const isConnectionFailure = (reply: unknown): boolean =>
  (reply as { reason?: string } | undefined)?.reason === CONNECTION_FAILURE;

/** Returns true for any failed request: a failure Status from the server or a lost connection. */
export const isFailure: (reply: unknown) => reply is Status = isStatusFailure;

/**
 * A kube-apiserver client for one actor. Requests are rate limited by a token bucket and return the response body: an
 * object, a list, or a failure Status.
 */
export class Client {
  readonly actor: Actor;
  private readonly server: () => Actor;
  /** Copied out of the options for speed: every request reads them, and V8 is slow to read objects of varying shape. */
  private readonly user: string;
  private readonly credential: Credential | undefined;
  private readonly userAgent: string;
  private readonly timeoutUs: number;
  private readonly bucket: TokenBucket;
  /** Caches the previous request's subject, because consecutive requests are often for the same object. */
  private readonly last: { resource: string; namespace: string | undefined; name: string; about: string } = {
    resource: '',
    namespace: undefined,
    name: '',
    about: '',
  };

  constructor(actor: Actor, server: () => Actor, options: ClientOptions) {
    this.actor = actor;
    this.server = server;
    this.user = options.user;
    this.credential = options.credential;
    this.userAgent = options.userAgent;
    this.timeoutUs = options.timeoutUs ?? 60_000_000;
    this.bucket = new TokenBucket(actor.engine, options.qps ?? 5, options.burst ?? 10);
  }

  /** Returns a typed client for one resource. */
  resource<T extends KubeObject>(resource: Resource<T>): ResourceClient<T> {
    return new ResourceClient<T>(this, resource);
  }

  /** Sends a request and returns the full response, or a connection failure with code 0. */
  send<T>(request: Omit<ApiRequest, 'user' | 'userAgent'>, options?: RequestOptions): Process<ApiResponse<T>> {
    const { user, userAgent } = this;
    const { credential = this.credential } = request;
    return this.exchange<T>({ ...request, user, credential, userAgent }, options);
  }

  /** Sends a request for one resource and returns the response body or a failure Status. */
  *ask<R>(
    resource: Resource,
    verb: ApiVerb,
    namespace: string,
    name: string | undefined,
    subresource: string | undefined,
    contentType: PatchType | undefined,
    body: unknown,
    options: RequestOptions | undefined,
  ): Process<R | Status> {
    // All fields are listed so that every request has the same object shape. This is a hot path.
    const response = yield* this.exchange<R>(
      {
        verb,
        group: resource.group,
        version: resource.version,
        resource: resource.resource,
        subresource,
        namespace: resource.namespaced && namespace !== '' ? namespace : undefined,
        name,
        query: options?.query,
        contentType,
        body,
        accept: undefined,
        withoutManagedFields: true,
        user: this.user,
        credential: this.credential,
        userAgent: this.userAgent,
      },
      options,
    );
    return response.body;
  }

  private *exchange<T>(request: ApiRequest, options: RequestOptions | undefined): Process<ApiResponse<T>> {
    // Watches aren't rate limited. Source: client-go rest/request.go, Watch.
    const waitUs = request.verb === 'watch' ? 0 : this.bucket.reserveUs();
    if (waitUs > 0) yield waitUs;
    const timeoutUs = options?.timeoutUs ?? this.timeoutUs;
    const reply = (yield this.actor.engine.network.request(
      this.actor,
      this.server(),
      'api',
      methodOf(request),
      request,
      options?.kind ?? 'request',
      this.aboutOf(request),
      timeoutUs,
    )) as ApiResponse<T> | NetworkFailure;
    if (isNetworkFailure(reply)) return { code: 0, body: connectionFailure(reply) };
    return reply.code === 404 && request.subresource === undefined
      ? { ...reply, body: told(reply.body as Status, request) }
      : reply;
  }

  private aboutOf({
    resource,
    namespace,
    body,
    name = (body as KubeObject | undefined)?.metadata?.name ?? '',
  }: ApiRequest): string {
    const { last } = this;
    if (last.name === name && last.namespace === namespace && last.resource === resource) return last.about;
    last.resource = resource;
    last.namespace = namespace;
    last.name = name;
    return (last.about = namespace ? `${resource}/${namespace}/${name}` : `${resource}/${name}`);
  }

  /** Gets a non-resource URL: discovery, health, version or OpenAPI. Code 0 means a connection failure. */
  *fetch(
    uri: string,
    accept = 'application/json',
    credential = this.credential,
    timeoutUs?: number,
  ): Process<NonResourceResponse> {
    const { user, userAgent } = this;
    const [path, search] = uri.split('?');
    const request: NonResourceRequest = { path, ...(search ? { search } : {}), accept, user, credential, userAgent };
    const reply = yield* this.actor.engine.network.call<NonResourceResponse>(
      this.actor,
      this.server(),
      'discovery',
      `GET ${path}`,
      request,
      { timeoutUs },
    );
    return isNetworkFailure(reply)
      ? { code: 0, contentType: 'application/json', body: connectionFailure(reply) }
      : reply;
  }
}

/**
 * Adds the requested resource to a generic 404, which doesn't name it. Source: apimachinery pkg/api/errors,
 * NewGenericServerResponse.
 */
function told(status: Status, { verb, group, resource, name }: ApiRequest): Status {
  const bare =
    status.reason === 'NotFound' &&
    status.details?.kind === undefined &&
    status.message === 'the server could not find the requested resource';
  return bare ? unknownPath(verb === 'list' ? 'get' : verb, group, resource, name) : status;
}

/** Caches method names such as `create pods/binding` by verb, resource and subresource. Every message needs one. */
const methodNames = new Map<string, Map<string, Map<string, string>>>();

function methodOf({ verb, resource, subresource = '' }: ApiRequest): string {
  let byResource = methodNames.get(verb);
  if (!byResource) methodNames.set(verb, (byResource = new Map<string, Map<string, string>>()));
  let bySubresource = byResource.get(resource);
  if (!bySubresource) byResource.set(resource, (bySubresource = new Map<string, string>()));
  let name = bySubresource.get(subresource);
  if (name === undefined)
    bySubresource.set(subresource, (name = subresource ? `${verb} ${resource}/${subresource}` : `${verb} ${resource}`));
  return name;
}

/** A client for one resource. `namespace` is '' for cluster-scoped resources, or to list all namespaces. */
export class ResourceClient<T extends KubeObject> {
  readonly client: Client;
  readonly resource: Resource<T>;

  constructor(client: Client, resource: Resource<T>) {
    this.client = client;
    this.resource = resource;
  }

  get(namespace: string, name: string, options?: RequestOptions): Process<T | Status> {
    return this.ask<T>('get', namespace, name, undefined, undefined, undefined, options);
  }

  list(namespace: string, options?: RequestOptions): Process<KubeList<T> | Status> {
    return this.ask<KubeList<T>>('list', namespace, undefined, undefined, undefined, undefined, options);
  }

  watch(namespace: string, options?: RequestOptions): Process<WatchAnswer | Status> {
    return this.ask<WatchAnswer>('watch', namespace, undefined, undefined, undefined, undefined, options);
  }

  create(object: T, options?: RequestOptions): Process<T | Status> {
    return this.ask<T>('create', object.metadata.namespace ?? '', undefined, undefined, undefined, object, options);
  }

  update(object: T, options?: RequestOptions): Process<T | Status> {
    return this.ask<T>(
      'update',
      object.metadata.namespace ?? '',
      object.metadata.name!,
      undefined,
      undefined,
      object,
      options,
    );
  }

  updateStatus(object: T, options?: RequestOptions): Process<T | Status> {
    return this.ask<T>(
      'update',
      object.metadata.namespace ?? '',
      object.metadata.name!,
      'status',
      undefined,
      object,
      options,
    );
  }

  patch(
    namespace: string,
    name: string,
    contentType: PatchType,
    body: unknown,
    subresource?: string,
    options?: RequestOptions,
  ): Process<T | Status> {
    return this.ask<T>('patch', namespace, name, subresource, contentType, body, options);
  }

  delete(namespace: string, name: string, options?: RequestOptions): Process<T | Status> {
    return this.ask<T>('delete', namespace, name, undefined, undefined, undefined, options);
  }

  deleteCollection(namespace: string, options?: RequestOptions): Process<KubeList<T> | Status> {
    return this.ask<KubeList<T>>('deletecollection', namespace, undefined, undefined, undefined, undefined, options);
  }

  /** Creates at a subresource, such as `binding` or `eviction`. */
  createAt(namespace: string, name: string, subresource: string, body: unknown): Process<KubeObject | Status> {
    return this.ask<KubeObject>('create', namespace, name, subresource, undefined, body, undefined);
  }

  private ask<R>(
    verb: ApiVerb,
    namespace: string,
    name: string | undefined,
    subresource: string | undefined,
    contentType: PatchType | undefined,
    body: unknown,
    options: RequestOptions | undefined,
  ): Process<R | Status> {
    return this.client.ask<R>(this.resource, verb, namespace, name, subresource, contentType, body, options);
  }
}
