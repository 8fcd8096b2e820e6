import type { Image } from './image.ts';
import { clock, mebibytes } from './serve.ts';
import { web } from './web.ts';

const versionIn = (tag: string): string => /^v?(\d+)/.exec(tag)?.[1] ?? '1';

/** What the tutorial's `cat server.js` shows: a shorter program with the same responses. */
const source = (version: string): string => `var http = require('http');
var host = process.env.HOSTNAME;
var www = http.createServer(function (request, response) {
  response.setHeader('Content-Type', 'text/plain');
  response.end('Hello Kubernetes bootcamp! | Running on: ' + host + ' | v=${version}\\n');
});
www.listen(8080);
`;

/** The app from the "Kubernetes Basics" tutorial. It responds with its version and pod name. */
export const bootcamp = (tag: string): Image => ({
  cmd: ['/bin/sh', '-c', 'node server.js'],
  files: { '/server.js': source(versionIn(tag)) },
  programs: {
    node: (call) => {
      const { io } = call;
      const { podName } = io.spec;
      const now = (): string => {
        const { date, time, ms } = clock(io);
        return `${date}T${time}.${ms}Z`;
      };
      const version = versionIn(tag);
      let requests = 0;
      return web(call, {
        ports: [8080],
        startUpUs: 300_000,
        lines: [`Kubernetes Bootcamp App Started At: ${now()} | Running On:  ${podName} `, ''],
        page: (request) => {
          requests += request.requests;
          return `Hello Kubernetes bootcamp! | Running on: ${podName} | v=${version}\n`;
        },
        line: () =>
          `Running On: ${podName} | Total Requests: ${requests} | App Uptime: ${(io.nowUs() - io.startedAtUs) / 1_000_000} seconds | Log Time: ${now()}`,
        // The first process has no SIGTERM handler, so the pod is Terminating for its whole grace period.
        end: { exitCode: 143, afterUs: Infinity },
      });
    },
  },
  needs: { memoryBytes: mebibytes(30), cpuMillicores: 1, requestCpuUs: 300 },
});
