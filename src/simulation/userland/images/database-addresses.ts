import { type Bound, boundToList } from '../bind.ts';
import { optionsOf } from '../tools/options.ts';
import type { ProgramCall } from './image.ts';

/** Returns the last value of a setting in `name = value` lines. `-` and `_` in its name are the same. */
function lastValue(lines: readonly (string | undefined)[], name: string): string | undefined {
  const pattern = new RegExp(`^[ \\t]*${name.replaceAll('_', '[-_]')}\\b[ \\t=:]*([^#\\n]*)`, 'gm');
  return [...lines.join('\n').matchAll(pattern)].at(-1)?.[1].replace(/["']/g, '').trim();
}

/** PostgreSQL's `listen_addresses`. The image sets `*`, so another configuration file gets the default, localhost. */
export function postgresBindings(call: ProgramCall, folder: string, port: number): Bound {
  const hosts = lastValue(postgresConfiguration(call, folder), 'listen_addresses') ?? 'localhost';
  return boundToList(call.io, hosts.replace('*', '0.0.0.0,::'), port);
}

/** The texts of PostgreSQL's configuration files and `-c` flags. A later one wins. */
export function postgresConfiguration({ io, words }: ProgramCall, folder: string): (string | undefined)[] {
  const given = optionsOf(words, 'chpDkNB').options.all(
    'c',
    'h',
    'listen_addresses',
    'listen-addresses',
    'config_file',
    'config-file',
  );
  const flags = given.map(([name, value]) =>
    name === 'c' ? value : `${name === 'h' ? 'listen_addresses' : name}=${value}`,
  );
  const file = io.files.read(lastValue(flags, 'config_file') ?? `${folder}/postgresql.conf`);
  return [file ?? POSTGRESQL_CONF, io.files.read(`${folder}/postgresql.auto.conf`), ...flags];
}

export const POSTGRESQL_CONF = "# Kubeglass reads only this setting.\nlisten_addresses = '*'\n";

const MYSQL_FOLDERS = ['/etc/my.cnf.d', '/etc/mysql/mariadb.conf.d', '/etc/mysql/conf.d', '/etc/mysql/mysql.conf.d'];

/** The server's sections of MySQL's option files, without their headings. */
export function mysqlConfiguration({ io, words }: ProgramCall): string[] {
  const { options } = optionsOf(words);
  const included = MYSQL_FOLDERS.flatMap((folder) =>
    (io.files.list(folder) ?? []).filter((name) => name.endsWith('.cnf')).map((name) => `${folder}/${name}`),
  );
  const paths = options.has('defaults-file')
    ? [options.get('defaults-file')]
    : ['/etc/my.cnf', '/etc/mysql/my.cnf', ...included, options.get('defaults-extra-file')];
  const sections = paths.flatMap((path) => (path && io.files.read(path)?.split(/^[ \t]*\[/m)) || []);
  return sections.flatMap((text) => /^(?:mysqld|server|mariadbd?)\](.*)/s.exec(text)?.[1] ?? []);
}

/** MySQL's `bind-address` and `skip-networking`, from its arguments and its option files. */
export function mysqlBindings(call: ProgramCall, port: number): Bound {
  const { io, words } = call;
  const { options } = optionsOf(words, '', ['bind-address', 'bind_address']);
  const lines = [...mysqlConfiguration(call), ...[...options].map((pair) => pair.join('='))];
  const isOff = /^(|1|on|true)$/i.test(lastValue(lines, 'skip_networking') ?? 'off');
  return boundToList(io, isOff ? '' : (lastValue(lines, 'bind_address') || '*').replace(/^::$/, '*'), port);
}

export function mongoConfiguration({ io, words }: Pick<ProgramCall, 'io' | 'words'>): (string | undefined)[] {
  const { options } = optionsOf(words, 'f', ['config']);
  const path = options.get('config') ?? options.get('f');
  return [path && io.files.read(path)];
}

/** The `port` in a configuration's texts, or else `usual`. */
export const configuredPort = (
  { spec }: ProgramCall['io'],
  texts: readonly (string | undefined)[],
  usual: number,
): number => (!spec.leniency?.omitsServerNotes && Number(lastValue(texts, 'port'))) || usual;

/** The hosts that mongod's arguments or configuration file name, if any. */
export function mongoHosts({ io, words }: Pick<ProgramCall, 'io' | 'words'>): string | undefined {
  const { options } = optionsOf(words, 'f', ['bind_ip', 'config']);
  const lines = mongoConfiguration({ io, words });
  if (options.has('bind_ip_all')) return '*';
  const hosts = options.get('bind_ip') ?? (lastValue(lines, 'bindIpAll') === 'true' ? '*' : lastValue(lines, 'bindIp'));
  // A path is a Unix socket.
  return hosts?.replace(/\/[^,]*/g, '');
}
