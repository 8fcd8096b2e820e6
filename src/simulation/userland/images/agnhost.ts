import type { HttpAnswer, HttpRequest, ProgramIo, ProgramMain } from '../../contracts/programs.ts';
import { optionsOf } from '../tools/options.ts';
import type { Image, ProgramCall } from './image.ts';
import { clock, mebibytes } from './serve.ts';
import { web } from './web.ts';
import { serverProgram } from './server-program.ts';
import { agnhostSettings } from './server-support.ts';
import { missingPage } from './placeholder.ts';

const FINE_US = 10_000_000;
const OTHER_COMMANDS = `audit-proxy connect crd-conversion-webhook dns-server-list dns-suffix entrypoint-tester etc-hosts
  fake-gitserver guestbook inclusterclient logs-generator mounttest net nettest no-snat-test port-forward-tester porter
  stress tcp-reset webhook`;
const OTHER_PATHS = 'dial exit header redirect shell shutdown upload';
const notFound: HttpAnswer = { status: 404, body: '404 page not found\n' };

/**
 * The multi-purpose test image used in Kubernetes' documentation. Source: kubernetes v1.32 test/images/agnhost
 * (behavior only).
 */
export const agnhost = (): Image => ({
  entrypoint: ['/agnhost'],
  cmd: ['pause'],
  programs: { agnhost: serverProgram({ support: agnhostSettings, commands: OTHER_COMMANDS }, run) },
  needs: { memoryBytes: mebibytes(6), cpuMillicores: 1, requestCpuUs: 80 },
});

/** Formats a log line like klog: `I0101 00:00:05.123000 1 log.go:245] …`. */
const log = (io: ProgramIo, text: string): string => {
  const { date, time, ms } = clock(io);
  return `I${date.slice(5).replace('-', '')} ${time}.${ms}000       1 log.go:245] ${text}`;
};

function run(call: ProgramCall): ProgramMain {
  const { io } = call;
  const [, task = '', ...args] = call.words;
  const { options } = optionsOf([task, ...args], '', ['port', 'http-port', 'udp-port', 'grpc-port']);
  const port = (name: string, usual: number): number => Number(options.get(name) ?? usual);
  switch (task) {
    case 'netexec': {
      const http = port('http-port', 8080);
      return web(call, {
        ports: [http],
        lines: [
          log(io, `Started HTTP server on port ${http}`),
          log(io, `Started UDP server on port  ${port('udp-port', 8081)}`),
        ],
        page: (request) => netexec(request, io),
        line: ({ method, path }) => log(io, `${method} ${path.split('?')[0]}`),
      });
    }
    case 'liveness':
      return web(call, { ports: [8080], page: () => liveness(io) });
    case 'serve-hostname':
      return web(call, {
        ports: [port('port', 9376)],
        lines: [log(io, `Serving on port ${port('port', 9376)}.`)],
        page: () => io.spec.podName,
      });
    case 'test-webserver':
      return web(call, { ports: [port('port', 80)], page: ({ path }) => servedFile(path, io) });
    case 'grpc-health-checking':
      return web(call, {
        ports: [port('port', 5000), port('http-port', 8080)],
        grpc: true,
        lines: [
          log(io, `Http server starting to listen on ${port('http-port', 8080)}`),
          log(io, `gRPC server starting to listen on ${port('port', 5000)}`),
        ],
        page: () => 'OK',
      });
    case 'pause':
      return web(call, { ports: [], lines: ['Paused'], page: () => notFound, end: { exitCode: 0, afterUs: 0 } });
    default:
      return help(call, task);
  }
}

function* help({ out, err }: ProgramCall, task: string): ProgramMain {
  if (task === 'help' || task === '--help') return (out('Usage:\n  app [command]\n'), 0);
  err(`Error: unknown command "${task}" for "app"\nRun 'app --help' for usage.\n`);
  return 1;
}

/** Healthy for the first ten seconds, then returns 500. */
function liveness(io: ProgramIo): HttpAnswer {
  const sinceUs = io.nowUs() - io.startedAtUs;
  return sinceUs > FINE_US ? { status: 500, body: `error: ${sinceUs / 1_000_000}` } : { status: 200, body: 'ok' };
}

function netexec({ path, source }: HttpRequest, io: ProgramIo): HttpAnswer | string {
  const [place, query = ''] = path.split('?');
  const value = (name: string): string =>
    decodeURIComponent((new RegExp(`(?:^|&)${name}=([^&]*)`).exec(query)?.[1] ?? '').replaceAll('+', ' '));
  const { date, time, ms } = clock(io);
  switch (place) {
    case '/':
      return `NOW: ${date} ${time}.${ms} +0000 UTC m=+${(io.nowUs() - io.startedAtUs) / 1_000_000}`;
    case '/hostname':
    case '/hostName':
      return io.spec.podName;
    case '/clientip':
      return `${source}:${32_768 + io.random(28_000)}`;
    case '/echo': {
      const code = value('code');
      return code === '' ? value('msg') : { status: Number(code), body: value('msg') };
    }
    case '/healthz':
    case '/readyz':
      return '';
    default:
      return missingPage(io.spec, path, OTHER_PATHS, notFound.body);
  }
}

/** Serves the container's files, as `test-webserver` does. */
const servedFile = (path: string, io: ProgramIo): HttpAnswer | string => {
  const names = io.files.list(path);
  if (names) return `<pre>\n${names.map((name) => `<a href="${name}">${name}</a>\n`).join('')}</pre>\n`;
  return io.files.read(path) ?? notFound;
};
