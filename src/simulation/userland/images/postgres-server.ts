import type { Listener, ProgramIo } from '../../contracts/programs.ts';
import { answerSql, type Server, type Told } from '../sql/answer.ts';
import { postgresWords } from '../sql/postgres-words.ts';
import { SqlStore } from '../sql/tables.ts';
import { wordsOn } from './client.ts';
import { sealed } from './saved.ts';

const placeIn = (folder: string) =>
  ({ folder: `${folder}/base`, ending: '.table', marker: 'PG_VERSION', users: `${folder}/global/pg_authid` }) as const;

/** Creates the server's data store in `folder` and selects its SQL dialect. */
export const serverOf = (io: ProgramIo, folder: string, version: string): Server => ({
  io,
  isMysql: false,
  version,
  store: new SqlStore(io.files, placeIn(folder), io.spec.leniency),
  words: postgresWords,
});

/**
 * Handles a client's line: `user database password`, optionally followed by SQL and, for a script, one more word.
 * With `isOpen`, no password is
 * required.
 */
export const listenerOf = (server: Server, isOpen: boolean): Listener => ({
  ports: [5432],
  talk: (line) => {
    const [user = '', database = '', password, sql, script] = wordsOn(line);
    const isExcused = user === '' || server.skipped?.mayAffect([user, database]);
    const problem = isExcused
      ? ''
      : objection(server, user, database, isOpen || password === '@local' ? undefined : password);
    if (problem !== '' || sql === undefined) return problem;
    return sealed(answerSql(server, { sql, user, database, isScript: !!script }) satisfies Told);
  },
});

function objection({ store }: Server, user: string, database: string, password: string | undefined): string {
  const expected = store.users.get(user);
  if (password !== undefined && (expected === undefined || expected !== password))
    return `password authentication failed for user "${user}"`;
  if (expected === undefined) return `role "${user}" does not exist`;
  if (store.grants.some(([who, what]) => who === user && what === 'NOLOGIN'))
    return `role "${user}" is not permitted to log in`;
  return database === 'template1' || store.databases.has(database) ? '' : `database "${database}" does not exist`;
}
