import type { ActorRecord, FaultCommand, FaultType, MachineRecord, ObjectRecord } from '../../../protocol/index.ts';
import type { IconName } from '../../ui/index.ts';

/** What the user pointed at. An etcd member is both a process and a machine, because its machine has no card. */
export interface FaultSubject {
  readonly machine?: MachineRecord;
  readonly process?: ActorRecord;
  readonly pod?: ObjectRecord;
}

/** The fields of a fault command, except for the name of the fault. */
export type FaultArguments = Omit<FaultCommand, 'type' | 'fault' | 'target'> & { readonly target: string };

/** A fault that is ready to run. */
export type FaultAction = FaultArguments & { readonly fault: FaultType };

/** How the page offers a fault. Its text is in the `faults` namespace. One without `inject` or `repair` is for scripts. */
export interface Fault {
  /** A fault with an icon is listed in the Break panel and the command palette. */
  readonly icon?: IconName;
  /** The ways it can break the subject right now, most likely first. Each becomes a context menu item. */
  readonly inject?: (subject: FaultSubject) => readonly FaultArguments[];
  /** The ways it can fix the subject right now. They become one context menu item, and part of the Repair tool. */
  readonly repair?: (subject: FaultSubject) => readonly FaultArguments[];
  /** Its menu item is marked as destructive. */
  readonly danger?: true;
  /** The key that runs it on a focused node. */
  readonly shortcut?: string;
  /** It is offered only in a cluster that has a cloud provider. */
  readonly needsCloud?: true;
  /** The name to show for a target. Defaults to the target itself. */
  readonly nameOf?: (target: string) => string;
}

export type Faults = Partial<Record<FaultType, Fault>>;
