/** How long IPVS keeps a closed connection: TIME_WAIT for TCP, and the idle timeout for UDP. */
const RETENTION_US = { tcp: 120_000_000, udp: 300_000_000 } as const;
/** Connections that close within this interval are counted together. */
const GRAIN_US = 1_000_000;

/**
 * The closed connections to one real server that IPVS still tracks. Differs: requests finish within milliseconds, so
 * all IPVS connections count as inactive.
 */
export class Connections {
  private ends: { untilUs: number; count: number }[] = [];
  private readonly retentionUs: number;

  constructor(protocol: string) {
    this.retentionUs = protocol === 'udp' ? RETENTION_US.udp : RETENTION_US.tcp;
  }

  add(count: number, nowUs: number): void {
    this.forget(nowUs);
    const untilUs = nowUs + this.retentionUs;
    const last = this.ends.at(-1);
    if (last && untilUs - last.untilUs < GRAIN_US) last.count += count;
    else this.ends.push({ untilUs, count });
  }

  inactive(nowUs: number): number {
    this.forget(nowUs);
    return this.ends.reduce((sum, { count }) => sum + count, 0);
  }

  private forget(nowUs: number): void {
    if (this.ends.length > 0 && this.ends[0]!.untilUs <= nowUs)
      this.ends = this.ends.filter(({ untilUs }) => untilUs > nowUs);
  }
}
