import type { Image } from './image.ts';
import { mebibytes } from './serve.ts';
import { goLog } from './samples.ts';
import { web } from './web.ts';
import { boundTo, goBindError, splitAddress } from '../bind.ts';
import { serverProgram } from './server-program.ts';
import { httpEchoSettings } from './server-support.ts';

/** HashiCorp's `http-echo`: answers every request with the text that it was given. */
export const httpEcho = (): Image => ({
  entrypoint: ['/http-echo'],
  isBare: true,
  programs: {
    'http-echo': serverProgram({ support: httpEchoSettings }, (call) => {
      const { io, words, variables } = call;
      const option = (name: string): string | undefined =>
        words.map((word) => new RegExp(`^--?${name}=([^]*)$`).exec(word)?.[1]).find((value) => value !== undefined) ??
        (words[
          words.findIndex((word) => /^--?/.test(word) && word.replace(/^--?/, '') === name) + 1 || words.length
        ] as string | undefined);
      const text = option('text') ?? variables.get('ECHO_TEXT');
      if (text === undefined) return missingText(call);
      const listen = option('listen') ?? ':5678';
      const status = (!io.spec.leniency?.omitsServerNotes && Number(option('status-code'))) || 200;
      return web(call, {
        ...boundTo(io, [splitAddress(listen)]),
        bindError: (failure) => [goLog(io, `[ERR] server exited with: ${goBindError(failure)}`)],
        startUpUs: 20_000,
        lines: [goLog(io, `[INFO] server is listening on ${listen}`)],
        page: ({ path }) => (path === '/health' ? '{"status":"ok"}\n' : { status, body: `${text}\n` }),
        line: ({ host, source, method, path, agent }, { status, body }) =>
          goLog(
            io,
            `${host} ${source}:${32_768 + io.random(28_000)} "${method} ${path} HTTP/1.1" ${status} ${body.length} "${agent}" 14.207µs`,
          ),
        end: { exitCode: 0, afterUs: 0, lines: () => [goLog(io, '[INFO] received interrupt, shutting down...')] },
      });
    }),
  },
  needs: { memoryBytes: mebibytes(4), cpuMillicores: 1, requestCpuUs: 40 },
});

function* missingText({ out }: { readonly out: (text: string) => void }): Generator<never, number> {
  out('Missing -text option!\n');
  return 127;
}
