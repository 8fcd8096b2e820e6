/**
 * Allocates unique numbers in [first, last]. Random allocation starts at `dynamicFrom`. Lower numbers are kept for
 * explicit requests and are allocated randomly only when nothing else is left. Source: kubernetes v1.32
 * pkg/registry/core/service/allocator/bitmap.go, randomScanStrategyWithOffset.
 */
export class NumberPool {
  private readonly used = new Set<number>();
  readonly first: number;
  readonly last: number;
  private readonly dynamicFrom: number;

  constructor(first: number, last: number, dynamicFrom: number) {
    this.first = first;
    this.last = last;
    this.dynamicFrom = dynamicFrom;
  }

  contains(number: number): boolean {
    return number >= this.first && number <= this.last;
  }

  /** Allocates the number. Returns false if it's already in use. */
  take(number: number): boolean {
    if (this.used.has(number)) return false;
    this.used.add(number);
    return true;
  }

  /** Allocates a free number, searching from a random offset. Returns undefined if the pool is exhausted. */
  takeAny(randomInt: (bound: number) => number): number | undefined {
    return (
      this.takeBetween(this.dynamicFrom, this.last, randomInt) ??
      this.takeBetween(this.first, this.dynamicFrom - 1, randomInt)
    );
  }

  release(number: number): void {
    this.used.delete(number);
  }

  clear(): void {
    this.used.clear();
  }

  private takeBetween(first: number, last: number, randomInt: (bound: number) => number): number | undefined {
    const size = last - first + 1;
    if (size <= 0) return undefined;
    const start = randomInt(size);
    for (let i = 0; i < size; i++) {
      const number = first + ((start + i) % size);
      if (this.take(number)) return number;
    }
    return undefined;
  }
}

/** Parses `10.96.0.1` to 174063617. Returns undefined if the text isn't an IPv4 address. */
export function parseIPv4(text: string): number | undefined {
  const match = /^(\d{1,3})\.(\d{1,3})\.(\d{1,3})\.(\d{1,3})$/.exec(text);
  if (match === null) return undefined;
  const parts = match.slice(1).map(Number);
  return parts.some((part) => part > 255) ? undefined : parts.reduce((number, part) => number * 256 + part, 0);
}
