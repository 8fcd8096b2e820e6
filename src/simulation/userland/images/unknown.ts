import type { Listener, ProgramMain } from '../../contracts/programs.ts';
import { notSimulatedNote } from '../../contracts/support.ts';
import { baseName, normal } from '../shell/world.ts';
import type { Image, ProgramCall } from './image.ts';
import { listeningWords, saidBindings, saidPorts } from './said-ports.ts';
import { mebibytes } from './serve.ts';
import { web } from './web.ts';
import { placeholderNote, withNoteLine, placeholderAnswer } from './placeholder.ts';
import { unmarked } from './contents.ts';
import { notFound } from '../../contracts/exec-error.ts';
import { refuses } from '../../contracts/leniency.ts';
import { refuseToRun } from './unsimulated-command.ts';

/** How long an unknown program takes when it runs as a task. */
const WORK_US = 2_000_000;
const ADVICE =
  "a placeholder answers every request with 200. To give it a behavior, use the pod's inspector or a scenario";

/**
 * The fallback for unlisted images. Its programs fail if a person runs them, and run briefly and exit if a Job, an init
 * container, a probe or a script waits for them. Otherwise they're servers that listen on the pod's declared
 * ports, or on any port if it declares none, and respond with their name, version and pod.
 */
export function unknown(tag: string, repository: string): Image {
  const title = `${unmarked(baseName(repository))} ${tag}`;
  return {
    isUnknown: true,
    entrypoint: ['/entrypoint'],
    programs: { grpc_health_probe: grpcHealthProbe, cp: (call) => copy(call, title) },
    otherwise: (call) => (isTask(call) ? work(call) : server(call, title)),
    needs: { memoryBytes: mebibytes(16), cpuMillicores: 1, requestCpuUs: 1_000 },
  };
}

/** `grpc_health_probe -addr=:8080`, which many custom images include for their probes. */
function* grpcHealthProbe({ io, words, out }: ProgramCall): ProgramMain {
  const address = words.map((word) => /^--?addr=(.*)$/.exec(word)?.[1]).find((found) => found !== undefined) ?? ':0';
  const [host, port] = address.split(':');
  const answer = yield* io.request(host || '127.0.0.1', Number(port), 'GRPC', '', 1_000_000);
  const isServing = answer.outcome === 'open';
  out(isServing ? 'status: SERVING\n' : `timeout: failed to connect service "${address}" within 1s\n`);
  return isServing ? 0 : 2;
}

/** `cp -r /assets /out`. Unknown source files are assumed to exist in the image, and contain its name and version. */
function* copy({ words, io: { files, note, spec, isTyped }, err }: ProgramCall, title: string): ProgramMain {
  const paths = words.slice(1).filter((word) => !word.startsWith('-'));
  const target = normal(paths.pop() ?? '/', '/');
  const isFolder = files.list(target) !== undefined;
  const put = (from: string, to: string): string | undefined => {
    const names = files.read(from) === undefined ? files.list(from) : undefined;
    if (!names && files.read(from) === undefined)
      note(notSimulatedNote(`${from} in ${spec.image}`, 'cp made up a file'));
    if (!names) return files.write(to, files.read(from) ?? `${title}\n`, false);
    files.makeDirectory(to);
    return names.map((name) => put(`${from}/${name}`, `${to}/${name}`)).find((problem) => problem !== undefined);
  };
  for (const path of paths) {
    const from = normal(path.replace(/\/[.*]$/, ''), '/');
    if (isTyped && (files.read(from) ?? files.list(from)) === undefined)
      return (err(`cp: can't stat '${path}': No such file or directory\n`), 1);
    const problem = put(from, isFolder ? `${target}/${baseName(from)}` : target);
    if (problem !== undefined) return (err(`cp: can't create '${target}': ${problem}\n`), 1);
  }
  return 0;
}

/** A program that runs briefly and exits with 0, unless a person runs it. */
export function* work({ io, words, err }: ProgramCall): ProgramMain {
  // No image has a program with a space in its name, or one inside a volume such as a ConfigMap.
  const isMounted = words[0].startsWith('/') && io.files.isVolume(words[0]) && io.files.space(words[0]).isReadOnly;
  const isMissing = /\s/.test(words[0]) || (isMounted && io.files.read(words[0]) === undefined);
  if (isMissing && !io.spec.leniency?.omitsServerNotes) return (err(`${notFound(words[0])}\n`), 127);
  const name = words[0] === '/entrypoint' ? 'the entrypoint' : words[0];
  if (io.isTyped) return refuseToRun({ io, err }, name);
  const note = notSimulatedNote(`${name} in ${io.spec.image}`, "it's assumed to exist and to succeed");
  // Under the earlier rules, a script may have saved this output.
  if (refuses(io.spec.leniency, 4)) err(`${note}\n`);
  yield io.isFirst ? WORK_US : 50_000;
  return 0;
}

/** Whether something waits for the program to exit. */
export function isTask({ io, words }: ProgramCall): boolean {
  if (!io.isFirst || io.isTyped || io.spec.isTask) return true;
  const script = [...io.spec.command, ...io.spec.args].find((word) => /\s/.test(word));
  if (script === undefined || !script.includes(words[0])) return false;
  const last = script.split(/&&|\|\||[;\n]/).findLast((part) => part.trim() !== '');
  return last?.includes(words[0]) === false && !new RegExp(`${escaped(words[0])}[^&\n;]*&(?!&)`).test(script);
}

const escaped = (text: string): string => text.replace(/[^\w/]/g, '\\$&');

function server(call: ProgramCall, title: string): ProgramMain {
  const [place, { spec }] = [placeOf(call), call.io];
  const note = placeholderNote(spec);
  return web(call, {
    ...place,
    ...saidBindings(call.io, call.words, place.ports),
    startUpUs: 200_000,
    grpc: true,
    answersHttps: true,
    notes: [note],
    lines: [notSimulatedNote(spec.image, ADVICE)],
    page: () => placeholderAnswer(spec, withNoteLine(spec, `${title} on ${spec.podName}\n`, note)),
    end: { exitCode: 0, afterUs: 50_000 },
  });
}

/**
 * Returns the ports from the program's arguments and the pod's `containerPort`s, or else from the `PORT` variable. If
 * none of them names its main port, that is wherever a probe, a Service or a client points.
 */
function placeOf({ io, words }: ProgramCall): Pick<Listener, 'ports' | 'isLocal' | 'anyPort'> {
  const { containerPorts = [], env } = io.spec;
  const { own, main } = listeningWords(io, words);
  const { ports, isLocal } = saidPorts(own);
  const named = [...saidPorts(main).ports, ...containerPorts];
  const port = Number(env.find(({ name }) => name === 'PORT')?.value);
  if (named.length === 0 && Number.isInteger(port) && port > 0) named.push(port);
  return { ports: [...new Set([...ports, ...named])], isLocal, anyPort: named.length === 0 };
}
