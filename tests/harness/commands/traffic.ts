import type { TrafficInspection } from '../../../src/protocol/insides/traffic.ts';
import { type Command, options } from '../command.ts';

/** `traffic web 30 host=shop.example path=/cart` starts sending 30 end-user requests per second to the Service. */
export const traffic: Command = {
  name: 'traffic',
  run(world, [service, rate, ...more]) {
    const { exitCode, stderr } = world.execute({
      type: 'traffic',
      service,
      requestsPerSecond: Number(rate),
      ...Object.fromEntries(options(more)),
    });
    return exitCode === 0 ? '' : stderr;
  },
};

/** `users` prints the outcomes of end-user requests in the last second that had any, and their average latency. */
export const users: Command = {
  name: 'users',
  run(world) {
    const { streams } = world.cluster.findActor('users/traffic')!.inspect!() as TrafficInspection;
    return streams
      .map(
        ({ service, port, host, requestsPerSecond, last }) =>
          `${host ?? `${service}:${port}`} ${requestsPerSecond}/s: ${last.answered} answered after ${Math.round(last.latencyUs / 1000)} ms, ${last.failed} failed, ${last.refused} refused, ${last.lost} lost`,
      )
      .join('\n');
  },
};
