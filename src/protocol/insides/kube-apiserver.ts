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
