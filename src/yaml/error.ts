/**
 * A YAML syntax error. The message is exactly goyaml's, which kubectl prints after "error converting YAML to JSON: ".
 * Its line number isn't always accurate, so use `offset` for the real position.
 */
export class YamlError extends Error {
  /** The error's offset in the text, in UTF-16 code units from 0. */
  readonly offset: number;
  /** The message without "yaml: line 3: " before it. */
  readonly reason: string;

  constructor(reason: string, offset: number, message = `yaml: ${reason}`) {
    super(message);
    this.reason = reason;
    this.offset = offset;
  }
}

/** Formats a message with its line number, as goyaml does. Line 0 is omitted. */
export const atLine = (line: number, reason: string): string =>
  line > 0 ? `yaml: line ${line}: ${reason}` : `yaml: ${reason}`;

/** Counts the line breaks before an offset. */
export const linesBefore = (text: string, offset: number): number =>
  text.slice(0, offset).match(/\r\n|[\n\r\x85\u2028\u2029]/g)?.length ?? 0;
