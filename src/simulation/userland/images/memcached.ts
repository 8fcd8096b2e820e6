import { optionsOf } from '../tools/options.ts';
import type { Image } from './image.ts';
import { mebibytes, serve } from './serve.ts';
import { boundTo, splitAddress } from '../bind.ts';
import { serverProgram } from './server-program.ts';
import { memcachedSettings } from './server-support.ts';

/** Implements memcached's text protocol, one line at a time. Source: memcached doc/protocol.txt, in part. */
function conversation(nowUs: () => number): (line: string) => string {
  const values = new Map<string, string>();
  let asked: string | undefined;
  return (line) => {
    const [verb, key = ''] = line.trim().split(/\s+/);
    if (asked !== undefined) {
      values.set(asked, line.trim());
      asked = undefined;
      return 'STORED\r\n';
    }
    const value = values.get(key);
    if (verb === 'set') asked = key;
    if (verb === 'set') return '';
    if (verb === 'get') return `${value === undefined ? '' : `VALUE ${key} 0 ${value.length}\r\n${value}\r\n`}END\r\n`;
    if (verb === 'delete') return values.delete(key) ? 'DELETED\r\n' : 'NOT_FOUND\r\n';
    if (verb === 'version') return 'VERSION 1.6.39\r\n';
    if (verb !== 'stats') return 'ERROR\r\n';
    const stats = { pid: 1, uptime: Math.floor(nowUs() / 1_000_000), version: '1.6.39', curr_items: values.size };
    return `${Object.entries(stats)
      .map(([name, one]) => `STAT ${name} ${one}\r\n`)
      .join('')}END\r\n`;
  };
}

const command = { support: memcachedSettings, version: { line: 'memcached 1.6.39', flags: '-V' } };

/** memcached, which logs nothing. */
export function memcached(): Image {
  return {
    prepare: function* ({ words }) {
      return words[0].startsWith('-') ? ['memcached', ...words] : words;
    },
    cmd: ['memcached'],
    programs: {
      memcached: serverProgram(command, (call) => {
        const { options } = optionsOf(call.words, 'pmctIlu', ['listen']);
        const port = Number(options.get('p') ?? '11211');
        const given = options.all('l', 'listen').flatMap(([, list]) => list.split(','));
        const hosts = given.length === 0 ? ['*'] : given;
        return serve(call, {
          startUpUs: 50_000,
          listener: {
            ...boundTo(
              call.io,
              hosts.map((host) => splitAddress(host, port)),
            ),
            talk: conversation(() => call.io.nowUs()),
          },
          bindError: ({ reason }) => [`bind(): ${reason}`, `failed to listen on TCP port ${port}: ${reason}`],
          bindExitCode: 71,
          end: { exitCode: 0, afterUs: 10_000, lines: () => ['Signal handled: Terminated.'] },
        });
      }),
    },
    needs: { memoryBytes: mebibytes(3), cpuMillicores: 1, requestCpuUs: 10 },
  };
}
