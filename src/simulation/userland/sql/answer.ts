import { refuses } from '../../contracts/leniency.ts';
import { notSimulatedNote } from '../../contracts/support.ts';
import type { ProgramIo } from '../../contracts/programs.ts';
import { clock } from '../images/serve.ts';
import { unsealed } from '../images/saved.ts';
import type { Rows } from './printed.ts';
import { earlierPartsOf, partsOf } from './script.ts';
import { type Outcome, SqlSession } from './session.ts';
import { SkippedSql } from './skipped.ts';
import { SqlError } from './syntax.ts';
import type { SqlStore } from './tables.ts';

/** A server's response to a batch of statements. Execution stops at the first error. */
export interface Told {
  readonly results: readonly Outcome[];
  /** The client's current database after the batch. */
  readonly database: string;
  readonly notes?: readonly string[];
  readonly problem?: { readonly text: string; /** The line number in the script. */ readonly line: number };
}

/** Reads a server's response and prints its notes. If `text` isn't a response, the problem is `lost`. */
export function received(io: ProgramIo, text: string | undefined, database: string, lost: string): Told {
  const told = unsealed<Told>(text) ?? { results: [], database, problem: { text: lost, line: 1 } };
  for (const note of told.notes ?? []) io.note(note);
  return told;
}

/** Returns the first statement's rows, or undefined if it returned none or failed. */
export function firstRows({ results: [first] }: Told): Rows['rows'] | undefined {
  return first && 'rows' in first ? first.rows : undefined;
}

export interface Asked {
  readonly sql: string;
  readonly user: string;
  readonly database: string;
  /** Whether the SQL comes from a file or a pipe. */
  readonly isScript?: boolean;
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

/** What a migration script may define, although it isn't simulated. */
const DEFINITION =
  /^(grant|revoke|alter\s+default|create\s+(or\s+replace\s+|constraint\s+|definer\S*\s+)*(function|procedure|trigger|unique))\b/i;

/**
 * Executes a client's SQL. Differs: MySQL, MariaDB and PostgreSQL support tables, rows, constraints, joins, grouping,
 * users, privileges and transactions that are sent in one piece. Views, schemas, subqueries and similar features return
 * a "not supported" error. A script's schemas, functions and triggers are skipped with a note, and a typed write that
 * would fire such a trigger fails.
 */
export function answerSql(server: Server, { sql, user, database, isScript }: Asked): Told {
  const { io, store, isMysql, version, words, skipped } = server;
  const skipsChecks = !refuses(io.spec.leniency, 9);
  const ignored = new SkippedSql();
  const unsimulated = (what: string, error: SqlError['kind'] = 'unsupported'): void => {
    if (!isScript && !skipped) throw new SqlError(error, [what]);
    (skipped ?? ignored).labels.add(error === 'unsupported' ? what : `a foreign key to the missing table ${what}`);
  };
  const all = (io.spec.leniency?.misreadsInitScripts ? earlierPartsOf : partsOf)(sql, isMysql);
  const { date, time } = clock(io);
  const surroundings = {
    isMysql,
    skipsUnsupported: !refuses(io.spec.leniency, 3),
    skipsChecks,
    isLax: skipsChecks || (isMysql && /\bsql_mode\s*=/i.test(sql)),
    unsimulated,
    isAdministrator: user === store.users.keys().next().value || skipped !== undefined,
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
  const notes = (): string[] => [...ignored.labels].map((what) => notSimulatedNote(what, "it's skipped"));
  const told = (): Told => ({ results, database: session.database, notes: notes() });
  // Dumps set this variable in comments that only MySQL reads.
  const switches = [...sql.matchAll(/\bforeign_key_checks\s*=\s*(0|off)?/gi)];
  for (const { text, at } of all) {
    try {
      session.skipsReferences = switches.findLast(({ index }) => index < at)?.[1] !== undefined;
      if (!skipsChecks && all.length === 1 && /^(begin|start|set\s+foreign_key_checks\W+0)\b/i.test(text))
        unsimulated('a transaction or setting that spans requests');
      const isDefinition = DEFINITION.test(text) || (!isMysql && /^create\s+schema\b/i.test(text));
      const skipping = skipped ?? (isScript && !skipsChecks && isDefinition ? ignored : undefined);
      const outcome = skipping ? skipping.run(session, text) : session.run(text);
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
