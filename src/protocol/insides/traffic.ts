/** The outcomes of one stream's requests. These count requests, not the packets that represent them. */
export interface TrafficOutcome {
  readonly answered: number;
  /** Answered with a status of 400 or more. */
  readonly failed: number;
  /** Refused because nothing listens on the port or the Service has no endpoints. */
  readonly refused: number;
  /** No answer within ten seconds. */
  readonly lost: number;
}

/** One stream of requests to one port of one Service. */
export interface TrafficStreamInspection extends TrafficOutcome {
  /** `namespace/name`. */
  readonly service: string;
  readonly port: number;
  /** The request path. */
  readonly path?: string;
  /** The Host header. Absent if users connect by address. */
  readonly host?: string;
  /** The kind of address that the requests go to. Only clients inside a cluster can reach a ClusterIP. */
  readonly via?: 'ClusterIP' | 'NodePort' | 'LoadBalancer';
  readonly requestsPerSecond: number;
  readonly sinceUs: number;
  /** The outcomes in the last full second, with the average and maximum latency. */
  readonly last: TrafficOutcome & { readonly latencyUs: number; readonly slowestUs: number };
}

/** One minute of a storm: its successful and failed requests, and the capacity that was available to serve them. */
export interface TrafficMinute {
  readonly answered: number;
  readonly failed: number;
  readonly pods: number;
  /** The pods' total CPU limit. A pod without a limit counts as its machine's full CPU. */
  readonly millicores: number;
  readonly machines: number;
}

/** The state of the simulated end users, for the inspector. */
export interface TrafficInspection {
  readonly streams: readonly TrafficStreamInspection[];
  /** The completed minutes of a storm. Absent if there is no storm. */
  readonly minutes?: readonly TrafficMinute[];
}

/** What happened to one request of an end user. */
export interface RequestRecord {
  readonly askedUs: number;
  readonly tookUs: number;
  readonly outcome: keyof TrafficOutcome;
  /** The span of its last known message, or 0 if there is none. */
  readonly span: number;
  /** The machine through which it entered the cluster, or '' if none was reachable. */
  readonly entered: string;
  /** The outcome of kube-proxy's rules on that machine. Absent if it didn't get that far. */
  readonly rule?: 'chosen' | 'none' | 'reject' | 'drop';
  /** The address that the rules chose. */
  readonly ip?: string;
  /** Set if a NetworkPolicy blocked it. */
  readonly stopped?: true;
  /** The HTTP status. */
  readonly status?: number;
  /** Its ID in `TrafficDetails`. Absent if it never left its sender. */
  readonly request?: number;
}

/** How the requests of end users to one port of one Service ended in the second up to `atUs`. Counts are of requests, not of packets. */
export interface TallyRecord {
  readonly atUs: number;
  /** `namespace/name`. */
  readonly service: string;
  readonly port: number;
  readonly answered: number;
  /** Answered with a status of 400 or more, refused, or never answered. */
  readonly failed: number;
  /** How many of the answered took over half a second, and how many of the failed timed out. Absent if 0. */
  readonly slow?: number;
  readonly timedOut?: number;
  /** How many requests were sent in this second, whether or not they ended in it. */
  readonly sent?: number;
  /** How many requests have waited over half a second at `atUs`, and haven't ended. Absent if 0. */
  readonly waiting?: number;
  /** The average response time of the answered. Absent if there were none. */
  readonly latencyUs?: number;
  /** A sample request: the first that failed, or else the first. */
  readonly example: RequestRecord;
  /** The same counts by endpoint, for at most 40 endpoints. */
  readonly targets?: readonly TargetTally[];
}

/** How the requests that were sent to one endpoint ended. */
export interface TargetTally {
  /** The address that kube-proxy's rules chose, or '' if they chose none. */
  readonly ip: string;
  readonly answered: number;
  readonly failed: number;
}
