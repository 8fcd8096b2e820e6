import type { ProgramIo } from '../../contracts/programs.ts';
import type { ProgramCall } from './image.ts';
import { listeningWords, saidPorts } from './said-ports.ts';

/** The values of the container's variables, and the files directly in its read-only volumes, such as a ConfigMap. */
function settingsOf({ spec, files }: ProgramIo): string[] {
  // The variables that the kubelet adds for Services name other pods' ports.
  const own = spec.env.filter(({ name, value }) => !/_SERVICE_PORT|_PORT_\d/.test(name) && !value.startsWith('tcp:'));
  const paths = files
    .mounted()
    .filter(({ isReadOnly, mountPoint }) => isReadOnly && !mountPoint.endsWith('/serviceaccount'))
    .flatMap(({ mountPoint }) => files.list(mountPoint)?.map((name) => `${mountPoint}/${name}`) ?? mountPoint);
  return [...own.map(({ value }) => value), ...paths.map((path) => files.read(path) ?? '')];
}

/**
 * Guesses where a known server listens: on the ports in its arguments, on its usual ones unless an argument moves the
 * first of them, and on the declared ones that its settings mention.
 */
export function portsOf({ io, words }: ProgramCall, usual: readonly number[]): readonly number[] {
  const { own, main } = listeningWords(io, words);
  const said = saidPorts(own).ports;
  if (io.spec.leniency?.omitsServerNotes) return said.length > 0 ? said : usual;
  const others = usual.slice(1);
  const ports = saidPorts(main).ports.every((port) => others.includes(port)) ? [...usual, ...said] : said;
  const isMentioned = (port: number): boolean =>
    new RegExp(`\\b${port}\\b`).test([...others, ...own, ...settingsOf(io)].join(' '));
  return [
    ...new Set([
      ...ports,
      ...(io.spec.containerPorts ?? []).filter((port) => ports.includes(port) || isMentioned(port)),
    ]),
  ];
}
