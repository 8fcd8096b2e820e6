import { formatIPv4, ipv4Number, isInCidr } from '../../../apimachinery/cidr.ts';
import { invariant, type Naming } from '../../../engine/index.ts';
import { SERVICE_SUBNET } from '../../../apimachinery/well-known.ts';

/**
 * Returns the index of a node's preferred pod CIDR, taken from the end of its IP address (10.244.4.0/24 for
 * 172.18.0.4), so that it's the same whenever the node joins. Returns undefined if CIDRs are assigned sequentially.
 */
export function networkStart({ way }: Naming, hostAddress: string | undefined): number | undefined {
  return way === 'drawn' || hostAddress === undefined ? undefined : ipv4Number(hostAddress) % 0x1_0000;
}

/**
 * Allocates pod CIDRs from the cluster CIDR, starting at the lowest and wrapping around. Source: kubernetes v1.32
 * pkg/controller/nodeipam/ipam/cidrset/cidr_set.go.
 */
export class CidrSet {
  private readonly base: number;
  private readonly maskSize: number;
  private readonly count: number;
  private readonly used = new Set<number>();
  private next = 0;

  constructor(clusterCidr: string, maskSize: number) {
    const [address, size] = clusterCidr.split('/');
    invariant(Number(size) <= maskSize && maskSize <= 32, 'a node network is a part of the cluster network');
    this.base = ipv4Number(address);
    this.maskSize = maskSize;
    this.count = powerOfTwo(maskSize - Number(size));
  }

  /**
   * Allocates a free CIDR, searching from index `start` (by default, after the last one). Returns undefined if full.
   */
  allocate(start = this.next): string | undefined {
    for (let tries = 0; tries < this.count; tries++) {
      const index = (start + tries) % this.count;
      // No node gets a network inside the Service range. Source: kubernetes v1.32
      // pkg/controller/nodeipam/ipam/range_allocator.go, filterOutServiceRange.
      if (this.used.has(index) || isInCidr(this.text(index).split('/')[0], SERVICE_SUBNET)) continue;
      this.used.add(index);
      this.next = (index + 1) % this.count;
      return this.text(index);
    }
    return undefined;
  }

  occupy(cidr: string): void {
    const index = this.index(cidr);
    if (index !== undefined) this.used.add(index);
  }

  release(cidr: string): void {
    const index = this.index(cidr);
    if (index !== undefined) this.used.delete(index);
  }

  private get size(): number {
    return powerOfTwo(32 - this.maskSize);
  }

  private text(index: number): string {
    return `${formatIPv4(this.base + index * this.size)}/${this.maskSize}`;
  }

  private index(cidr: string): number | undefined {
    const index = (ipv4Number(cidr.split('/')[0]) - this.base) / this.size;
    return Number.isInteger(index) && index >= 0 && index < this.count ? index : undefined;
  }
}

/** A JavaScript shift wraps beyond 31 bits. */
const powerOfTwo = (exponent: number): number => (exponent > 30 ? 0x4000_0000 * (1 << (exponent - 30)) : 1 << exponent);
