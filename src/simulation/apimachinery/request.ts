import type { KubeObject } from './meta.ts';
import type { Status } from './status.ts';

export type ApiVerb =
  'get' | 'list' | 'watch' | 'create' | 'update' | 'patch' | 'delete' | 'deletecollection' | 'connect';

export type PatchType =
  | 'application/json-patch+json'
  | 'application/merge-patch+json'
  | 'application/strategic-merge-patch+json'
  | 'application/apply-patch+yaml';

export type PropagationPolicy = 'Orphan' | 'Background' | 'Foreground';

/** Query parameters, and the fields of DeleteOptions, of a request. */
export interface ApiQuery {
  readonly labelSelector?: string;
  readonly fieldSelector?: string;
  readonly resourceVersion?: string;
  readonly resourceVersionMatch?: 'Exact' | 'NotOlderThan';
  readonly limit?: number;
  readonly continue?: string;
  readonly timeoutSeconds?: number;
  readonly allowWatchBookmarks?: boolean;
  readonly sendInitialEvents?: boolean;
  /** `true` means `All`. Any other values are kept as the client sent them. */
  readonly dryRun?: boolean | readonly string[];
  readonly fieldManager?: string;
  readonly force?: boolean;
  readonly fieldValidation?: 'Strict' | 'Warn' | 'Ignore';
  readonly propagationPolicy?: PropagationPolicy;
  /** The deprecated predecessor of propagationPolicy. */
  readonly orphanDependents?: boolean;
  readonly gracePeriodSeconds?: number;
  readonly preconditions?: { readonly uid?: string; readonly resourceVersion?: string };
  readonly includeObject?: 'None' | 'Metadata' | 'Object';
}

/** The Impersonate-User header and related headers, which name the user that the request acts as. */
export interface Impersonation {
  readonly user: string;
  readonly uid?: string;
  readonly groups?: readonly string[];
  readonly extra?: Readonly<Record<string, readonly string[]>>;
}

/** A request's credentials, other than the common name in its client certificate. */
export interface Credential {
  /** The certificate's organizations. Defaults to those of the cluster's own certificates. */
  readonly groups?: readonly string[];
  /** When the certificate expires, if the client's kubeconfig has one. */
  readonly expiresUs?: number;
  /** A bearer token, used instead of a certificate. */
  readonly token?: string;
  readonly impersonate?: Impersonation;
}

/**
 * A request to kube-apiserver, independent of transport. It maps one to one to an HTTP method, path, query and headers.
 */
export interface ApiRequest {
  readonly verb: ApiVerb;
  readonly group: string;
  readonly version: string;
  /** Plural and lower case: 'pods'. */
  readonly resource: string;
  readonly subresource?: string;
  readonly namespace?: string;
  readonly name?: string;
  readonly query?: ApiQuery;
  /** For a patch, which of the four patch types `body` is. */
  readonly contentType?: PatchType;
  readonly body?: unknown;
  readonly accept?: 'object' | 'table' | 'partial-metadata';
  /** Set by clients that don't read managedFields, to save the server the work of producing them. */
  readonly withoutManagedFields?: boolean;
  /** The pod that sends it as `user`, without presenting its token. This only describes the request. */
  readonly pod?: { readonly name: string; readonly uid: string };
  /** The common name of the client certificate, such as 'system:kube-scheduler'; '' without one. */
  readonly user: string;
  readonly credential?: Credential;
  readonly userAgent: string;
}

/**
 * A GET of a non-resource path: discovery, health, version or OpenAPI. `path` excludes the query, and `accept` is the
 * HTTP Accept header.
 */
export interface NonResourceRequest {
  readonly path: string;
  /** The query string, without the question mark. */
  readonly search?: string;
  readonly accept: string;
  readonly user: string;
  readonly credential?: Credential;
  readonly userAgent: string;
}

/** The response to a NonResourceRequest. A string or byte `body` is sent as is, and anything else as JSON. */
export interface NonResourceResponse {
  readonly code: number;
  readonly contentType: string;
  readonly body: unknown;
}

/** The response to an ApiRequest. `body` is a Status if `code` is 400 or higher. */
export interface ApiResponse<T = KubeObject> {
  readonly code: number;
  readonly body: T | Status;
  readonly warnings?: readonly string[];
}

export type WatchEventType = 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK' | 'ERROR';

/** In an ERROR event, the object is a Status. */
export interface WatchEvent<T = KubeObject> {
  readonly type: WatchEventType;
  readonly object: T;
}

export interface TableColumnDefinition {
  readonly name: string;
  readonly type: 'string' | 'integer' | 'number' | 'boolean' | 'date';
  /** 'name' marks the column that identifies the row. */
  readonly format: string;
  readonly description: string;
  /** 0: always shown; 1 and above: only with -o wide. */
  readonly priority: number;
}

export interface TableRow {
  readonly cells: readonly (string | number | boolean | null)[];
  readonly object?: KubeObject;
}

/** meta.k8s.io/v1 Table: what `kubectl get` prints, made by the server. */
export interface Table {
  readonly kind: 'Table';
  readonly apiVersion: 'meta.k8s.io/v1';
  readonly metadata: {
    readonly resourceVersion?: string;
    readonly continue?: string;
    readonly remainingItemCount?: number;
  };
  readonly columnDefinitions: readonly TableColumnDefinition[];
  readonly rows: readonly TableRow[];
}
