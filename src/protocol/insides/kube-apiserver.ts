/**
 * kube-apiserver's internal state, for the inspector. All requests since startup are counted by verb and status class.
 */
export interface KubeApiserverInspection {
  readonly requestsByVerb: Readonly<Record<string, number>>;
  readonly requestsByCode: Readonly<Record<string, number>>;
  readonly readingInFlight: number;
  readonly writingInFlight: number;
  /** Requests that are queued for a concurrency slot. */
  readonly waiting: number;
  readonly watchers: number;
  /** Resources with their number of objects and watches; those without either are left out. */
  readonly resources: readonly { readonly resource: string; readonly objects: number; readonly watchers: number }[];
  /** The open watches by component: how many resources it watches, and the first few of them. */
  readonly clients: readonly {
    readonly component: string;
    readonly count: number;
    readonly first: readonly string[];
  }[];
  /** kubectl's latest refused request, latest write and latest request, without duplicates. */
  readonly recentRequests: readonly RequestReport[];
  /** Each sender's latest request that matched a webhook's rules, oldest first. Absent if there are none. */
  readonly webhookRequests?: readonly WebhookRequest[];
}

/** `mutating` and `validating` are the two phases of admission control. */
export type RequestStage = 'authentication' | 'authorization' | 'mutating' | 'validation' | 'validating';

/** A binding that applies to a user, and its role. */
export interface GrantReport {
  readonly binding: { readonly kind: string; readonly name: string };
  readonly role: { readonly kind: string; readonly name: string };
  /** The role's first rules, such as `get, list: pods`. Absent if the role doesn't exist. */
  readonly rules?: readonly string[];
}

/** How far a request got in the server. `atUs` is when it arrived. */
export interface RequestReport {
  readonly atUs: number;
  readonly verb: string;
  readonly resource: string;
  readonly subresource: string;
  readonly namespace: string;
  readonly name: string;
  readonly isDryRun: boolean;
  /** Empty until the request is authenticated. */
  readonly user: string;
  /** Whether the user is in `system:masters`, which bypasses RBAC. */
  readonly isSuperuser: boolean;
  /** The grant that allowed the request, or else the user's own grants, none of which did. */
  readonly grants: readonly GrantReport[];
  readonly passed: readonly RequestStage[];
  /** The admission plugins that changed the object. */
  readonly mutatedBy: readonly string[];
  /** The HTTP status. Absent until the server responds. */
  readonly code?: number;
  /** The reason and the message of a failure. */
  readonly reason?: string;
  readonly message?: string;
  readonly refusedAt?: RequestStage;
  /** The admission plugin that refused the request. */
  readonly plugin?: string;
  readonly webhooks?: readonly WebhookReport[];
}

/** Each outcome but `waiting` and `allowed` is a reason why the call failed. */
export type WebhookOutcome =
  'waiting' | 'allowed' | 'no-service' | 'no-port' | 'no-endpoints' | 'no-host' | 'no-route' | 'refused' | 'timeout';

/** A call to an admission webhook. */
export interface WebhookReport {
  readonly stage: 'mutating' | 'validating';
  readonly name: string;
  /** The key of its Service, or its URL. */
  readonly target: string;
  readonly failurePolicy: string;
  readonly timeoutSeconds: number;
  readonly outcome: WebhookOutcome;
}

/** The field of a webhook that exempts a request which its rules match. */
export type WebhookExemption = 'namespaceSelector' | 'objectSelector' | 'matchConditions';

/** What one webhook meant for a request that its rules match. */
export interface WebhookRequest {
  /** The key of the webhook's configuration, a slash, and the webhook's name. */
  readonly webhook: string;
  /** The configuration's resourceVersion at the time. */
  readonly version: string;
  /** `kubectl`, the key of the workload that a new object is for, or a user name. */
  readonly sender: string;
  readonly atUs: number;
  /** Such as `CREATE pods`. */
  readonly action: string;
  /** False for a dry run, a deletion and a connection. */
  readonly stores: boolean;
  readonly result: 'waiting' | 'allowed' | 'refused' | 'unchecked' | WebhookExemption;
  /** Absent if the webhook wasn't called. */
  readonly call?: WebhookOutcome;
  /** How many of the sender's requests in a row were refused. */
  readonly refusals: number;
  /** The HTTP status. Absent until the server responds. */
  readonly code?: number;
}

/**
 * One request in the server's log, which is oldest first. `atUs` is when it was answered, and `code` is the HTTP
 * status.
 */
export interface RequestRow {
  readonly number: number;
  readonly atUs: number;
  readonly latencyUs: number;
  readonly code: number;
  readonly verb: string;
  /** `pods`, `pods/status`. */
  readonly resource: string;
  /** The object's key, such as `pods/default/web`. For a list request, its namespace. */
  readonly about: string;
  readonly user: string;
  /** Span of the request's message. */
  readonly span: number;
  readonly heartbeat: boolean;
}

export interface RequestLog {
  /** The next request has this number. */
  readonly total: number;
  readonly rows: readonly RequestRow[];
}

/** The details that kube-apiserver provides on request: the logged requests from a given number on. */
export interface KubeApiserverDetails {
  readonly [from: `requests/${number}`]: RequestLog;
}
