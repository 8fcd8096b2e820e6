import { refuses } from '../../contracts/leniency.ts';
import type { ProgramMain } from '../../contracts/programs.ts';
import type { ProgramCall } from './image.ts';
import { unsupported, unsupportedMessage } from './unsupported.ts';
import { web } from './web.ts';
import { boundTo } from '../bind.ts';
import { notSimulatedNote } from '../../contracts/support.ts';
import { refuseToRun } from './unsimulated-command.ts';

const WORK_US = 2_000_000;
/** A call that binds to a literal address in Python, JavaScript or Go. Captures the host, and a port that follows it. */
const BIND_CALL =
  /(?:(?:Server|\.bind)\(\(|\.listen\(\w+,|\.run\([^()]{0,80}host\s*=|ListenAndServe\(|Listen\("tcp",)\s*["'](localhost|[\d.]*)(?=[:"'])(?:(?::|["'],\s*)(\d+))?/;

/**
 * Imitates a program from its source without running it. A server listens on the port named in the source, or else in
 * the pod, and responds with the first string that the source sends. A task runs briefly and exits. `what` names the
 * feature that kept an interpreter from running the source. It's reported on standard error, and anything but a server
 * then exits with 1.
 */
export function* sourceServer(call: ProgramCall, source: string, what = ''): ProgramMain {
  const { io, variables } = call;
  const [, address = '', ownPort] = (!io.spec.leniency?.ignoresBindAddresses && BIND_CALL.exec(source)) || [];
  const program = `the program that ${call.words[0]} runs`;
  const port = portIn(source, variables);
  if (!io.isFirst || io.spec.isTask || (port === undefined && !/listen|serve|run\(/.test(source))) {
    if (what !== '' && refuses(io.spec.leniency, 3)) return unsupported(call, what);
    if (io.isTyped) return refuseToRun(call, program);
    io.note(notSimulatedNote(program, "it didn't run, and is assumed to succeed"));
    yield WORK_US;
    return 0;
  }
  if (what !== '') {
    io.why('program.not-played', { program: call.words.join(' '), what });
    call.err(`${unsupportedMessage(call, what)} A placeholder server answers requests instead of this program.\n`);
  }
  const notes = [notSimulatedNote(program, 'a placeholder runs instead')];
  if (what === '') io.note(notes[0]);
  const named = ownPort === undefined ? port : Number(ownPort);
  const ports = named === undefined ? (io.spec.containerPorts ?? []) : [named];
  const bound = boundTo(
    io,
    ports.map((one) => ({ address, port: one })),
  );
  const [, , said = 'ok'] = /(?:\.(?:end|send|write)\(|return )\s*b?(["'`])((?:[^\\]|\\.)*?)\1/.exec(source) ?? [];
  const body = said.replaceAll('\\n', '\n');
  return yield* web(call, {
    ...bound,
    notes,
    answersHttps: true,
    startUpUs: 400_000,
    page: () => body,
    end: { exitCode: 143, afterUs: 0 },
  });
}

function portIn(source: string, variables: ReadonlyMap<string, string>): number | undefined {
  if (/environ.{0,8}PORT|env\.PORT/.test(source) && variables.has('PORT')) return Number(variables.get('PORT'));
  const [, text] =
    /(?:listen\(|port\s*=\s*|PORT\s*\|\|\s*|Server\(\(\s*["'][^"']*["'],\s*)(\d{2,5})/i.exec(source) ?? [];
  return text === undefined ? undefined : Number(text);
}
