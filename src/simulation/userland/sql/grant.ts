import { allPrivileges } from './privileges.ts';
import type { Done, SqlSession } from './session.ts';
import { SqlError } from './syntax.ts';
import { tokensOf } from './tokens.ts';
import { isSystemName } from './unsupported.ts';

const OWNER = /^(alter (table|database|schema)) (?:only )?(\S+) owner to (\S+)$/i;
const GRANT =
  /^(grant|revoke|alter default privileges(?=.* (grant|revoke) ))(?:.* \2(?<=^alter.*))? ([^()]+?)(?: on (?:(table|schema|all tables in schema) )?(.+?))? (?:to|from) (\S+)( with grant option)?$/i;
/** Privileges that every user has here. */
const UNCHECKED = /^(usage|connect) on|on (all )?(sequence|function|procedure|routine|database)s? |_seq (to|from) /i;

export const isGrant = (sql: string): boolean => /^(grant|revoke|alter\s+(default|[^;]*\sowner\s+to))\s/i.test(sql);

/** Runs `GRANT`, `REVOKE`, `ALTER DEFAULT PRIVILEGES` or `ALTER … OWNER TO`. Throws SqlError. */
export function grant(sql: string, session: SqlSession): Done {
  const { now, privileges, users } = session;
  const words = tokensOf(sql, now.isMysql).map(({ kind, text }) =>
    kind === 'word' && !now.isMysql ? text.toLowerCase() : text,
  );
  const text = words.join(' ').replace(/ ?([.,@]) ?|[ ;]+$/g, '$1');
  const userOf = (account: string): string => {
    const [name] = account.split('@');
    if (name === 'public' || users.has(name)) return name;
    throw new SqlError(isSystemName(name) ? 'unsupported' : 'unknown-user', [name, 'GRANT']);
  };
  const [, alter, kind, name, owner] = OWNER.exec(text) ?? [];
  for (const object of alter ? objectsOf(kind, name, session) : []) privileges.own(userOf(owner), object);
  if (alter) return { tag: alter.toUpperCase(), count: 0 };
  const [, tag, later, list, type = 'table', on, accounts, option] = GRANT.exec(text) ?? [];
  const isGranted = (later ?? words[0]).toLowerCase() === 'grant';
  const isUnchecked = UNCHECKED.test(text.replace(/^\w+ /, ''));
  if (isGranted && isUnchecked) return { tag: tag?.toUpperCase() ?? 'GRANT', count: 0 };
  if (!tag || isUnchecked || /option/i.test(list) || (option && !now.isMysql))
    throw new SqlError('unsupported', [`this form of ${words[0].toUpperCase()}`]);
  const named = /^all\b/i.test(list) ? allPrivileges : list.toUpperCase().split(',');
  const granted = on ? [...named, ...(option ? ['GRANT'] : [])] : ['MEMBER'];
  if (!on) privileges.require('CREATE USER', '*.*');
  const objects = (on ?? list).split(',').flatMap((one) => (on ? objectsOf(later ?? type, one, session) : userOf(one)));
  for (const user of accounts.split(',').map(userOf))
    for (const object of objects) privileges.set(user, granted, object, isGranted);
  return { tag: tag.toUpperCase(), count: 0 };
}

/** Returns the objects as grants name them. Throws SqlError unless the user may grant privileges on them. */
function objectsOf(type: string, name: string, session: SqlSession): readonly string[] {
  const { database, privileges } = session;
  if (type === 'grant' || type === 'revoke') return [`${database}+`];
  const isInSchema = (table: string): boolean =>
    (table.includes('.') ? table : `public.${table}`).startsWith(`${name}.`);
  const tables = type.startsWith('all') ? [...session.tables(database).keys()].filter(isInSchema) : [name];
  if (/table/i.test(type) && !name.endsWith('*')) return tables.map((table) => session.need('GRANT', table));
  const scope = type === 'schema' ? `${database}/${name}` : name.replace(/^\*$/, `${database}.*`);
  const objects = type === 'database' ? [`${name}.*`, `${name}/public`] : [scope];
  return (privileges.require('GRANT', objects[0]), objects);
}
