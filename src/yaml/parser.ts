import { atLine, linesBefore, YamlError } from './error.ts';
import { CORE_TAGS, type MappingNode, type SequenceNode, type YamlNode } from './nodes.ts';
import { refuseControls, Scanner } from './scanner.ts';
import type { Token, TokenKind } from './tokens.ts';

/** The context of a node. A block allows every kind of node, and after a key an unindented sequence is allowed too. */
type Where = 'flow' | 'block' | 'behind-key';

/**
 * Parses a text's first document into nodes with positions. Returns undefined if there is none. Throws a YamlError.
 * Source of the messages: sigs.k8s.io/yaml v1.4 goyaml.v2, parserc.go.
 */
export function parseYaml(text: string): YamlNode | undefined {
  refuseControls(text);
  return new Parser(text).document();
}

/** goyaml allows a million. The lower limit avoids spending seconds on a document that is rejected anyway. */
const MAX_ALIASES = 100_000;
const noRoot: readonly TokenKind[] = ['directive', 'document-start', 'document-end', 'end'];

class Parser {
  readonly #text: string;
  readonly #scanner: Scanner;
  /** The current node of each anchor. It's undefined while that node is still being parsed. */
  readonly #anchors = new Map<string, YamlNode | undefined>();
  readonly #handles = new Map([
    ['!', '!'],
    ['!!', CORE_TAGS],
    ['', ''],
  ]);

  #aliases = 0;

  constructor(text: string) {
    this.#text = text;
    this.#scanner = new Scanner(text);
  }

  document(): YamlNode | undefined {
    const { kind } = this.#scanner.peek();
    if (kind === 'end') return undefined;
    const hasHead = kind === 'directive' || kind === 'document-start';
    if (hasHead) this.#head();
    const root = hasHead && noRoot.includes(this.#scanner.peek().kind) ? this.#nothing() : this.#node('block');
    // A scan error right after the document counts as part of it.
    this.#scanner.peek();
    return root;
  }

  #head(): void {
    while (this.#sees('directive')) {
      const token = this.#scanner.next();
      const [name, first, second] = token.text.split(' ');
      if (name === 'YAML' && first !== '1.1') this.#fail('found incompatible YAML document', token);
      if (name === 'TAG') this.#handles.set(first!, second ?? '');
    }
    if (!this.#sees('document-start')) this.#fail('did not find expected <document start>');
    this.#scanner.next();
  }

  #sees(kind: TokenKind): boolean {
    return this.#scanner.peek().kind === kind;
  }

  /** `context` is the offset at which the invalid construct starts. */
  #fail(reason: string, { kind, start } = this.#scanner.peek(), context = 0): never {
    // goyaml's parser counts lines from 0, and puts the end of the text on its own line.
    const endsLine = kind === 'end' && !/(^|[\n\r\x85\u2028\u2029])$/.test(this.#text.slice(0, start));
    const line = linesBefore(this.#text, start) + (endsLine ? 1 : 0);
    throw new YamlError(reason, start, atLine(line || linesBefore(this.#text, context), reason));
  }

  /** Returns the empty scalar that represents a missing value. */
  #nothing(offset = this.#scanner.peek().start): YamlNode {
    return { kind: 'scalar', text: '', plain: true, start: offset, end: offset };
  }

  #node(where: Where): YamlNode {
    const { kind, start } = this.#scanner.peek();
    if (kind === 'alias') return this.#alias(this.#scanner.next());
    return kind === 'anchor' || kind === 'tag' ? this.#described(where, start) : this.#content(where, start, false);
  }

  #alias({ text, start, end }: Token): YamlNode {
    if (++this.#aliases > MAX_ALIASES) throw new YamlError('document contains excessive aliasing', start);
    if (!this.#anchors.has(text)) throw new YamlError(`unknown anchor '${text}' referenced`, start);
    return { kind: 'alias', name: text, target: this.#anchors.get(text), start, end };
  }

  /** Parses a node with at most one anchor and one tag, in either order. */
  #described(where: Where, start: number): YamlNode {
    let [anchor, tag]: (string | undefined)[] = [];
    for (;;) {
      if (this.#sees('anchor') && anchor === undefined) anchor = this.#scanner.next().text;
      else if (this.#sees('tag') && tag === undefined) tag = this.#tag(this.#scanner.next());
      else break;
    }
    if (anchor !== undefined) this.#anchors.set(anchor, undefined);
    const content = this.#content(where, start, true);
    const node: YamlNode = {
      ...content,
      ...(tag === undefined ? {} : { tag }),
      ...(anchor === undefined ? {} : { isNamed: true }),
    };
    if (anchor !== undefined) this.#anchors.set(anchor, node);
    return node;
  }

  #tag(token: Token): string {
    const prefix = this.#handles.get(token.handle) ?? this.#fail('found undefined tag handle', token);
    return prefix + token.text;
  }

  #content(where: Where, start: number, isDescribed: boolean): YamlNode {
    const token = this.#scanner.peek();
    if (token.kind === 'scalar') {
      this.#scanner.next();
      return { kind: 'scalar', text: token.text, plain: token.plain, start: token.start, end: token.end };
    }
    if (token.kind === '[') return this.#flowSequence();
    if (token.kind === '{') return this.#flowMapping();
    if (where !== 'flow' && token.kind === 'block-mapping') return this.#mapping();
    if (where !== 'flow' && token.kind === 'block-sequence') return this.#sequence();
    if (where === 'behind-key' && token.kind === '-') return this.#openSequence();
    if (isDescribed) return this.#nothing();
    return this.#fail('did not find expected node content', token, start);
  }

  #sequence(): SequenceNode {
    const { start } = this.#scanner.next();
    const items: YamlNode[] = [];
    while (this.#sees('-')) {
      this.#scanner.next();
      const { kind } = this.#scanner.peek();
      items.push(kind === '-' || kind === 'block-end' ? this.#nothing() : this.#node('block'));
    }
    this.#blockEnd("did not find expected '-' indicator", start);
    return { kind: 'sequence', items, start, end: items.at(-1)?.end ?? start };
  }

  /** Parses a sequence that isn't indented under its key, and so has no end token. */
  #openSequence(): SequenceNode {
    const { start } = this.#scanner.peek();
    const items: YamlNode[] = [];
    while (this.#sees('-')) {
      this.#scanner.next();
      items.push(this.#sees('-') ? this.#nothing() : this.#inBlock('block'));
    }
    return { kind: 'sequence', items, start, end: items.at(-1)!.end };
  }

  #blockEnd(reason: string, start: number): void {
    if (!this.#sees('block-end')) this.#fail(reason, undefined, start);
    this.#scanner.next();
  }

  /** Parses a key or value in a block, or returns an empty scalar if it's missing. */
  #inBlock(where: Where): YamlNode {
    const { kind } = this.#scanner.peek();
    return kind === 'key' || kind === 'value' || kind === 'block-end' ? this.#nothing() : this.#node(where);
  }

  #mapping(): MappingNode {
    const { start } = this.#scanner.next();
    const pairs: [YamlNode, YamlNode][] = [];
    while (this.#sees('key')) {
      this.#scanner.next();
      const key = this.#inBlock('behind-key');
      const value = this.#sees('value') ? this.#behindColon() : this.#nothing();
      pairs.push([key, value]);
    }
    this.#blockEnd('did not find expected key', start);
    return { kind: 'mapping', pairs, start, end: pairs.at(-1)?.[1].end ?? start };
  }

  #behindColon(): YamlNode {
    const { end } = this.#scanner.next();
    const { kind } = this.#scanner.peek();
    return kind === 'key' || kind === 'value' || kind === 'block-end' ? this.#nothing(end) : this.#node('behind-key');
  }

  #flowSequence(): SequenceNode {
    const { start } = this.#scanner.next();
    const items: YamlNode[] = [];
    while (this.#hasMore(']', items.length, start))
      items.push(this.#sees('key') ? this.#pairIn(']') : this.#node('flow'));
    return { kind: 'sequence', items, start, end: this.#scanner.next().end };
  }

  /** `[a: b]` is a list of one mapping. */
  #pairIn(end: ']'): MappingNode {
    const { start } = this.#scanner.peek();
    const pair = this.#flowPair(end);
    return { kind: 'mapping', pairs: [pair], start, end: pair[1].end };
  }

  #flowMapping(): MappingNode {
    const { start } = this.#scanner.next();
    const pairs: [YamlNode, YamlNode][] = [];
    while (this.#hasMore('}', pairs.length, start))
      pairs.push(this.#sees('key') ? this.#flowPair('}') : [this.#node('flow'), this.#nothing()]);
    return { kind: 'mapping', pairs, start, end: this.#scanner.next().end };
  }

  #flowPair(end: ']' | '}'): [YamlNode, YamlNode] {
    this.#scanner.next();
    const key = this.#sees('value') ? this.#nothing() : this.#inFlow(end);
    if (!this.#sees('value')) return [key, this.#nothing()];
    this.#scanner.next();
    return [key, this.#inFlow(end)];
  }

  /** Parses an item of a flow collection, or returns an empty scalar if a comma or the end comes first. */
  #inFlow(end: ']' | '}'): YamlNode {
    return this.#sees(',') || this.#sees(end) ? this.#nothing() : this.#node('flow');
  }

  /** Consumes the comma between items and returns whether another item follows. A trailing comma is allowed. */
  #hasMore(end: ']' | '}', before: number, start: number): boolean {
    if (this.#sees(end)) return false;
    if (before === 0) return true;
    if (!this.#sees(',')) this.#fail(`did not find expected ',' or '${end}'`, undefined, start);
    this.#scanner.next();
    return !this.#sees(end);
  }
}
