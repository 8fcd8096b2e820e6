// What a server tells pages about the class activity "Keep your shop alive".

export type RoundId = 'power' | 'release' | 'load';
export type ShopApp = 'shop' | 'cart';

/** What a student can change by tapping, as their objects have it. */
export interface ShopSettings {
  /** The Deployments' `replicas`, or 0 for one that doesn't exist. */
  readonly shop: number;
  readonly cart: number;
  readonly readiness: boolean;
  readonly liveness: boolean;
  /** The CPU limit of a shop pod, in millicores. */
  readonly cpu: number;
  readonly autoscaler: boolean;
}

export interface ShopPod {
  readonly app: ShopApp | 'other';
  /** Empty until it's scheduled. */
  readonly node: string;
  readonly state: 'starting' | 'ready' | 'unready' | 'terminating';
  /** The CPU limit, in millicores. */
  readonly cpu: number;
  /** It runs the broken release. */
  readonly isNew?: true;
}

export interface RequestCounts {
  readonly answered: number;
  readonly failed: number;
}

/** How the latest requests ended. A shop is `starting` until its first request has ended. */
export type ShopHealth = 'starting' | 'up' | 'failing' | 'down';

/** The counts are since the failure began, or else since the shop's first request. */
export interface ShopState extends RequestCounts {
  readonly health: ShopHealth;
  readonly pods: readonly ShopPod[];
}

export interface ShopNode {
  readonly name: string;
  readonly isPowered: boolean;
  readonly isReady: boolean;
}

/** The worker nodes and the shops, by namespace, at one time. */
export interface ShopsMoment {
  readonly atUs: number;
  readonly nodes: readonly ShopNode[];
  readonly shops: Readonly<Record<string, ShopState>>;
}

export type ShopReason =
  | 'late'
  | 'otherApp'
  | 'missing'
  | 'selector'
  | 'brokenBefore'
  | 'noPod'
  | 'wrongProbe'
  | 'unexplained'
  | 'spread'
  | 'replaced'
  | 'notReplaced'
  | 'powerBack'
  | 'missed'
  | 'oneNode'
  | 'lostAll'
  | 'heldBack'
  | 'neverReady'
  | 'noRoom'
  | 'noRollout'
  | 'noProbe'
  | 'onlyLiveness'
  | 'probePassed'
  | 'wasReady'
  | 'oldPodsGone'
  | 'enoughCpu'
  | 'scaledUp'
  | 'noRoomToScale'
  | 'notScaled'
  | 'noHeadroom'
  | 'tooLittleCpu';

export interface ShopResult {
  /** A `lucky` shop is up without being prepared. The failure didn't reach an `untested` one. */
  readonly outcome: 'up' | 'lucky' | 'failing' | 'down' | 'untested';
  readonly reason: ShopReason;
  /** Values for the reason's text. */
  readonly facts?: Readonly<Record<string, string | number>>;
}

/** How a shop is set up. From the failure on, this is how it was when the failure began. */
export interface ShopSetup {
  readonly settings: ShopSettings;
  /** How many seconds each app's pods stay on an unreachable node, where the student has set that. */
  readonly tolerations?: Readonly<Record<ShopApp, number | undefined>>;
  /**
   * `otherApp` means that a Service selects pods with the wrong image, and `selector` that it selects none of its pods.
   * `otherPods` is a full quota in which something besides the shop has pods. A `probe` checks the wrong port.
   */
  readonly problem?: 'missing' | 'otherApp' | 'selector' | 'probe' | 'quota' | 'otherPods' | undefined;
  /** The object that is `missing`, or the Service with the wrong `selector`. */
  readonly culprit?: { readonly kind: 'Deployment' | 'Service'; readonly app: ShopApp };
}

export interface ShopEntry {
  /** The namespace. */
  readonly id: string;
  readonly name: string;
  readonly isComputer: boolean;
  /** Absent until the shop is created. */
  readonly setup?: ShopSetup | undefined;
  readonly predictsUp?: boolean | undefined;
  readonly result?: ShopResult | undefined;
  /** The result of the last try at this round. */
  readonly previous?: ShopResult | undefined;
}

/** How many of a finished try's tested shops were up without luck. */
export interface ShopsTry {
  readonly round: RoundId;
  readonly shops: number;
  readonly up: number;
}

/** The teacher gets every shop. A student gets only their own, or none if the cluster is full. */
export interface ShopsView {
  readonly round: RoundId;
  /** Counts the tries at this round, from 1. */
  readonly attempt: number;
  /** It's `interrupted` while another cluster has replaced the activity's. */
  readonly phase: 'loading' | 'prepare' | 'failure' | 'result' | 'interrupted';
  readonly isPaused: boolean;
  /** The poll for predictions. Its first choice is that the shop will be up. */
  readonly poll: string;
  readonly entries: readonly ShopEntry[];
  /** Now, or in `result` the end of the failure. */
  readonly moment: ShopsMoment;
  readonly failedAtUs?: number | undefined;
  /** For the teacher: the finished tries of all rounds. */
  readonly tries: readonly ShopsTry[];
  /** For a student: an excerpt of their objects, as they're stored. */
  readonly yaml?: string;
}
