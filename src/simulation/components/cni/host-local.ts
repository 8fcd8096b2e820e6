import { getOrInsert } from '../../../protocol/collections.ts';
import { formatIPv4, ipv4Number } from '../../apimachinery/cidr.ts';
import type { Machine } from '../../engine/index.ts';

/** An IPv4 subnet in numeric form. */
interface Subnet {
  readonly base: number;
  readonly size: number;
}

function parseSubnet(cidr: string): Subnet | undefined {
  const match = /^(\d+\.\d+\.\d+\.\d+)\/(\d+)$/.exec(cidr);
  if (!match) return undefined;
  const size = 1 << (32 - Number(match[2]));
  const address = ipv4Number(match[1]);
  return { base: address - (address % size), size };
}

/** Formats a range's first and last host address as the plugin prints them. */
export function rangeText(cidr: string): string {
  const subnet = parseSubnet(cidr);
  return subnet ? `${formatIPv4(subnet.base + 1)}-${formatIPv4(subnet.base + subnet.size - 2)}` : cidr;
}

/**
 * Allocates IP addresses from a range. Reservations are stored as files on disk. Source: containernetworking/plugins
 * plugins/ipam/host-local/backend/allocator, Get. Differs: the search for a free IP address starts at an offset derived
 * from the sandbox ID, not after the last address assigned.
 */
export class HostLocal {
  private readonly reserved = new Map<number, string>();
  private readonly bySandbox = new Map<string, number>();
  private last = 0;
  private known: { readonly cidr: string; readonly subnet: Subnet | undefined } | undefined;

  /**
   * Returns the sandbox's address, or undefined if the range is exhausted. With `scatters`, the search starts at an
   * offset derived from the sandbox ID, so the result doesn't depend on earlier pods. Otherwise it starts after the
   * last allocated address.
   */
  allocate(sandboxId: string, cidr: string, scatters: boolean): string | undefined {
    if (this.known?.cidr !== cidr) this.known = { cidr, subnet: parseSubnet(cidr) };
    const { subnet } = this.known;
    if (!subnet) return undefined;
    // .0 is the network address, .1 is the bridge, and the last one is the broadcast address.
    const first = subnet.base + 2;
    const count = subnet.size - 3;
    const start = scatters ? parseInt(sandboxId.slice(0, 8), 16) % count : this.afterLast(first, count);
    for (let i = 0; i < count; i++) {
      const address = first + ((start + i) % count);
      if (this.reserved.has(address)) continue;
      this.reserved.set(address, sandboxId);
      this.bySandbox.set(sandboxId, address);
      this.last = address;
      return formatIPv4(address);
    }
    return undefined;
  }

  private afterLast(first: number, count: number): number {
    return this.last >= first && this.last < first + count ? this.last + 1 - first : 0;
  }

  release(sandboxId: string): void {
    const address = this.bySandbox.get(sandboxId);
    if (address === undefined) return;
    this.bySandbox.delete(sandboxId);
    this.reserved.delete(address);
  }

  has(sandboxId: string): boolean {
    return this.bySandbox.has(sandboxId);
  }

  /** Drops every reservation: after a reboot no sandbox is left. */
  clear(): void {
    this.reserved.clear();
    this.bySandbox.clear();
  }

  get used(): number {
    return this.reserved.size;
  }
}

const DISK = 'cni/networks';

export function hostLocalOf(machine: Machine): HostLocal {
  return getOrInsert(machine.disk, DISK, () => new HostLocal()) as HostLocal;
}
