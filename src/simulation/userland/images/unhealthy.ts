import { type Image } from './image.ts';
import { mebibytes } from './serve.ts';
import { web } from './web.ts';

const WELL_FOR = 5;

/** A server that handles five requests and then returns 500, for teaching liveness probes. */
export const unhealthy = (): Image => ({
  entrypoint: ['node', 'app.js'],
  programs: {
    node: (call) => {
      let count = 0;
      return web(call, {
        ports: [8080],
        startUpUs: 400_000,
        lines: ['Kubia server starting...'],
        page: () =>
          ++count > WELL_FOR
            ? { status: 500, body: "I'm not well. Please restart me!\n" }
            : `You've hit ${call.io.spec.podName}\n`,
        line: ({ source }) => `Received request from ::ffff:${source}`,
        // Node.js ignores SIGTERM when it runs as PID 1.
        end: { exitCode: 137, afterUs: Infinity },
      });
    },
  },
  needs: { memoryBytes: mebibytes(25), cpuMillicores: 1, requestCpuUs: 200 },
});
