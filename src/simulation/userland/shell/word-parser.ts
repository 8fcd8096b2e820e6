import type { Token } from './reader.ts';
import { type Assignment, type Redirect, SyntaxProblem, type Word } from './syntax.ts';
import { Tokens } from './tokens.ts';

const redirections = new Set(['<', '>', '>>', '<>', '>|', '<&', '>&', '&>', '&>>', '<<', '<<-', '<<<']);

/** Parses the assignments and redirections around a command's words. */
export class WordParser extends Tokens {
  /** Consumes the token if it's an assignment: `name=value`, `name+=value`, `name[index]=value` or `name=(…)`. */
  protected assignment({ start }: Token): Assignment | undefined {
    const { text } = this.reader;
    const [begin, name] = /^([A-Za-z_]\w*)(?=\[[^\]\s]*\]\+?=|\+?=)/.exec(text.slice(start, start + 256)) ?? [];
    if (begin === undefined) return undefined;
    const reader = this.rewind();
    reader.at += begin.length;
    const index = text[reader.at] === '[' ? (reader.at++, reader.expression(']')) : undefined;
    const adds = text[reader.at] === '+';
    reader.at += adds ? 2 : 1;
    const value = text[reader.at] === '(' && reader.isBash ? { elements: this.elements() } : this.value();
    return { name, ...(index ? { index } : {}), adds, value };
  }

  protected value(): Word {
    const { text, at } = this.reader;
    if (at >= text.length || /[\s;&|)]/.test(text[at])) return [];
    const { token } = this;
    if (token.kind !== 'word') return [];
    this.skip();
    return token.word;
  }

  protected elements(): { index?: Word; value: Word }[] {
    this.reader.at++;
    const elements: { index?: Word; value: Word }[] = [];
    for (this.lineEnds(); !this.takes(')'); this.lineEnds()) {
      const { token } = this;
      if (token.kind !== 'word') throw this.problem(')');
      const { text } = this.reader;
      if (text[token.start] === '[' && /^\[[^\]]*\]=/.test(text.slice(token.start, token.start + 256))) {
        const reader = this.rewind();
        reader.at++;
        const index = reader.expression(']');
        reader.at++;
        elements.push({ index, value: this.value() });
      } else {
        this.skip();
        elements.push({ value: token.word });
      }
    }
    return elements;
  }

  protected redirects(): Redirect[] {
    const redirects: Redirect[] = [];
    for (let redirect = this.redirect(); redirect; redirect = this.redirect()) redirects.push(redirect);
    return redirects;
  }

  protected redirect(): Redirect | undefined {
    const { token } = this;
    if (token.kind !== 'operator' || !redirections.has(token.text)) return undefined;
    this.skip();
    const descriptor = token.descriptor === undefined ? {} : { descriptor: token.descriptor };
    if (token.text === '<<' || token.text === '<<-')
      return { ...descriptor, operator: '<<', target: this.reader.hereDocument(token.text === '<<-') };
    if (token.text === '<<<' && !this.reader.isBash) throw new SyntaxProblem('<', this.reader.lineOf(token.start));
    const target = this.token;
    if (target.kind !== 'word') throw this.problem();
    this.skip();
    return { ...descriptor, operator: token.text as Redirect['operator'], target: target.word };
  }
}
