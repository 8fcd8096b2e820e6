import { ExpressionParser } from './parse-expression.ts';
import type { Column, Expression, Select, Shown, Source, Statement } from './syntax.ts';
import { tokensOf } from './tokens.ts';
import { isHarmlessSetting } from './unsupported.ts';

/** Statements that real servers support but this parser doesn't. */
const beyond =
  /^(with|call|do|copy|load|merge|replace|rename|prepare|execute|declare|listen|notify|show|explain|savepoint|revoke|comment)$/;
/** These are no-ops: every user has all privileges, and there are no caches or concurrent statements. */
const quiet = /^(grant|flush|analyze|vacuum|optimize|lock|unlock|checkpoint|reindex)$/;

/** Reads one statement. Throws SqlError. Source: MySQL 8.4 Reference Manual ch. 15 and PostgreSQL 16 SQL Commands, in part. */
export const parseStatement = (sql: string, isMysql: boolean): Statement => new Parser(sql, isMysql).statement();

class Parser extends ExpressionParser {
  private readonly sql: string;
  private readonly isMysql: boolean;

  constructor(sql: string, isMysql: boolean) {
    super(tokensOf(sql, isMysql), !isMysql);
    this.sql = sql;
    this.isMysql = isMysql;
  }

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
    if (this.accept('create')) return this.create();
    if (this.accept('drop')) return this.drop();
    if (this.accept('insert')) return this.insert();
    if (this.accept('update')) return this.update();
    if (this.accept('delete', 'from')) return { kind: 'delete', ...this.place(), where: this.where() };
    if (this.accept('truncate')) return (this.accept('table'), { kind: 'truncate', ...this.place() });
    if (this.accept('alter')) return this.alter();
    if (this.accept('use')) return { kind: 'use', name: this.name() };
    // `psql` describes tables in its own way, which the simulation encodes as `\users`.
    if (this.isMysql ? this.accept('show') || this.accept('describe') || this.accept('desc') : this.accept('\\'))
      return this.show(word);
    if (this.accept('begin') || this.accept('start', 'transaction')) return { kind: 'begin' };
    if (this.accept('commit')) return { kind: 'commit' };
    if (this.accept('rollback')) return { kind: 'rollback' };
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

  /** `users`, `public.users` or `shop.users`. */
  private table(): string {
    const name = this.name();
    return this.accept('.') ? `${name}.${this.name()}` : name;
  }

  private create(): Statement {
    this.accept('or', 'replace');
    if (this.accept('database') || this.accept('schema')) {
      const isLenient = this.accept('if', 'not', 'exists');
      const name = this.name();
      // Skips options such as the character set and owner, which have no visible effect here.
      while (this.next.kind !== 'end' && !this.is(';')) this.at++;
      return { kind: 'create-database', name, isLenient };
    }
    if (this.accept('user') || this.accept('role')) return this.user(true);
    if (this.is('unique', 'index')) this.unsupported('CREATE UNIQUE INDEX');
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
    if (!this.accept('(')) return this.is('as') || this.is('like') ? this.unsupported('CREATE TABLE AS') : this.fail();
    const columns = this.columns();
    // ENGINE=InnoDB and the like.
    while (this.next.kind !== 'end' && !this.is(';')) this.at++;
    return { kind: 'create-table', name, isLenient, columns };
  }

  private columns(): Column[] {
    const columns: Column[] = [];
    const keys = new Set<string>();
    const singles = new Set<string>();
    do {
      if (this.accept('constraint')) this.name();
      const isKey = this.accept('primary', 'key');
      const isUnique =
        !isKey && (this.accept('unique', 'key') || this.accept('unique', 'index') || this.accept('unique'));
      if (isKey || isUnique) {
        if (!this.is('(')) this.name();
        this.expect('(');
        const names = this.list(() => this.name().toLowerCase());
        // Multi-column UNIQUE constraints aren't enforced.
        if (names.length === 1 || isKey)
          for (const one of names) (names.length === 1 && isKey ? keys : singles).add(one);
        if (names.length > 1) for (const one of names) singles.delete(one);
        this.expect(')');
      } else if (this.is('foreign') || this.is('key') || this.is('index') || this.is('check')) this.skipPart();
      else columns.push(this.column());
    } while (this.accept(','));
    this.expect(')');
    return columns.map((column) => {
      const name = column.name.toLowerCase();
      const isKey = column.isKey || keys.has(name);
      return {
        ...column,
        isKey,
        isRequired: column.isRequired || isKey,
        isUnique: column.isUnique || singles.has(name),
      };
    });
  }

