import type { ApiRequest, NonResourceRequest } from '../../apimachinery/request.ts';
import type { Status } from '../../apimachinery/status.ts';
import type { Actor, NetworkFailure } from '../../engine/index.ts';
import type { Kind } from '../../kinds/kind.ts';
import type { AggregatedGroups } from './aggregator/pass-on.ts';
import type { AuthorizationMode } from './access.ts';
import type { InFlightLimits } from './in-flight.ts';
import type { LazyModule } from '../../loading/lazy-module.ts';

/** Returns a failed handshake, a refusal of the client's certificate, or undefined if the certificates are valid. */
export type CertificateCheck = (
  from: Actor,
  request: ApiRequest | NonResourceRequest,
) => NetworkFailure | Status | undefined;

export interface KubeApiserverOptions {
  /** Returns the etcd member to use. It's called for every request. */
  readonly etcd: () => Actor;
  /** --etcd-servers, if there are several. The server uses one until it fails. */
  readonly etcdMembers?: readonly Actor[] | undefined;
  /** The index of the etcd member to start with, which spreads several API servers across members. Defaults to 0. */
  readonly firstEtcdMember?: number;
  /** The authorizers, in order. system:masters bypasses them. By default, everything is allowed. */
  readonly authorizationModes?: readonly AuthorizationMode[];
  /** How long pods stay on a node that is not ready, and on one that is unreachable. Both default to 300. */
  readonly notReadyTolerationSeconds?: number;
  readonly unreachableTolerationSeconds?: number;
  /** Default `10.96.0.0/16`. */
  readonly serviceCidr?: string;
  /** Default 30000–32767. */
  readonly nodePorts?: { readonly first: number; readonly last: number };
  /** Where the server is reached from inside the cluster: the endpoint of the `kubernetes` Service. Default 172.18.0.2. */
  readonly advertiseAddress?: string;
  /** Whether other API servers also appear in those endpoints. */
  readonly isOneOfSeveral?: boolean;
  /**
   * While a ClusterRole with this name exists, a token sent over the simulated network works only from a pod in its
   * ServiceAccount's namespace.
   */
  readonly tokenIsolationRole?: string;
  /** Without it, the cluster's own certificates never expire. */
  readonly checkCertificates?: CertificateCheck;
  /** The modules that other components need once a Job, a StatefulSet or the like is stored. They download early. */
  readonly controllerModules?: Readonly<Record<'workloads' | 'volumes', readonly LazyModule[]>>;
  readonly inFlight?: InFlightLimits;
  /** The kinds to serve. Default: all of `kinds/registry.ts`. */
  readonly kinds?: readonly Kind[];
  /** The API groups that other servers handle. */
  readonly aggregated?: AggregatedGroups;
  /** Whether metrics-server came with the cluster, so that it has APIServices but no Service. */
  readonly hasBuiltInMetrics?: boolean;
  /** Shared by a cluster's API servers. Without it, APIServices can't be written, and never fail discovery. */
  readonly apiServices?: { areStored?: boolean; hasInitialObjects?: boolean };
  /** The kubelet of a node, for logs and exec. */
  readonly kubelet?: (nodeName: string) => Actor | undefined;
}
