import type { Dialect } from './parse-expression.ts';
import { TableParser } from './parse-table.ts';
import type { Column, Expression, Select, Shown, Source, Statement } from './syntax.ts';
import { isHarmlessSetting } from './unsupported.ts';

/** Statements that real servers support but this parser doesn't. */
const beyond =
  /^(with|call|do|copy|load|merge|replace|rename|prepare|execute|declare|listen|notify|show|explain|savepoint|revoke|comment)$/;
/** These are no-ops: there are no caches or concurrent statements, and `GRANT` gets here only in earlier sessions. */
const quiet = /^(grant|flush|analyze|vacuum|optimize|lock|unlock|checkpoint|reindex)$/;

/** Reads one statement. Throws SqlError. Source: MySQL 8.4 Reference Manual ch. 15 and PostgreSQL 16 SQL Commands, in part. */
export const parseStatement = (sql: string, dialect: Dialect): Statement => new Parser(sql, dialect).statement();

class Parser extends TableParser {
  statement(): Statement {
    const word = this.next.text.toLowerCase();
    const statement = this.any(word);
    if (statement.kind === 'nothing') while (this.next.kind !== 'end') this.at++;
    this.accept(';');
    if (this.next.kind !== 'end') this.fail();
    return statement;
  }

  private any(word: string): Statement {
    if (this.is('select')) return this.select();
    const namesSchema = !this.dialect.isMysql && (this.is('create', 'schema') || this.is('drop', 'schema'));
    if (namesSchema && !this.dialect.skipsChecks) this.unsupported(`${word.toUpperCase()} SCHEMA`);
    if (this.accept('create')) return this.create();
    if (this.accept('drop')) return this.drop();
    if (this.accept('insert')) return this.insert();
    if (this.accept('update')) return this.update();
    if (this.accept('delete', 'from')) return { kind: 'delete', ...this.place(), change: [], where: this.where() };
    if (this.accept('truncate')) return (this.accept('table'), this.removal('truncate', false));
    if (this.accept('alter')) return this.alter();
    if (this.accept('use')) return { kind: 'use', name: this.name() };
    // `psql` describes tables in its own way, which the simulation encodes as `\users`.
    if (
      this.dialect.isMysql ? this.accept('show') || this.accept('describe') || this.accept('desc') : this.accept('\\')
    )
      return this.show(word);
    if (this.accept('begin') || this.accept('start', 'transaction')) return { kind: 'begin' };
    if (word === 'commit' || word === 'rollback') return (this.at++, { kind: word });
    if (this.accept('set') || this.accept('reset')) return this.setting(word.toUpperCase());
    if (beyond.test(word) && this.next.kind === 'word') this.unsupported(word.toUpperCase());
    if (quiet.test(word) && this.next.kind === 'word') return { kind: 'nothing', tag: word.toUpperCase() };
    return this.fail();
  }

  private setting(tag: string): Statement {
    do {
      if (!this.accept('session')) this.accept('local');
      if (!isHarmlessSetting(this.next.text)) this.rejectWord(tag);
      while (this.next.kind !== 'end' && !this.is(',')) this.at++;
    } while (this.accept(','));
    return { kind: 'nothing', tag };
  }

  /** Reports the next word as an unsupported form of the statement. */
  private rejectWord(statement: string): never {
    return this.next.kind === 'word' ? this.unsupported(`${statement} ${this.next.text.toUpperCase()}`) : this.fail();
  }

  private place(): { readonly name: string; readonly at: number } {
    const { at } = this.next;
    return { name: this.table(), at };
  }

  /** Skips options such as `ENGINE=InnoDB`, and returns them. */
  private options(): string[] {
    const words: string[] = [];
    while (this.next.kind !== 'end' && !this.is(';')) words.push(this.tokens[this.at++].text);
    return words;
  }

  private adding(kind: 'create-table' | 'alter-table', tag: string, name: string, columns: Column[] = []) {
    return { kind, tag, name, columns, constraints: this.constraints };
  }

