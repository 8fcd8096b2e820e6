/** A run of text with one style. */
export interface Span {
  readonly text: string;
  readonly code?: boolean;
  readonly bold?: boolean;
  readonly italic?: boolean;
  /** An absolute `https:`, `http:` or `mailto:` URL, or `#lesson=ID`. */
  readonly href?: string;
}
export type Inline = readonly Span[];
