import type { RealServer } from './virtual-server.ts';

export type SchedulerName = 'rr' | 'lc' | 'sh';

/**
 * Picks from a non-empty list of weight-1 servers, sorted by address. `last` is the previous pick, and `source` is the
 * client's address.
 */
type Schedule = (servers: readonly RealServer[], last: string, source: string) => RealServer;

const BUCKETS = 256;
const GOLDEN_RATIO = 0x61c88647;

/** Picks the server after the previous one. Source: Linux 6.6 net/netfilter/ipvs/ip_vs_rr.c, in behavior. */
const roundRobin: Schedule = (servers, last) =>
  servers[(servers.findIndex(({ name }) => name === last) + 1) % servers.length]!;

/** Source: the same, ip_vs_lc.c. */
const leastConnection: Schedule = (servers) =>
  servers.reduce((least, server) => (server.inactive < least.inactive ? server : least));

/** Hashes the client's address into 256 buckets, which the servers share. Source: the same, ip_vs_sh.c. */
const sourceHashing: Schedule = (servers, _last, source) => {
  const address = source.split('.').reduce((sum, part) => (sum << 8) | Number(part), 0);
  return servers[((Math.imul(address, GOLDEN_RATIO) >>> 24) % BUCKETS) % servers.length]!;
};

/** IPVS' schedulers by the names that `ipvs.scheduler` takes. */
export function schedulerOf(name: SchedulerName): Schedule {
  switch (name) {
    case 'rr':
      return roundRobin;
    case 'lc':
      return leastConnection;
    case 'sh':
      return sourceHashing;
  }
}
