import type { Image } from './image.ts';
import { goLog } from './samples.ts';
import { mebibytes } from './serve.ts';
import { web } from './web.ts';
import { headersAndBody } from './request-headers.ts';
import { serverProgram, flagValue } from './server-program.ts';
import { whoamiSettings } from './server-support.ts';

/** Traefik's `whoami`, which responds with its pod's name and the request's details. */
export const whoami = (): Image => ({
  entrypoint: ['/whoami'],
  isBare: true,
  programs: {
    whoami: serverProgram({ support: whoamiSettings }, (call) => {
      const { io, words, variables } = call;
      const port = Number(flagValue(words, 'port') || (variables.get('WHOAMI_PORT_NUMBER') ?? 80));
      const name = flagValue(words, 'name') ?? variables.get('WHOAMI_NAME');
      return web(call, {
        ports: [port],
        startUpUs: 20_000,
        lines: [goLog(io, `Starting up on port ${port}`)],
        page: (request) =>
          [
            ...(name ? [`Name: ${name}`] : []),
            `Hostname: ${io.spec.podName}`,
            'IP: 127.0.0.1',
            `IP: ${io.ip}`,
            `RemoteAddr: ${request.source}:${32_768 + io.random(28_000)}`,
            `${request.method} ${request.path} HTTP/1.1`,
            headersAndBody(request),
          ].join('\n'),
      });
    }),
  },
  needs: { memoryBytes: mebibytes(4), cpuMillicores: 1, requestCpuUs: 50 },
});
