import { refuses } from '../../contracts/leniency.ts';
import type { ProgramIo } from '../../contracts/programs.ts';
import { clock } from '../images/serve.ts';
import type { Rows } from './printed.ts';
import { earlierPartsOf, partsOf } from './script.ts';
import { type Outcome, SqlSession } from './session.ts';
import type { SkippedSql } from './skipped.ts';
import { SqlError } from './syntax.ts';
import type { SqlStore } from './tables.ts';

/** A server's response to a batch of statements. Execution stops at the first error. */
export interface Told {
  readonly results: readonly Outcome[];
  /** The client's current database after the batch. */
  readonly database: string;
  readonly problem?: { readonly text: string; /** The line number in the script. */ readonly line: number };
}

/** Returns the first statement's rows, or undefined if it returned none or failed. */
export function firstRows({ results: [first] }: Told): Rows['rows'] | undefined {
  return first && 'rows' in first ? first.rows : undefined;
}

export interface Asked {
  readonly sql: string;
  readonly user: string;
  readonly database: string;
}

export interface Server {
  readonly io: ProgramIo;
  readonly store: SqlStore;
  readonly isMysql: boolean;
  readonly version: string;
  /** Formats an error in this server's wording. */
  readonly words: (error: SqlError, sql: string) => string;
  /** Set while the init scripts run. */
  readonly skipped?: SkippedSql | undefined;
}

/**
 * Executes a client's SQL. Differs: MySQL, MariaDB and PostgreSQL support tables, rows, joins, grouping, users and
 * transactions that are sent in one piece. Views, subqueries, procedures and similar features return a "not supported"
 * error.
 */
export function answerSql(server: Server, { sql, user, database }: Asked): Told {
  const { io, store, isMysql, version, words, skipped } = server;
  const all = (io.spec.leniency?.misreadsInitScripts ? earlierPartsOf : partsOf)(sql, isMysql);
  const { date, time } = clock(io);
  const surroundings = {
    isMysql,
    skipsUnsupported: !refuses(io.spec.leniency, 3),
    version,
    host: io.spec.podName,
    user,
    database,
    now: `${date} ${time}`,
    random: io.random,
  };
  const isOne = !isMysql && all.length > 1;
  const session = new SqlSession(store, surroundings, isOne);
  const results: Outcome[] = [];
  const told = (): Told => ({ results, database: session.database });
  for (const { text, at } of all) {
    try {
      const outcome = skipped ? skipped.run(session, text) : session.run(text);
      if (outcome) results.push(outcome);
    } catch (error) {
      if (!(error instanceof SqlError)) throw error;
      const shifted = isMysql || error.at === undefined ? error : new SqlError(error.kind, error.names, error.at + at);
      const line = sql.slice(0, at).split('\n').length;
      // PostgreSQL rolls back the whole batch.
      return { ...told(), problem: { text: words(shifted, isMysql ? text : sql), line } };
    }
  }
  try {
    if (isOne) session.commit();
  } catch (error) {
    if (!(error instanceof SqlError)) throw error;
    return { results: [], database, problem: { text: words(error, sql), line: 1 } };
  }
  return told();
}
