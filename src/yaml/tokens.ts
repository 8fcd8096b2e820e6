export type TokenKind =
  | 'end'
  | 'directive'
  | 'document-start'
  | 'document-end'
  | 'block-sequence'
  | 'block-mapping'
  | 'block-end'
  | '['
  | ']'
  | '{'
  | '}'
  | ','
  | '-'
  | 'key'
  | 'value'
  | 'alias'
  | 'anchor'
  | 'tag'
  | 'scalar';

/** A token. All tokens have the same fields for performance, because a large text has millions of them. */
export interface Token {
  readonly kind: TokenKind;
  /** The offset of the first character. `end` is the offset after the last. */
  readonly start: number;
  readonly end: number;
  /** A scalar's text, an anchor's name, a tag. */
  readonly text: string;
  /** Whether it's unquoted, so that it may resolve to a number, a boolean or null. */
  readonly plain: boolean;
  /** A tag's handle: `!`, `!!` or `!e!`. Empty for a verbatim tag. */
  readonly handle: string;
}
