import type { ProgramMain } from '../../contracts/programs.ts';
import { boundTo, splitAddress } from '../bind.ts';
import { statusAt } from './health-check.ts';
import type { Image, ProgramCall } from './image.ts';
import { clock, mebibytes, versionOf } from './serve.ts';
import { flagValue, isFlagSet, type ServerCommand, serverProgram } from './server-program.ts';
import { traefikSettings } from './server-support.ts';
import { web } from './web.ts';
import { missingPage } from './placeholder.ts';
import { unsimulatedCommand } from './unsimulated-command.ts';

const FILES = ['toml', 'yaml', 'yml'].flatMap((type) => [`/etc/traefik/traefik.${type}`, `/traefik.${type}`]);

/** The files and variables that configure the real Traefik. */
const otherSettings = ({ io }: ProgramCall): string[] => [
  ...FILES.filter((path) => io.files.read(path) !== undefined),
  ...io.spec.env.map(({ name }) => name).filter((name) => /^TRAEFIK_(API|ENTRYPOINTS|PING|PROVIDERS)/.test(name)),
];

/** Traefik. It listens on the entry points in its flags, and has no routes. */
export function traefik(tag: string): Image {
  const version = versionOf(tag, ['3.6.2', '3.5.6', '3.4.5', '2.11.31', '1.7.34']);
  const command: ServerCommand = {
    support: traefikSettings,
    version: { line: `Version:      ${version}`, flags: 'version' },
    ignored: otherSettings,
  };
  const server = serverProgram(command, (call) => run(call, version));
  return {
    prepare: function* ({ words }) {
      return /^-|^(version|healthcheck)$/.test(words[0]) ? ['traefik', ...words] : words;
    },
    cmd: ['traefik'],
    programs: { traefik: (call) => (call.words[1] === 'healthcheck' ? healthcheck(call) : server(call)) },
    needs: { memoryBytes: mebibytes(30), cpuMillicores: 2, requestCpuUs: 80 },
  };
}

/** Source: doc.traefik.io, "EntryPoints" and "Ping". The API and `/ping` default to the entry point `traefik`. */
function entryPointsOf({ words, io }: ProgramCall) {
  const given = words.join(' ').matchAll(/--entrypoints?\.([\w-]+)\.address[= ](\S*:\d+)/gi);
  const named = new Map([...given].map(([, name, address]) => [name.toLowerCase(), splitAddress(address)]));
  if (named.size === 0) named.set('http', splitAddress(':80'));
  const ping = flagValue(words, 'ping.entrypoint')?.toLowerCase() ?? (isFlagSet(words, 'ping') ? 'traefik' : '');
  const hasApi = words.some((word) => word.startsWith('--api.insecure'));
  const addresses = [...named.values()];
  const needsDefault = io.spec.leniency?.omitsServerNotes
    ? hasApi
    : (hasApi || ping === 'traefik') && !named.has('traefik');
  if (needsDefault && !addresses.some(({ port }) => port === 8080)) addresses.push(splitAddress(':8080'));
  const apiPort = named.get('traefik')?.port ?? 8080;
  return { addresses, apiPort, pingPort: ping === 'traefik' ? apiPort : named.get(ping)?.port };
}

function run(call: ProgramCall, version: string): ProgramMain {
  const { addresses, apiPort, pingPort } = entryPointsOf(call);
  const { date, time } = clock(call.io);
  return web(call, {
    ...boundTo(call.io, addresses),
    startUpUs: 200_000,
    lines: [`${date}T${time}Z INF Traefik version ${version} built on 2025-11-18T10:00:00Z version=${version}`],
    page: ({ path, port }) => {
      if (port === pingPort && path === '/ping') return 'OK';
      if ([apiPort, 8080].includes(port) && path.startsWith('/dashboard')) return '<title>Traefik</title>\n';
      return missingPage(call.io.spec, path, port === apiPort ? 'api' : '', '404 page not found\n');
    },
    end: { exitCode: 0, afterUs: 100_000 },
  });
}

/** Like the real command, it reads its own flags, not the running server's. */
function* healthcheck(call: ProgramCall): ProgramMain {
  const { pingPort } = entryPointsOf(call);
  const [other] = otherSettings(call);
  if (!pingPort && other) return unsimulatedCommand(call, `traefik healthcheck with ${other}`);
  if (!pingPort) return (call.out('Error calling healthcheck: please enable `ping` to use health check\n'), 1);
  const status = yield* statusAt(call, `127.0.0.1:${pingPort}/ping`);
  call.out(status === 200 ? `OK: http://:${pingPort}/ping\n` : `Bad healthcheck status: ${status || 'no response'}\n`);
  return Number(status !== 200);
}
