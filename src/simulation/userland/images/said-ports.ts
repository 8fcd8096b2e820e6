import { isAssignable } from '../../contracts/bindings.ts';
import { addressOf, type Bound, boundTo, isLocalOnly, splitAddress } from '../bind.ts';
import type { ProgramIo } from '../../contracts/programs.ts';

/**
 * Extracts the listening ports from a server's arguments: `--port=8080`, `-p 8080`, `--bind 0.0.0.0:8000`,
 * `--web.listen-address=:9100`.
 */
export function saidPorts(words: readonly string[]): { readonly ports: readonly number[]; readonly isLocal: boolean } {
  const text = words.join(' ');
  const numbers = [...text.matchAll(/(?:^|\s)(?:--?[\w.-]*port|-p)[=\s](\d{2,5})(?=\s|$)/gi)].map(([, port]) =>
    Number(port),
  );
  const places = [...text.matchAll(/(?:^|[\s=])([\d.]+|localhost|\[::1?\]|\*|):(\d{2,5})(?=\s|$)/g)];
  const isLocal = places.length > 0 && numbers.length === 0 && places.every(([, address]) => isLocalOnly(address));
  return { ports: [...new Set([...numbers, ...places.map(([, , port]) => Number(port))])], isLocal };
}

const flagsAbout = (topics: string): RegExp =>
  new RegExp(`(?<=^|\\s)--?(?:[\\w.-]*[._-])?(?:${topics})(?:[._-][\\w.-]*)?[=\\s](?!-)\\S+`, 'gi');
const OTHER_SERVER = flagsAbout('backend|cache|database|db|mongo|mysql|postgres|redis|remote|smtp|target|upstream');
const SIDE_PORT = flagsAbout('admin|cluster|console|debug|healthz?|metrics|pprof|probe|telemetry');

/**
 * Sorts a placeholder's arguments. `own` leaves out the flags that name another server, such as `--redis-port`. `main`
 * also leaves out those for an additional port, such as `--metrics-bind-address`.
 */
export function listeningWords(
  { spec }: ProgramIo,
  words: readonly string[],
): Record<'own' | 'main', readonly string[]> {
  if (spec.leniency?.omitsServerNotes) return { own: words, main: words };
  const own = words.join(' ').replace(OTHER_SERVER, '');
  return { own: [own], main: [own.replace(SIDE_PORT, '')] };
}

const ADDRESS_FLAG =
  /(?:^|\s)--?([\w.-]*(?:listen|bind)[\w.-]*|b|host|ip|client|(?:http[.-]|server\.)?addr(?:ess)?|urls)[=\s](?:\w+:\/\/)?((?:\d+(?:\.\d+){3}|localhost|\[::1?\])(?::\d+)?|:\d+)(?=\s|$)/g;

/**
 * Guesses the addresses of a server's ports from flags such as `--listen-address=127.0.0.1:9100` and `--host
 * localhost`. Differs: a placeholder server takes its bind address from its arguments, and never from a file.
 */
export function saidBindings(io: ProgramIo, words: readonly string[], ports: readonly number[]): Bound {
  const { own, main } = listeningWords(io, words);
  const said = [...own.join(' ').matchAll(ADDRESS_FLAG)].flatMap(([, flag, value]) => {
    const one = splitAddress(value, 0);
    // A flag such as --host may name another server.
    return /listen|bind/.test(flag) || isAssignable(addressOf(io, one.address), io.ip) ? [one] : [];
  });
  const fallback = [{ address: saidPorts(main).isLocal ? 'localhost' : '' }];
  const hostsOf = (port: number): readonly { readonly address: string }[] =>
    [port, 0].map((wanted) => said.filter((one) => one.port === wanted)).find(({ length }) => length > 0) ?? fallback;
  return boundTo(
    io,
    ports.flatMap((port) => hostsOf(port).map(({ address }) => ({ address, port }))),
  );
}
