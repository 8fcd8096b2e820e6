import { dayName } from '../../apimachinery/calendar.ts';
import type { HttpAnswer, ProgramFiles, ProgramMain } from '../../contracts/programs.ts';
import type { Image, ProgramCall } from './image.ts';
import { clock, combined, longDate, mebibytes, printEach, serve, versionOf } from './serve.ts';
import { rootLacks } from './data-directory.ts';
import { apacheConfiguration, apacheBindError, apacheBindings, DEFAULT_CONF, HTTPD_CONF } from './apache-listen.ts';
import { serverProgram, type ServerCommand } from './server-program.ts';
import { apacheSettings } from './server-support.ts';

/** Apache's error log: `[Wed Jan 01 00:00:05.123456 2025] [core:notice] [pid 1:tid 1] …`. */
export function apacheLog(io: ProgramCall['io'], module: string, text: string, thread = ':tid 1'): string {
  const { date, time, ms } = clock(io);
  const [day, month, year] = longDate(date).split(' ');
  return `[${dayName(io.nowUs())} ${month} ${day} ${time}.${ms}000 ${year}] [${module}:notice] [pid 1${thread}] ${text}`;
}

/** Apache's warning when ServerName isn't set. */
export const nameless = (name: string, ip: string): string =>
  `AH00558: ${name}: Could not reliably determine the server's fully qualified domain name, using ${ip}. Set the 'ServerName' directive globally to suppress this message`;

/** Apache's built-in error page for a status. */
export const apacheProblem = (status: number, title: string, text: string): HttpAnswer => ({
  status,
  body: `<!DOCTYPE HTML PUBLIC "-//IETF//DTD HTML 2.0//EN">\n<html><head>\n<title>${status} ${title}</title>\n</head><body>\n<h1>${title}</h1>\n<p>${text}</p>\n</body></html>\n`,
});

/** Files that were written or mounted under the document root override the image's default page. */
function page(path: string, files: ProgramFiles): HttpAnswer {
  const [plain] = path.split('?');
  const name = plain.endsWith('/') ? `${plain}index.html` : plain;
  const written = files.read(`/usr/local/apache2/htdocs${name}`);
  if (written !== undefined) return { status: 200, body: written };
  return name === '/index.html'
    ? { status: 200, body: '<html><body><h1>It works!</h1></body></html>\n' }
    : apacheProblem(404, 'Not Found', 'The requested URL was not found on this server.');
}

function* cannotSwitchUser(out: ProgramCall['out']): ProgramMain {
  out('[unixd:alert] (1)Operation not permitted: AH02156: setgid: unable to set group id to Group 33\n');
  out('[core:alert] AH00050: Child 8 returned a Fatal error... Apache is exiting!\n');
  return 1;
}

/** Apache's HTTP server. */
export function httpd(tag: string): Image {
  const version = versionOf(tag, ['2.4.66']);
  const run = (call: ProgramCall): ProgramMain => {
    const { io, out } = call;
    for (let i = 0; i < 2; i++) out(`${nameless('httpd', io.ip)}\n`);
    if (rootLacks(io, 'SETGID') || rootLacks(io, 'SETUID')) return cannotSwitchUser(out);
    return serve(
      { io, out },
      {
        startUpUs: 120_000,
        listener: {
          ...apacheBindings(call, HTTPD_CONF),
          http: (request) => {
            const answer = page(request.path, io.files);
            // The common log format is the combined format without the referrer and user agent.
            printEach(out, request, combined(io, request, answer).replace(/( "[^"]*"){2}$/, ''));
            return { ...answer, headers: { Server: `Apache/${version} (Unix)`, 'Content-Type': 'text/html' } };
          },
        },
        ready: () => [
          apacheLog(io, 'mpm_event', `AH00489: Apache/${version} (Unix) configured -- resuming normal operations`),
          apacheLog(io, 'core', "AH00094: Command line: 'httpd -D FOREGROUND'"),
        ],
        bindError: apacheBindError,
        end: {
          exitCode: 0,
          afterUs: 80_000,
          lines: () => [apacheLog(io, 'mpm_event', 'AH00492: caught SIGWINCH, shutting down gracefully')],
        },
      },
    );
  };
  const command: ServerCommand = {
    support: apacheSettings,
    runDirectory: { path: '/usr/local/apache2/logs', needsRoot: true },
    version: { line: `Server version: Apache/${version} (Unix)`, flags: '-v -V' },
    commands: '-t -S -M -l -L graceful graceful-stop restart stop',
    configuration: (call) => [apacheConfiguration(call, HTTPD_CONF)],
  };
  const program = serverProgram(command, run);
  return {
    cmd: ['httpd-foreground'],
    programs: { 'httpd-foreground': program, httpd: program },
    needs: { memoryBytes: mebibytes(8), cpuMillicores: 1, requestCpuUs: 250 },
    files: { [HTTPD_CONF]: DEFAULT_CONF },
    env: { HTTPD_PREFIX: '/usr/local/apache2', HTTPD_VERSION: version },
  };
}
