import type { PacketRefusal, ServiceRules } from '../../protocol/insides/packets.ts';

/** A new connection, as the packet filter sees it. */
export interface Flow {
  readonly ip: string;
  readonly port: number;
  readonly protocol: 'tcp' | 'udp';
  readonly source: string;
  /** Whether `ip` is an address of this machine. */
  readonly local: boolean;
  /** Whether it is for 127.0.0.1, from the machine itself. */
  readonly loopback?: boolean;
  /** Whether it came in from another machine. */
  readonly forwarded: boolean;
  /** The number of connections that this one represents. Defaults to 1. */
  readonly connections?: number;
}

/** The packet filter's result: a new destination, reject or drop. Undefined if no rule matches. */
export type PacketVerdict =
  | {
      readonly ip: string;
      readonly port: number;
      /** If true, the source address is rewritten to this machine's. */
      readonly masquerade?: boolean;
    }
  | 'reject'
  | 'drop'
  | undefined;

/** Applies one owner's rules to a connection. `draw` returns an integer in [0, bound). */
export type Translate = (flow: Flow, draw: (bound: number) => number) => PacketVerdict;

/** A connection to or from a local pod, after its destination was resolved. */
export interface Passage {
  readonly source: string;
  readonly ip: string;
  readonly port: number;
  readonly protocol: 'tcp' | 'udp';
}

/**
 * Returns whether a connection is allowed. `isFirst` is false for a retransmission. `why` collects the reason for a
 * denial, and `allowed` the policies that allow it.
 */
export type Guard = (passage: Passage, isFirst: boolean, why?: PacketRefusal[], allowed?: PacketRefusal[]) => boolean;

/**
 * The tools that print a machine's tables: `iptables-save`, `nft list ruleset`, `ipvsadm -Ln`, `ipset list`, and `ip
 * address` (only what an owner added).
 */
export type TableTool = 'iptables-save' | 'nft' | 'ipvsadm' | 'ipset' | 'ip';

/** One owner's rules in each tool's format, generated on demand. */
export type Tables = { readonly [Tool in TableTool]?: () => string };

/**
 * A machine's packet filter. Rules outlive the process that wrote them and are lost on power off. Differs: packet rules
 * are generated when a packet or a viewer needs them, instead of being rewritten on every node at every change.
 */
export class Netfilter {
  private readonly tables = new Map<string, Tables>();
  private readonly translators = new Map<string, Translate>();
  /** The filter on the pods' interfaces, which outlives the process that set it. If undefined, everything passes. */
  guard: Guard | undefined;
  /** Returns the Service rules that a connection matches, for observers. */
  rulesFor: ((flow: Flow) => ServiceRules | undefined) | undefined;

  /** Replaces an owner's rules, both their printed form and their effect on packets. */
  restore(owner: string, tables: Tables, translate: Translate): void {
    this.tables.set(owner, tables);
    this.translators.set(owner, translate);
  }

  flush(owner: string): void {
    this.tables.delete(owner);
    this.translators.delete(owner);
  }

  /** Runs a new connection through every owner's rules. The first match decides. */
  translate(flow: Flow, draw: (bound: number) => number): PacketVerdict {
    for (const translate of this.translators.values()) {
      const verdict = translate(flow, draw);
      if (verdict !== undefined) return verdict;
    }
    return undefined;
  }

  /** Returns a tool's current output, by owner in order of first write. Returns '' if there are no rules for it. */
  print(tool: TableTool): string {
    return [...this.tables.values()].flatMap((tables) => tables[tool]?.() ?? []).join('\n');
  }
}
