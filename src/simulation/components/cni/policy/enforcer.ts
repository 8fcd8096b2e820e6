import type { Pod } from 'kubernetes-types/core/v1.d.ts';
import type { NetworkPolicy } from 'kubernetes-types/networking/v1.d.ts';
import type { Labels } from '../../../apimachinery/labels.ts';
import { objectKey, splitKey, type Typed } from '../../../apimachinery/meta.ts';
import { type Direction, type Door, type End, PolicyRules } from './rules.ts';

/** The policies that select a pod, by direction. If a list is empty, all traffic in that direction is allowed. */
export interface Isolation {
  readonly labels: Labels;
  readonly ingress: PolicyRules[];
  readonly egress: PolicyRules[];
}

const DIRECTIONS = ['ingress', 'egress'] as const;
const NO_LABELS: Labels = Object.freeze({});

/**
 * Evaluates connections against NetworkPolicies. The policies that select a pod are computed on its first connection
 * and updated on each policy change, so a change costs time proportional to one node's pods, not to all policies.
 */
export class Enforcer {
  private readonly byNamespace = new Map<string, Map<string, PolicyRules>>();
  private readonly isolations = new Map<string, Isolation>();

  set(policy: Typed<NetworkPolicy>): void {
    this.remove(policy);
    const rules = new PolicyRules(policy);
    let policies = this.byNamespace.get(rules.namespace);
    if (!policies) this.byNamespace.set(rules.namespace, (policies = new Map<string, PolicyRules>()));
    policies.set(rules.name, rules);
    for (const [key, isolation] of this.isolations)
      if (splitKey(key).namespace === rules.namespace) addTo(isolation, rules);
  }

  remove(policy: Typed<NetworkPolicy>): void {
    const { namespace = '', name = '' } = policy.metadata;
    const rules = this.byNamespace.get(namespace)?.get(name);
    if (!rules) return;
    this.byNamespace.get(namespace)!.delete(name);
    for (const isolation of this.isolations.values())
      for (const direction of DIRECTIONS) {
        const index = isolation[direction].indexOf(rules);
        if (index >= 0) isolation[direction].splice(index, 1);
      }
  }

  /** Drops the cached state of a deleted local pod. */
  forget(pod: string): void {
    this.isolations.delete(pod);
  }

  /**
   * Returns all policies that select a local pod if they deny the peer. Returns undefined if any of them allows the
   * peer, or if none selects the pod.
   */
  refusal(direction: Direction, own: End, peer: End, door: Door): readonly PolicyRules[] | undefined {
    const policies = own.pod ? this.known(own.pod)[direction] : [];
    return policies.length === 0 || letsThrough(policies, direction, peer, door) ? undefined : policies;
  }

  /** Returns the policies that select a local pod and allow the peer. */
  allowing(direction: Direction, own: End, peer: End, door: Door): readonly PolicyRules[] {
    return own.pod ? this.known(own.pod)[direction].filter((policy) => policy.allows(direction, peer, door)) : [];
  }

  /** Returns the cached policies for a local pod. */
  private known(pod: Typed<Pod>): Isolation {
    const key = objectKey(pod);
    const known = this.isolations.get(key);
    if (known && known.labels === (pod.metadata.labels ?? NO_LABELS)) return known;
    const isolation = this.isolationOf(pod);
    this.isolations.set(key, isolation);
    return isolation;
  }

  /** Computes the policies that select a pod on any node. */
  isolationOf({ metadata: { namespace = '', labels = NO_LABELS } }: Typed<Pod>): Isolation {
    const isolation: Isolation = { labels, ingress: [], egress: [] };
    for (const rules of this.byNamespace.get(namespace)?.values() ?? []) addTo(isolation, rules);
    return isolation;
  }
}

/** Returns whether any of a pod's policies allows the connection. With no policies, everything is allowed. */
export function letsThrough(
  policies: readonly PolicyRules[],
  direction: Direction,
  peer: End,
  door: Door | undefined,
): boolean {
  return policies.length === 0 || policies.some((policy) => policy.allows(direction, peer, door));
}

function addTo(isolation: Isolation, rules: PolicyRules): void {
  for (const direction of DIRECTIONS) if (rules.isolates(isolation.labels, direction)) isolation[direction].push(rules);
}
