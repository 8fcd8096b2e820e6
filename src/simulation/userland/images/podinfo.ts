import type { HttpAnswer, ProgramIo, ProgramMain } from '../../contracts/programs.ts';
import type { Image, ProgramCall } from './image.ts';
import { clock, mebibytes, versionOf } from './serve.ts';
import { web } from './web.ts';
import { boundTo } from '../bind.ts';
import { optionsOf } from '../tools/options.ts';
import { serverProgram, flagValue, isFlagSet, type ServerCommand } from './server-program.ts';
import { podinfoSettings } from './server-support.ts';
import { missingPage } from './placeholder.ts';
import { statusAt } from './health-check.ts';
import { unsimulatedCommand } from './unsimulated-command.ts';

/** Stefan Prodan's podinfo, which GitOps and service-mesh tutorials deploy. */
export const podinfo = (tag: string): Image => {
  const version = versionOf(tag, ['6.9.4']);
  const command: ServerCommand = {
    support: podinfoSettings,
    version: { line: version, flags: '-v' },
    variables: 'PODINFO_BACKEND_URL PODINFO_CACHE_SERVER PODINFO_UNHEALTHY PODINFO_UNREADY',
  };
  return {
    cmd: ['./podinfo'],
    programs: { podinfo: serverProgram(command, (call) => run(call, version)), podcli },
    needs: { memoryBytes: mebibytes(16), cpuMillicores: 1, requestCpuUs: 100 },
  };
};

const OTHER_PATHS = 'api cache chunked configs delay echo headers metrics panic store swagger swagger.json token ws';

function logLine(io: ProgramIo, caller: string, msg: string, more: object): string {
  const { date, time, ms } = clock(io);
  return JSON.stringify({ level: 'info', ts: `${date}T${time}.${ms}Z`, caller, msg, ...more });
}

function run(call: ProgramCall, version: string): ProgramMain {
  const { io } = call;
  const flags = io.spec.leniency?.omitsServerNotes
    ? call.words.filter((word) => word.startsWith('--port='))
    : call.words;
  const port = Number(flagValue(flags, 'port') ?? '9898');
  const others = ['port-metrics', 'grpc-port'].flatMap((name) => Number(flagValue(flags, name)) || []);
  const address = flagValue(call.words, 'host') ?? '';
  const log = (message: string, more: object): string => logLine(io, 'podinfo/main.go:153', message, more);
  let isReady = !isFlagSet(flags, 'unready');
  const isHealthy = !isFlagSet(flags, 'unhealthy');
  return web(call, {
    ...boundTo(
      io,
      [port, ...others].map((one) => ({ address, port: one })),
    ),
    startUpUs: 60_000,
    grpc: true,
    lines: [log('Starting podinfo', { version, revision: 'unknown', port: String(port) })],
    page: (request) => {
      const [path] = request.path.split('?');
      if (path === '/readyz/disable') isReady = false;
      if (path === '/readyz/enable') isReady = true;
      if ((path === '/readyz' && !isReady) || (path === '/healthz' && !isHealthy)) return { status: 503, body: '' };
      return answer(path, version, flags, io);
    },
    end: { exitCode: 0, afterUs: 3_000_000, lines: () => [log('Shutting down HTTP/HTTPS server', { timeout: 5 })] },
  });
}

/** `podcli check http ADDRESS`, which the probes of podinfo's chart run. */
function* podcli(call: ProgramCall): ProgramMain {
  const [verb, protocol, address] = optionsOf(call.words, '', ['retry', 'delay', 'timeout']).rest;
  if (verb !== 'check' || protocol !== 'http' || !address)
    return unsimulatedCommand(call, call.words.slice(0, 3).join(' '));
  const status = yield* statusAt(call, address);
  const isWell = status >= 200 && status < 400;
  const details = { address, ...(status > 0 && { 'status code': status }) };
  call.err(`${logLine(call.io, 'podcli/check.go:137', isWell ? 'check succeed' : 'check failed', details)}\n`);
  return Number(!isWell);
}

function answer(path: string, version: string, flags: readonly string[], { spec }: ProgramIo): HttpAnswer {
  const json = (value: object, status = 200): HttpAnswer => ({
    status,
    body: `${JSON.stringify(value, undefined, 2)}\n`,
  });
  const ui = (name: string): string | undefined =>
    flagValue(flags, `ui-${name}`) ?? spec.env.find((one) => one.name === `PODINFO_UI_${name.toUpperCase()}`)?.value;
  const [, code] = /^\/status\/(\d{3})$/.exec(path) ?? [];
  if (code !== undefined) return json({ status: Number(code) }, Number(code));
  switch (path) {
    case '/readyz':
    case '/healthz':
    case '/readyz/enable':
    case '/readyz/disable':
      return json({ status: 'OK' });
    case '/version':
      return json({ commit: 'unknown', version });
    case '/env':
      return json(spec.env.map(({ name, value }) => `${name}=${value}`));
    case '/api/info':
    case '/':
      return json({
        hostname: spec.podName,
        version,
        revision: 'unknown',
        color: ui('color') ?? '#34577c',
        logo: ui('logo') ?? 'https://raw.githubusercontent.com/stefanprodan/podinfo/gh-pages/cuddle_clap.gif',
        message: ui('message') ?? `greetings from podinfo v${version}`,
        goos: 'linux',
        goarch: 'amd64',
        runtime: 'go1.25.4',
        num_goroutine: '8',
        num_cpu: '4',
      });
    default:
      return missingPage(spec, path, OTHER_PATHS, '404 page not found\n');
  }
}
