/** An expanded word. `pattern` is its glob pattern, if it has unquoted glob characters. */
export interface Field {
  readonly text: string;
  readonly pattern: string | undefined;
}

/** Collects the fields that a word expands to. Unquoted text is split at the characters in IFS. */
export class Fields {
  private readonly done: Field[] = [];
  private text = '';
  private pattern = '';
  private isPattern = false;
  private isOpen = false;
  /** `"$@"` with no arguments produces no field, even though it's quoted. */
  private isNothing = false;
  private readonly ifs: string;

  constructor(ifs: string) {
    this.ifs = ifs;
  }

  /** Appends to the current field, starting one if necessary. */
  add(text: string, quoted: boolean): void {
    this.isOpen = true;
    this.text += text;
    if (quoted) this.pattern += /[\\*?[\]]/.test(text) ? text.replace(/[\\*?[\]]/g, '\\$&') : text;
    else {
      this.pattern += text;
      this.isPattern ||= /[*?[]/.test(text);
    }
  }

  /** Records that an empty list was expanded in quotes. */
  addNothing(): void {
    this.isNothing = true;
  }

  /** Ends the current field. */
  next(): void {
    if (!this.isOpen) return;
    if (!this.isNothing || this.text !== '')
      this.done.push({ text: this.text, pattern: this.isPattern ? this.pattern : undefined });
    this.text = this.pattern = '';
    this.isOpen = this.isPattern = this.isNothing = false;
  }

  /** Adds the result of an unquoted expansion, splitting it into fields. Source: POSIX 2017, 2.6.5 Field Splitting. */
  split(text: string): void {
    if (this.ifs === '') return text === '' ? undefined : this.add(text, false);
    const isSpace = (at: number): boolean => ' \t\n'.includes(text[at]) && this.ifs.includes(text[at]);
    const isSeparator = (at: number): boolean => at < text.length && this.ifs.includes(text[at]);
    for (let i = 0; i < text.length;) {
      const from = i;
      while (i < text.length && !isSeparator(i)) i++;
      if (i > from) this.add(text.slice(from, i), false);
      if (i >= text.length) return;
      // `a::b` has an empty field in the middle, but repeated whitespace doesn't. Whitespace around another separator
      // is part of it.
      const ends = this.isOpen;
      while (i < text.length && isSpace(i)) i++;
      if (isSeparator(i)) {
        if (!ends) this.add('', false);
        i++;
        while (i < text.length && isSpace(i)) i++;
      }
      this.next();
    }
  }

  all(): readonly Field[] {
    this.next();
    return this.done;
  }

  joined(separator: string): string {
    return this.all()
      .map(({ text }) => text)
      .join(separator);
  }
}
