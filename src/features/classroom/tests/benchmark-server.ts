// `kubeglass serve` for benchmarks.ts. It sends its address to the parent process, and answers any message with its usage.
import { plugin } from '../server/classroom.plugin.ts';
import { main } from '../../../hosts/node/main.ts';

export interface ServerUsage {
  /** User and system time of all threads. */
  readonly cpuMs: number;
  /** The largest resident set size so far. */
  readonly peakMiB: number;
}

const server = await main(process.argv.slice(2), '', [plugin]);
if (!server) process.exit(1);
process.on('message', () => {
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
  process.send!({ cpuMs: (userCPUTime + systemCPUTime) / 1000, peakMiB: maxRSS / 1024 } satisfies ServerUsage);
});
process.on('disconnect', () => process.exit(0));
process.send!({ url: server.url });
