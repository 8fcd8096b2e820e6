import { splitNames } from '../../contracts/support.ts';
import { isGrant } from './grant.ts';
import type { Outcome, SqlSession } from './session.ts';
import { SqlError } from './syntax.ts';

/** The words that a statement can start with in PostgreSQL, MySQL or MariaDB. */
const verbs = splitNames(`abort alter analyse analyze begin binlog cache call change charset check checkpoint checksum
  close cluster comment commit connect copy create deallocate declare delete desc describe discard do drop end execute
  exit explain fetch flush grant handler if import insert install kill listen load lock merge move notify optimize
  prepare purge quit reassign refresh reindex release rename repair replace reset revoke rollback savepoint security
  select set show source start stop system table truncate uninstall unlisten unlock update use vacuum values with xa`);
/** Statements that can create or change objects without naming them. */
const INDIRECT = /^(do|call|select|execute|source|create\s+extension|\\(i\w*|c|connect))\b|\b(search_path|sql_mode)\b/i;
/** PostgreSQL's schemas, which the parser would take for databases, and psql's commands. */
const MISREAD = /^((create|drop)\s+schema\b|\\\S)/i;
/** An account that may share its name with another one. Users are stored without their host. */
const LOCAL_ACCOUNT = /^create\s+user\b[^@]*@(?!['"`]%['"`])/i;
const LABEL = /^\\\w+|^((create|alter|drop)\s+(or\s+replace\s+|unique\s+|materialized\s+)?)?[a-z]+/i;
const TABLE = /\b(?:into|update|table|from)\s+([^\s(]+)/i;
/** A statement that gives a table a rule for its rows. */
const RULE =
  /^(?:create\s+(?:or\s+replace\s+|constraint\s+|definer\S*\s+)*(?:trigger|policy|unique\s+index|rule\b[^]*?\bon)\b[^]*?\b(?:on|to)|alter\s+table)(?:\s+(?:only|if\s+exists))*\s+([\w."`]+)/i;

const wordsIn = (text: string): readonly string[] => text.toLowerCase().match(/[\w-]+/g) ?? [];
const isAmong = (words: ReadonlySet<string>, name: string): boolean => words.has(wordsIn(name).at(-1) ?? '');

/**
 * What a database skips while it runs its init scripts. Differs: an init script's statement that isn't simulated, or
 * that may depend on such a statement, is skipped with a note. Only an error that the real server is sure to report
 * stops the container, so most syntax errors don't.
 */
export class SkippedSql {
  /** The kinds of what was skipped, such as `CREATE EXTENSION`. */
  readonly labels = new Set<string>();
  private readonly mentioned = new Set<string>();
  /** Names that may be free in the real server, although they're taken here. */
  private readonly freed = new Set<string>();
  private mayAffectAll = false;

  /** Returns undefined if the statement is skipped. Throws SqlError if the real server would fail too. */
  run(session: SqlSession, sql: string): Outcome | undefined {
    const { isMysql } = session.now;
    if (isMysql && LOCAL_ACCOUNT.test(sql)) for (const word of wordsIn(sql)) this.freed.add(word);
    try {
      if (isMysql || !MISREAD.test(sql)) return session.run(sql);
    } catch (error) {
      if (!(error instanceof SqlError) || this.isCertain(error, sql, isMysql)) throw error;
    }
    const label = LABEL.exec(sql)?.[0].replace(/\s+/g, ' ') ?? 'SQL';
    this.labels.add(label.startsWith('\\') ? label : label.toUpperCase());
    const [head = '', table] = RULE.exec(sql) ?? [];
    const on = head.toUpperCase().match(/\b(INSERT|UPDATE|DELETE)\b/g) ?? undefined;
    const rule = { kind: 'unsupported', name: `the effect of ${label.toUpperCase()}`, columns: [], verbs: on } as const;
    if (table && (session.database || table.includes('.'))) session.addUnsupported(table.replace(/["`]/g, ''), rule);
    this.mayAffectAll ||= INDIRECT.test(sql);
    for (const word of wordsIn(sql)) this.mentioned.add(word);
    if (/\b(drop|rename)\b/i.test(sql)) for (const word of wordsIn(sql)) this.freed.add(word);
    return undefined;
  }

  /** Records a program or a file whose effect is unknown. */
  skipUnknown(label: string): void {
    this.labels.add(label);
    this.mayAffectAll = true;
  }

  /** Whether something that was skipped may have created or changed one of these objects. */
  mayAffect(names: readonly string[]): boolean {
    return this.mayAffectAll || names.some((name) => isAmong(this.mentioned, name));
  }

  private isCertain({ kind, names, at }: SqlError, sql: string, isMysql: boolean): boolean {
    const [name = ''] = names;
    // Both branches of an `\if` run here.
    if (this.labels.has('\\if')) return false;
    if (isGrant(sql) && kind !== 'unknown-user') return false;
    const isTaken = !isAmong(this.freed, name) && !/^create\s+(or\s+replace|temporary)\b/i.test(sql);
    const isUnaffected = !this.mayAffect([name, TABLE.exec(sql)?.[1] ?? '']);
    switch (kind) {
      case 'syntax':
        if (at === 0) return /^[a-z]+$/i.test(name) && !verbs.includes(name.toLowerCase());
        return name === ')' && sql.slice(0, at).trimEnd().endsWith(',');
      case 'database-exists':
      case 'user-exists':
        return isTaken;
      case 'table-exists':
        return isTaken && !this.mayAffectAll;
      case 'unknown-table':
        return isUnaffected && !/^mysql\.|\b(only|dual)$/i.test(name);
      case 'unknown-column':
        // In an expression, which has an offset, the name may be a keyword that the parser doesn't know.
        return isUnaffected && at === undefined;
      case 'unknown-user':
      case 'needs-no-transaction':
        return isUnaffected && !isMysql && !/^(all|current_user|session_user)$/.test(name);
      case 'duplicate':
        // MySQL replaces 0 with the next auto-increment value.
        return isUnaffected && names[3] !== '0';
      case 'unknown-database':
      case 'no-database-chosen':
      case 'null':
        return isUnaffected;
      case 'orphan':
        return this.labels.size === 0 && !isMysql;
      case 'count':
        return isUnaffected && /\)\s*values\b/i.test(sql);
      default:
        return kind === 'full';
    }
  }
}
