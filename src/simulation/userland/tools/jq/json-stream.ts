/** Splits text that arrives in pieces into the texts of its top-level JSON values. It doesn't validate them. */
export class JsonSplitter {
  private pending = '';
  private depth = 0;
  private isInString = false;
  private isEscaped = false;

  /** Returns the values that this piece completes. */
  push(piece: string): string[] {
    const complete: string[] = [];
    let start = 0;
    for (let i = 0; i < piece.length; i++) {
      if (!this.endsValue(piece[i])) continue;
      complete.push(this.pending + piece.slice(start, i + 1));
      this.pending = '';
      start = i + 1;
    }
    this.pending += piece.slice(start);
    return complete.filter((text) => text.trim() !== '');
  }

  /** Returns what is left at the end of the input. */
  end(): string[] {
    return this.pending.trim() === '' ? [] : [this.pending];
  }

  private endsValue(character: string): boolean {
    if (this.isInString) {
      this.isInString = this.isEscaped || character !== '"';
      this.isEscaped = !this.isEscaped && character === '\\';
      return !this.isInString && this.depth === 0;
    }
    if (character === '"') this.isInString = true;
    else if (character === '{' || character === '[') this.depth++;
    else if (character === '}' || character === ']') return --this.depth <= 0;
    return this.depth === 0 && character <= ' ';
  }
}
