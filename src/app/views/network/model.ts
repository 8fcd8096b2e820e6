import type { ObjectRecord } from '../../../protocol/index.ts';
import type { StagePart } from '../../../protocol/teaching/stage-names.ts';
import type { Tone } from '../../ui/index.ts';
import type { Outcome } from './requests.ts';

export interface Row {
  readonly text: string;
  /** Goes at the row's right end. */
  readonly note?: string | undefined;
  readonly tone?: Tone | undefined;
  /** The row that decided the request. */
  readonly isMarked?: boolean;
  readonly isStruck?: boolean;
  /** The workload version of the pod that it leads to. */
  readonly version?: string | undefined;
}

/** A list that a request is looked up in. */
export interface Table {
  /** `rules` are in a node's kernel, `names` are DNS queries, and the others are API objects. */
  readonly kind: 'rules' | 'names' | 'routes' | 'policy' | 'endpoints';
  readonly title: string;
  /** Its accessible name, if that isn't its title. */
  readonly name?: string;
  readonly note?: string | undefined;
  /** For rules, the address that the rows replace. */
  readonly heading?: string | undefined;
  readonly rows: readonly Row[];
  /** How many rows weren't recorded. */
  readonly omitted?: number;
  /** How many recorded rows are left out for lack of room. */
  readonly hidden?: number;
  readonly warning?: string | undefined;
  readonly explanation?: string;
  /** The object or process that a click selects. */
  readonly key?: string | undefined;
  readonly part?: StagePart;
  /** The pod that answers, for a DNS lookup. */
  readonly server?: ObjectRecord | undefined;
}

/** The NetworkPolicies around a pod, and what they did to the packet on its way in and out. */
interface Fence {
  ingress?: 'allowed' | 'blocked';
  egress?: 'allowed' | 'blocked';
}

/** A place on a request's path. */
export interface Station {
  readonly kind: 'users' | 'terminal' | 'balancer' | 'port' | 'rules' | 'pod' | 'internet' | 'host' | 'nobody';
  readonly label: string;
  readonly address: string;
  /** The node that it is on. */
  readonly node?: string | undefined;
  readonly pod?: ObjectRecord | undefined;
  readonly rules?: Table;
  fence?: Fence;
  /** Set if a pod in another namespace on the path would have the same name. */
  showsNamespace?: boolean;
  /** What it consulted, which is drawn under it. */
  readonly tables: Table[];
}

export interface Step {
  /** What gets its number. */
  readonly at: Station | Table;
  readonly station: Station;
  readonly text: string;
  readonly destination: string;
  readonly tone?: Tone | undefined;
}

export interface Journey {
  readonly title: string;
  readonly origin: string;
  readonly outcome: Outcome;
  readonly stations: readonly Station[];
  readonly steps: readonly Step[];
  /** The last station that the packet got to. */
  readonly end: Station;
  /** Whether the packet was lost just before `end`, which never saw it. */
  readonly isLost: boolean;
}

/** Another pod's latest attempt to connect to a fenced pod. */
export interface Peer {
  readonly pod: ObjectRecord;
  readonly to: Station;
  readonly isAllowed: boolean;
}