  private create(): Statement {
    this.accept('or', 'replace');
    const isSchema = this.is('schema') && !this.dialect.isMysql;
    if (this.accept('database') || this.accept('schema')) {
      const isLenient = this.accept('if', 'not', 'exists');
      const name = this.name();
      const [, owner] = /\bowner (?:= )?(\S+)/i.exec(this.options().join(' ')) ?? [];
      return { kind: 'create-database', name, isLenient, owner, isSchema };
    }
    if (this.accept('user') || this.accept('role')) return this.user(true);
    if (this.is('unique', 'index')) return this.uniqueIndex();
    if (this.accept('index')) {
      // An index that isn't unique only makes queries faster.
      while (this.next.kind !== 'end' && !this.accept('on')) this.at++;
      return { kind: 'nothing', tag: 'CREATE INDEX', table: this.table() };
    }
    this.accept('temporary');
    if (!this.accept('table'))
      return /^(view|function|procedure|trigger|event|type|sequence|materialized|extension)$/i.test(this.next.text)
        ? this.rejectWord('CREATE')
        : this.fail();
    const isLenient = this.accept('if', 'not', 'exists');
    const name = this.table();
    if (this.is('as') || this.is('like')) this.unsupported('CREATE TABLE AS');
    const columns = this.enclosed(() => this.definition()).flat();
    this.options();
    return { ...this.adding('create-table', 'CREATE TABLE', name, columns), isLenient };
  }

