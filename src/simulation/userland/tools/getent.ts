import type { ProgramMain } from '../../contracts/programs.ts';
import type { ContainerCall } from './call.ts';
import { isAddress, nameBehind, search } from './lookup.ts';
import { resolve, settingsOf } from './resolver.ts';

/** `getent hosts web` and `getent passwd` query the C library's databases. Exits with 2 if the key isn't found. */
export function* getent({ words: [, database, key], out, err, io }: ContainerCall): ProgramMain {
  if (database === 'passwd' || database === 'group') {
    const lines = (io.files.read(`/etc/${database}`) ?? '').split('\n').filter(Boolean);
    const found = lines.filter((line) => key === undefined || [line.split(':')[0], line.split(':')[2]].includes(key));
    out(found.map((line) => `${line}\n`).join(''));
    return found.length === 0 ? 2 : 0;
  }
  if (!/^(a?hosts(v4)?)$/.test(database ?? '')) return (err(`Unknown database: ${database ?? ''}\n`), 1);
  if (key === undefined) return (out(io.files.read('/etc/hosts') ?? ''), 0);
  const ip = yield* resolve(io, key);
  if (ip === undefined) return 2;
  const server = settingsOf(io).servers[0] ?? '127.0.0.1';
  // This only finds the full name, which a real lookup returns with the address.
  const found = isAddress(key) ? undefined : yield* search({ ...io, noteLookup: undefined }, server, 'A', key);
  const name = isAddress(key)
    ? yield* nameBehind(io, server, key)
    : typeof found === 'object'
      ? found.name.replace(/\.$/, '')
      : key;
  if (name === undefined) return 2;
  out(`${ip.padEnd(15)} ${name}\n`);
  return 0;
}
