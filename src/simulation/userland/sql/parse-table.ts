import { ExpressionParser } from './parse-expression.ts';
import { type Column, type Constraint, SqlError } from './syntax.ts';

const constraintWords = ['primary', 'unique', 'foreign', 'references', 'check'];

/** Parses the columns and constraints of a table. */
export abstract class TableParser extends ExpressionParser {
  /** The statement's constraints so far, including those in a column's definition. */
  protected readonly constraints: Constraint[] = [];

  /** Reads a column, a table constraint or an index. */
  protected definition(): Column[] {
    if (this.is('key') || this.is('index')) this.skipPart();
    else if (!this.constraint()) return [this.column()];
    return [];
  }

  /** Reads a constraint, if one comes next. A form that isn't supported becomes an `unsupported` constraint. */
  private constraint(column?: string): boolean {
    const name = this.accept('constraint') ? this.name() : undefined;
    const start = this.at;
    if (!constraintWords.some((word) => this.is(word))) return false;
    try {
      const rule = this.rule(column);
      if (column === undefined ? !this.endsPart() : this.is('deferrable')) this.fail();
      this.constraints.push({ name, ...rule });
    } catch (error) {
      if (!(error instanceof SqlError)) throw error;
      [this.at, this.open] = [start, 0];
      this.constraints.push({ kind: 'unsupported', name: this.skipPart(), columns: [] });
    }
    return true;
  }

  private rule(column: string | undefined): Constraint {
    const { at } = this;
    if (this.accept('check', '(')) {
      const condition = this.expression();
      this.expect(')');
      return { kind: 'check', condition, columns: this.tokens.slice(at, this.at).map(({ text }) => text) };
    }
    const kind = this.accept('primary') ? 'pkey' : this.accept('unique') ? 'key' : (this.accept('foreign'), 'fkey');
    if (!this.accept('key')) this.accept('index');
    const named = column === undefined && !this.is('(') ? { name: this.name() } : {};
    const columns = column === undefined ? this.names() : [column];
    if (kind !== 'fkey') return { kind, columns, ...named };
    this.expect('references');
    const parent = { table: this.table(), columns: this.is('(') ? this.names() : undefined };
    const actions: Record<string, string | undefined> = {};
    while (this.accept('on')) {
      const verb = this.tokens[this.at++].text.toUpperCase();
      const action = ['cascade', 'set null', 'restrict', 'no action'].find((one) => this.accept(...one.split(' ')));
      actions[verb] = action ?? this.fail();
    }
    return { kind, columns, parent: { ...parent, actions } };
  }

  protected endsPart(): boolean {
    return this.is(',') || this.is(')') || this.is(';') || this.next.kind === 'end';
  }

  /** Skips to the comma or parenthesis that ends the current part, and returns its text. */
  private skipPart(): string {
    const { at } = this.next;
    for (let depth = 0; depth > 0 || !this.endsPart(); this.at++) {
      if (this.next.kind === 'end') this.fail();
      depth += Number(this.is('(')) - Number(this.is(')'));
    }
    return this.sql.slice(at, this.next.at).replace(/\s+/g, ' ').trim();
  }

  protected column(): Column {
    const name = this.name();
    let type = this.name().toLowerCase();
    for (const more of ['precision', 'varying', 'unsigned']) if (this.accept(more)) type += ` ${more}`;
    if (this.is('(')) type += `(${this.enclosed(() => this.tokens[this.at++].text).join(',')})`;
    if (this.accept('unsigned')) type += ' unsigned';
    if (!this.accept('with', 'time', 'zone')) this.accept('without', 'time', 'zone');
    let column: Column = { name, type, counts: /^(big|small)?serial$/.test(type) };
    while (!this.endsPart()) column = this.trait(column);
    return column;
  }

  private trait(column: Column): Column {
    const { isMysql, skipsChecks, version = '' } = this.dialect;
    if (this.accept('not', 'null')) return { ...column, isRequired: true };
    if (this.accept('null')) return column;
    if (this.accept('auto_increment')) return { ...column, counts: true };
    if (this.accept('default')) return { ...column, usual: this.expression() };
    if (this.accept('on', 'update')) return { ...column, onUpdate: this.expression() };
    if (this.accept('generated')) {
      while (!this.accept('identity'))
        if (this.next.kind === 'end') this.fail();
        else this.at++;
      return { ...column, counts: true };
    }
    // Before version 9, MySQL ignores REFERENCES in a column's definition.
    const ignored = skipsChecks ? /^(references|check|collate|character|charset)$/i : /^references$/i;
    if ((skipsChecks || (isMysql && parseInt(version) < 9)) && ignored.test(this.next.text)) this.skipPart();
    else if (['comment', 'collate', 'character set', 'charset'].some((one) => this.accept(...one.split(' '))))
      this.at++;
    else if (!this.constraint(column.name)) this.fail();
    return column;
  }
}