  private uniqueIndex(): Statement {
    const plain = /^create\s+unique\s+index\b[^(]+\([\w\s,"`]+\)[\s;]*$/i;
    if (this.dialect.skipsChecks || !plain.test(this.sql)) this.unsupported('CREATE UNIQUE INDEX');
    for (const words of ['unique index', 'concurrently', 'if not exists']) this.accept(...words.split(' '));
    const index = this.is('on') ? undefined : this.name();
    this.expect('on');
    const name = this.table();
    this.accept('using', 'btree');
    this.constraints.push({ kind: 'key', name: index, columns: this.names() });
    return this.adding('alter-table', 'CREATE INDEX', name);
  }

  private removal(kind: 'drop-table' | 'truncate', isLenient: boolean): Statement {
    const tables = this.list(() => ({ ...this.place(), isLenient }));
    return { kind, tables, cascades: !this.accept('restrict') && this.accept('cascade') && !this.dialect.isMysql };
  }

  private drop(): Statement {
    const type = this.next.text.toLowerCase();
    // Views, functions and the like can't be created, so `DROP … IF EXISTS` has nothing to do.
    if (!/^(table|database|schema|user|role|index)$/.test(type) && !this.is(type, 'if', 'exists'))
      this.rejectWord('DROP');
    this.at++;
    const isLenient = this.accept('if', 'exists');
    if (type === 'table') return this.removal('drop-table', isLenient);
    if (type === 'user' || type === 'role') return { kind: 'drop-user', name: this.person(), isLenient };
    if (type === 'database' || type === 'schema') return { kind: 'drop-database', name: this.name(), isLenient };
    return { kind: 'nothing', tag: `DROP ${type.toUpperCase()}`, index: this.next.text };
  }

  private alter(): Statement {
    if (this.accept('user') || this.accept('role')) return this.user(false);
    if (!this.accept('table')) this.rejectWord('ALTER');
    const { skipsChecks } = this.dialect;
    if (!skipsChecks) this.accept('only');
    const { name, at } = this.place();
    if (!this.accept('add')) this.rejectWord('ALTER TABLE');
    if (this.is('index') || this.is('key')) return { kind: 'nothing', tag: 'ALTER TABLE', table: name };
    if (skipsChecks && ['constraint', 'primary', 'unique', 'foreign', 'check'].some((word) => this.is(word)))
      this.rejectWord('ALTER TABLE ADD');
    const columns = this.list(() => (this.accept('add'), this.accept('column') ? [this.column()] : this.definition()));
    return { ...this.adding('alter-table', 'ALTER TABLE', name, columns.flat()), at };
  }

  /** `'shop'@'%' IDENTIFIED BY 'secret'`, `shop WITH PASSWORD 'secret'`. */
  private user(isNew: boolean): Statement {
    const isLenient = this.accept('if', 'not', 'exists') || this.accept('if', 'exists');
    const name = this.person();
    const refused = ['rename', 'set', 'account', 'valid', this.dialect.skipsChecks ? 'nologin' : 'in'];
    const options = isNew && this.tokens[1].text.toLowerCase() === 'role' ? ['NOLOGIN'] : [];
    let password: string | undefined;
    while (this.next.kind !== 'end' && !this.is(';')) {
      if (refused.some((word) => this.is(word))) this.rejectWord(isNew ? 'CREATE USER' : 'ALTER USER');
      if (this.accept('password') || this.accept('by')) password = this.next.text;
      else if (this.next.kind === 'word') options.push(this.next.text.toUpperCase());
      this.at++;
    }
    return { kind: 'user', name, password, options, isNew, isLenient };
  }

  private person(): string {
    const name = this.next.kind === 'text' ? this.tokens[this.at++].text : this.name();
    if (!this.next.text.startsWith('@')) return name;
    // The host after a bare `@` is quoted.
    this.at += /^(text|name)$/.test(this.tokens[this.at + 1].kind) ? 2 : 1;
    return name;
  }

  private insert(): Statement {
    const ignores = this.accept('ignore');
    this.expect('into');
    const place = this.place();
    const columns = this.is('(') ? this.names() : undefined;
    const value = (): Expression => (this.accept('default') ? { kind: 'star' } : this.expression());
    const hasValues = this.accept('value') || this.accept('values');
    const rows = hasValues ? this.list(() => this.enclosed(value)) : this.select();
    const isLenient = this.accept('on', 'conflict');
    if (isLenient)
      while (!this.accept('do', 'nothing'))
        if (this.is('do') || this.next.kind === 'end') this.unsupported('ON CONFLICT DO UPDATE');
        else this.at++;
    if (this.is('on', 'duplicate')) this.unsupported('ON DUPLICATE KEY UPDATE');
    const returning = this.accept('returning') ? this.list(() => this.shown()) : [];
    return { kind: 'insert', ...place, columns, rows, isLenient: ignores || isLenient, returning };
  }

  private update(): Statement {
    const place = this.place();
    this.expect('set');
    const change = this.list((): readonly [string, Expression] => {
      const column = this.name();
      this.expect('=');
      return [column, this.expression()];
    });
    return { kind: 'update', ...place, change, where: this.where() };
  }

  private where(): Expression | undefined {
    return this.accept('where') ? this.expression() : undefined;
  }

  private show(word: string): Statement {
    if (word === 'show') {
      this.accept('full');
      if (this.accept('databases') || this.accept('schemas')) return { kind: 'show', what: 'databases' };
      if (this.accept('tables', 'from') || this.accept('tables', 'in'))
        return { kind: 'show', what: 'tables', name: this.name() };
      if (this.accept('tables')) return { kind: 'show', what: 'tables' };
      if (!this.accept('columns', 'from')) return this.unsupported(`SHOW ${this.next.text.toUpperCase()}`);
    }
    return { kind: 'show', what: 'columns', name: this.table() };
  }

  private select(): Select {
    this.expect('select');
    const isDistinct = this.accept('distinct');
    const shown = this.list(() => this.shown());
    const from = this.accept('from') ? this.sources() : [];
    const where = this.where();
    const groups = this.accept('group', 'by') ? this.list(() => this.expression()) : [];
    const having = this.accept('having') ? this.expression() : undefined;
    const order = this.accept('order', 'by')
      ? this.list(() => ({ by: this.expression(), isFalling: this.accept('desc') || (this.accept('asc') && false) }))
      : [];
    const limit = this.accept('limit') ? this.count() : undefined;
    // MySQL's `LIMIT offset, count`.
    const second = limit !== undefined && this.accept(',') ? this.count() : undefined;
    const offset = this.accept('offset') ? this.count() : second === undefined ? undefined : limit;
    return { kind: 'select', shown, from, isDistinct, where, groups, having, order, limit: second ?? limit, offset };
  }

  private count(): number {
    return this.next.kind === 'number' ? Number(this.tokens[this.at++].text) : this.fail();
  }

  private shown(): Shown {
    const { at } = this.next;
    const value = this.expression();
    const title = this.sql.slice(at, this.tokens[this.at - 1].end);
    if (!this.hasAlias(/^(from|where|group|order|limit|having|returning|union|into|offset|for)$/i))
      return { value, title };
    return { value, title, as: this.next.kind === 'text' ? this.tokens[this.at++].text : this.name() };
  }

  private hasAlias(keywords: RegExp): boolean {
    const { kind, text } = this.next;
    return this.accept('as') || kind === 'name' || (kind === 'word' && !keywords.test(text));
  }

  private sources(): Source[] {
    const sources = [this.source()];
    for (;;) {
      if (this.accept(',') || this.accept('cross', 'join')) sources.push(this.source());
      else if (this.is('right') || this.is('full')) this.unsupported(`${this.next.text.toUpperCase()} JOIN`);
      else {
        const isLeft = this.accept('left');
        if (isLeft) this.accept('outer');
        else this.accept('inner');
        if (!this.accept('join')) return isLeft ? this.fail() : sources;
        const source = this.source();
        this.expect('on');
        sources.push({ ...source, on: this.expression(), isLeft });
      }
    }
  }

  private source(): Source {
    if (this.is('(')) this.unsupported('subquery');
    const { name, at } = this.place();
    if (this.is('(')) this.unsupported(`${name}() in FROM`);
    const isNamed = this.hasAlias(
      /^(where|group|order|limit|having|left|right|full|inner|cross|join|on|offset|union|intersect|except|natural|using|window|for|returning)$/i,
    );
    return { name, as: isNamed ? this.name() : name.slice(name.lastIndexOf('.') + 1), at };
  }
}
