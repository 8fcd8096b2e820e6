// The parts of `Cluster` that other folders use. They take these interfaces, so none of them imports the class.
import type { FaultType } from '../../../protocol/commands/commands.ts';
import type { NodeSpec, Topology } from '../../../protocol/scenarios/topology.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import type { Actor, Engine } from '../../engine/index.ts';
import type { Release } from '../../versions/index.ts';
import type { Assembly } from './assembly.ts';
import type { Supervisor } from './supervisor.ts';

/** Reads objects directly from etcd, without a request to the API server. */
export interface ObjectReader {
  /** The release that the first API server runs. */
  readonly release: Release;
  /** Returns the object with a key such as `pods/default/web`. */
  object(key: string): KubeObject | undefined;
  /** Returns all objects of a resource, or of every resource, ordered by key. */
  objects(resource?: string): KubeObject[];
}

/** A cluster's machines and processes. */
export interface AssembledCluster {
  readonly engine: Engine;
  readonly topology: Topology;
  readonly assembly: Assembly;
}

/** Starts, stops and adds a cluster's machines and processes. */
export interface MachineControl extends AssembledCluster {
  readonly supervisor: Supervisor;
  /** Call this after changing a machine's power, a process or a link, so that the observer reads them again. */
  readonly onFault: (() => void) | undefined;
  /** Call this before a command on a node has the effect of a fault, and `onFault` after it. */
  readonly onNodeCommand: ((fault: FaultType, target: string) => void) | undefined;
  /** Adds a worker and powers it on. */
  join(node: NodeSpec): void;
  /** Returns the actor with this ID, or the only actor with this component name. */
  findActor(name: string): Actor | undefined;
}

export type ClusterControl = MachineControl & ObjectReader;