  /** Skips to the comma or parenthesis that ends the current part. */
  private skipPart(): void {
    for (let depth = 0; depth > 0 || !(this.is(',') || this.is(')')); this.at++) {
      if (this.next.kind === 'end') this.fail();
      if (this.is('(')) depth++;
      if (this.is(')')) depth--;
    }
  }

  private column(): Column {
    const name = this.name();
    let type = this.name().toLowerCase();
    for (const more of ['precision', 'varying', 'unsigned']) if (this.accept(more)) type += ` ${more}`;
    if (this.accept('(')) {
      type += `(${this.list(() => this.tokens[this.at++].text).join(',')})`;
      this.expect(')');
    }
    if (this.accept('unsigned')) type += ' unsigned';
    if (this.accept('with', 'time', 'zone') || this.accept('without', 'time', 'zone')) type = type.trim();
    let column: Column = {
      name,
      type,
      isRequired: false,
      isKey: false,
      isUnique: false,
      counts: /^(big|small)?serial$/.test(type),
    };
    while (!this.is(',') && !this.is(')') && !this.is(';') && this.next.kind !== 'end') column = this.trait(column);
    return column;
  }

  private trait(column: Column): Column {
    if (this.accept('not', 'null')) return { ...column, isRequired: true };
    if (this.accept('null')) return column;
    if (this.accept('primary', 'key')) return { ...column, isKey: true, isRequired: true };
    if (this.accept('unique')) return (this.accept('key'), { ...column, isUnique: true });
    if (this.accept('auto_increment')) return { ...column, counts: true };
    if (this.accept('default')) return { ...column, usual: this.expression() };
    if (this.accept('on', 'update')) return (this.expression(), column);
    if (this.accept('comment')) return (this.at++, column);
    if (this.accept('generated')) {
      while (!this.accept('identity'))
        if (this.next.kind === 'end') this.fail();
        else this.at++;
      return { ...column, counts: true };
    }
    if (!/^(references|check|collate|character|charset)$/i.test(this.next.text)) this.fail();
    this.skipPart();
    return column;
  }

  private drop(): Statement {
    const isTable = this.accept('table');
    if (!isTable && !this.is('database') && !this.is('schema') && !this.is('user') && !this.is('role'))
      return this.dropOther();
    const isUser = !isTable && (this.accept('user') || this.accept('role'));
    if (!isTable && !isUser) this.at++;
    const isLenient = this.accept('if', 'exists');
    if (isUser) return { kind: 'drop-user', name: this.person(), isLenient };
    if (!isTable) return { kind: 'drop-database', name: this.name(), isLenient };
    const names = this.list(() => this.table());
    this.accept('cascade');
    return { kind: 'drop-table', names, isLenient };
  }

  /** Views, triggers and the like can't be created, so `DROP … IF EXISTS` has nothing to do. Neither has `DROP INDEX`. */
  private dropOther(): Statement {
    const type = this.next.text.toLowerCase();
    if (!this.is('index') && !this.is(type, 'if', 'exists')) this.rejectWord('DROP');
    return { kind: 'nothing', tag: `DROP ${type.toUpperCase()}` };
  }

  private alter(): Statement {
    if (this.accept('user') || this.accept('role')) return this.user(false);
    if (!this.accept('table')) this.rejectWord('ALTER');
    const place = this.place();
    if (!this.accept('add')) this.rejectWord('ALTER TABLE');
    if (this.is('index') || this.is('key')) return { kind: 'nothing', tag: 'ALTER TABLE', table: place.name };
    if (['constraint', 'primary', 'unique', 'foreign', 'check'].some((word) => this.is(word)))
      this.rejectWord('ALTER TABLE ADD');
    this.accept('column');
    return { kind: 'add-column', ...place, column: this.column() };
  }

