// What the App view knows about a cluster. It is plain data, so two moments can be compared as JSON.
import type { Tone } from '../../ui/index.ts';
import type { PodState } from '../drawing/model.ts';
import type { Crowd } from './crowds.ts';
import type { Place } from './places.ts';

/** The namespaces of the add-ons that Kubeglass installs. */
export const ADD_ON = /^(ingress-nginx|nginx-gateway)$/;

export interface Named {
  readonly key: string;
  readonly name: string;
}

export interface PodFacts extends Named {
  readonly place: string;
  readonly state: PodState;
  readonly status: string;
  readonly version: string;
  /** Set for a StatefulSet's pod. */
  readonly ordinal: string | undefined;
  /** The keys of its PersistentVolumeClaims. */
  readonly claims: readonly string[];
}

/** A PersistentVolumeClaim, and where its disk is. */
export interface DiskFacts extends Named {
  readonly place: string;
  readonly size: string;
  readonly phase: string;
  /** It belongs to no column, like a network disk among nodes. `place` is then where it's used. */
  readonly isOutside: boolean;
  /** Set if the disk can only be used in one zone. */
  readonly zone: string | undefined;
  /** Whether every node that could use it has no power. */
  readonly isStranded: boolean;
}

export interface ServiceFacts extends Named {
  readonly type: string;
  readonly total: number;
  readonly ready: number;
  /** The ready endpoints whose nodes have no power. */
  readonly dead: number;
  readonly tone: Tone;
}

/** Something else that belongs to a workload, or a reason why it lacks pods. */
export interface Extra extends Named {
  readonly kind: 'ConfigMap' | 'Secret' | 'PodDisruptionBudget' | 'HorizontalPodAutoscaler';
  readonly isMissing?: boolean;
  /** For a budget, its allowed disruptions. */
  readonly spare?: number;
  /** For a budget or an autoscaler, its bounds. */
  readonly bounds?: string;
}

/** `recovered`: it has all its replicas, but also pods that were lost. Pods that are only starting aren't trouble. */
export type Health = 'down' | 'degraded' | 'recovered' | 'fine';

/** A workload, or a Service that selects none. */
export interface Row extends Named {
  readonly kind: string;
  readonly namespace: string;
  readonly desired: number;
  /** What kubectl reports as ready, or for a Job as completed. */
  readonly ready: number;
  /** Like `ready`, but without the pods whose nodes have no power. */
  readonly working: number;
  /** The desired pods that don't exist. */
  readonly missing: number;
  readonly health: Health;
  readonly cause: 'quota' | 'refused' | 'unschedulable' | undefined;
  readonly schedule: string | undefined;
  readonly pods: readonly PodFacts[];
  /** Replaces `pods` in a large cluster. By place. */
  readonly crowds: Readonly<Record<string, Crowd>>;
  readonly disks: readonly DiskFacts[];
  readonly services: readonly ServiceFacts[];
  readonly extras: readonly Extra[];
  /** Whether the view is asked to be about it, or about something of its own. */
  readonly isSubject: boolean;
}

export interface Quota extends Named {
  readonly limits: readonly { readonly resource: string; readonly text: string; readonly share: number }[];
}

/** A RoleBinding, with whom it names and what its role allows. `rules` is undefined if the role doesn't exist. */
export interface Grant extends Named {
  readonly subjects: readonly { readonly kind: string; readonly name: string }[];
  readonly role: Named & { readonly kind: string; readonly rules: string | undefined };
}

/** An Ingress or a Gateway. */
export interface Router extends Named {
  readonly kind: string;
  readonly problem: 'noController' | 'controllerDown' | undefined;
  readonly routes: readonly { readonly match: string; readonly service: string }[];
}

export interface Namespace {
  readonly name: string;
  /** What most of its objects' names start with, or ''. */
  readonly prefix: string;
  /** Callers before callees, and otherwise oldest first. */
  readonly rows: readonly Row[];
  readonly routers: readonly Router[];
  readonly quotas: readonly Quota[];
  readonly grants: readonly Grant[];
}

export interface Users {
  readonly rate: number;
  readonly failedLastMinute: number;
  /** The keys of the routers and Services that users outside the cluster can connect to. */
  readonly entrances: readonly string[];
  /** Those that get requests at a ClusterIP, which only users inside the cluster can reach. */
  readonly internalEntrances: readonly string[];
  /** The keys along each way that requests take: a Service, or a router and a Service. */
  readonly paths: readonly (readonly string[])[];
}

export interface AppFacts {
  readonly places: readonly Place[];
  readonly namespaces: readonly Namespace[];
  readonly users: Users | undefined;
  /** The time until the next pod is evicted from a node without power, in whole seconds. */
  readonly evictionSeconds: number | undefined;
}
