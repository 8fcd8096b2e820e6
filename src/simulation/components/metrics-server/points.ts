import type { ResourcePoint } from '../../contracts/kubelet.ts';

/** One measurement. */
export interface MetricsPoint extends ResourcePoint {
  readonly atUs: number;
}

/** The usage between two measurements. CPU is in nanocores. */
export interface Usage {
  readonly cpuNano: bigint;
  readonly memoryBytes: number;
  readonly atUs: number;
  readonly windowUs: number;
}

/** A container younger than this has too little data. */
const LEAST_WINDOW_US = 10_000_000;

/**
 * The last two points of every measured object, by key. Usage is their difference, so it's available from the second
 * scrape. A new container's usage is available at once if it has run for ten seconds. Source:
 * kubernetes-sigs/metrics-server v0.7 pkg/storage.
 */
export class Points {
  private last: ReadonlyMap<string, MetricsPoint> = new Map();
  private before: ReadonlyMap<string, MetricsPoint> = new Map();
  private readonly resolutionUs: number;

  constructor(resolutionUs: number) {
    this.resolutionUs = resolutionUs;
  }

  /** Replaces all points. Objects missing from this scrape are dropped. */
  store(points: ReadonlyMap<string, MetricsPoint>, startsFresh: boolean): void {
    const before = new Map<string, MetricsPoint>();
    for (const [key, point] of points) {
      const earlier = this.earlier(key, point, startsFresh);
      if (earlier) before.set(key, earlier);
    }
    this.last = points;
    this.before = before;
  }

  private earlier(key: string, point: MetricsPoint, startsFresh: boolean): MetricsPoint | undefined {
    const ageUs = point.atUs - point.startedAtUs;
    if (startsFresh && ageUs >= LEAST_WINDOW_US && ageUs < this.resolutionUs)
      return { ...point, atUs: point.startedAtUs, cpuUsageUs: 0 };
    const last = this.last.get(key);
    // The container restarted, so its counter was reset.
    if (!last || point.startedAtUs >= last.atUs) return undefined;
    return point.atUs > last.atUs ? last : this.before.get(key);
  }

  usage(key: string): Usage | undefined {
    const last = this.last.get(key);
    const before = this.before.get(key);
    if (!last || !before || last.cpuUsageUs < before.cpuUsageUs) return undefined;
    const windowUs = last.atUs - before.atUs;
    return {
      cpuNano: (BigInt(last.cpuUsageUs - before.cpuUsageUs) * 1_000_000_000n) / BigInt(windowUs),
      memoryBytes: last.memoryBytes,
      atUs: last.atUs,
      windowUs,
    };
  }

  keys(): IterableIterator<string> {
    return this.last.keys();
  }
}