  /** `'shop'@'%' IDENTIFIED BY 'secret'`, `shop WITH PASSWORD 'secret'`. */
  private user(isNew: boolean): Statement {
    const isLenient = this.accept('if', 'not', 'exists') || this.accept('if', 'exists');
    const name = this.person();
    let password: string | undefined;
    while (this.next.kind !== 'end' && !this.is(';')) {
      if (['rename', 'set', 'nologin', 'account', 'valid'].some((word) => this.is(word)))
        this.rejectWord(isNew ? 'CREATE USER' : 'ALTER USER');
      if (this.accept('password') || this.accept('by')) password = this.next.text;
      this.at++;
    }
    return { kind: 'user', name, ...(password === undefined ? {} : { password }), isNew, isLenient };
  }

  private person(): string {
    const name = this.next.kind === 'text' ? this.tokens[this.at++].text : this.name();
    if (this.next.text.startsWith('@')) {
      this.at++;
      // The host after a bare `@` is quoted.
      if (this.next.kind === 'text' || this.next.kind === 'name') this.at++;
    }
    return name;
  }

  private insert(): Statement {
    const ignores = this.accept('ignore');
    this.expect('into');
    const place = this.place();
    let columns: string[] | undefined;
    if (this.accept('(')) {
      columns = this.list(() => this.name());
      this.expect(')');
    }
    const rows = this.is('select') ? this.select() : this.values();
    const isLenient = this.accept('on', 'conflict');
    if (isLenient)
      while (!this.accept('do', 'nothing'))
        if (this.is('do') || this.next.kind === 'end') this.unsupported('ON CONFLICT DO UPDATE');
        else this.at++;
    if (this.is('on', 'duplicate')) this.unsupported('ON DUPLICATE KEY UPDATE');
    const returning = this.accept('returning') ? this.list(() => this.shown()) : [];
    return {
      kind: 'insert',
      ...place,
      ...(columns ? { columns } : {}),
      rows,
      isLenient: ignores || isLenient,
      returning,
    };
  }

  private values(): readonly (readonly Expression[])[] {
    if (!this.accept('value')) this.expect('values');
    return this.list(() => {
      this.expect('(');
      const row = this.list((): Expression => (this.accept('default') ? { kind: 'star' } : this.expression()));
      this.expect(')');
      return row;
    });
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
      if (this.accept('tables'))
        return {
          kind: 'show',
          what: 'tables',
          ...(this.accept('from') || this.accept('in') ? { name: this.name() } : {}),
        };
      if (!this.accept('columns', 'from')) return this.unsupported(`SHOW ${this.next.text.toUpperCase()}`);
    }
    return { kind: 'show', what: 'columns', name: this.table() };
  }

  protected select(): Select {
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
    const { kind, text } = this.next;
    if (kind !== 'number') this.fail();
    this.at++;
    return Number(text);
  }

  private shown(): Shown {
    const { at } = this.next;
    const value = this.expression();
    const title = this.sql.slice(at, this.tokens[this.at - 1].end);
    const isNamed =
      this.accept('as') ||
      this.next.kind === 'name' ||
      (this.next.kind === 'word' &&
        !/^(from|where|group|order|limit|having|returning|union|into|offset|for)$/i.test(this.next.text));
    if (!isNamed) return { value, title };
    return { value, title, as: this.next.kind === 'text' ? this.tokens[this.at++].text : this.name() };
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
    const isNamed =
      this.accept('as') ||
      this.next.kind === 'name' ||
      (this.next.kind === 'word' &&
        !/^(where|group|order|limit|having|left|right|full|inner|cross|join|on|offset|union|intersect|except|natural|using|window|for|returning)$/i.test(
          this.next.text,
        ));
    return { name, as: isNamed ? this.name() : name.slice(name.lastIndexOf('.') + 1), at };
  }
}
