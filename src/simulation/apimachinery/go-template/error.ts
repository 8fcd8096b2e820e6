export interface Source {
  readonly name: string;
  readonly text: string;
}

/** `FILE:LINE:COLUMN`. As in Go, lines count from 1 and columns from 0. */
export function positionIn({ name, text }: Source, offset: number): string {
  const lines = text.slice(0, offset).split('\n');
  return `${name}:${lines.length}:${lines.at(-1)!.length}`;
}

/** A template can't be parsed or executed. The message is Go's. */
export class TemplateError extends Error {
  /** `FILE:LINE` for a syntax error, and `FILE:LINE:COLUMN` otherwise. */
  readonly position: string;
  /** Such as `executing "name" at <.a.b>`. Undefined for a syntax error. */
  readonly context: string | undefined;
  /** The message of `cause`, which is the error of a function, follows this. */
  readonly reason: string;

  constructor(position: string, reason: string, context?: string, cause?: Error) {
    super(['template', position, context, reason, cause?.message].filter(Boolean).join(': '), { cause });
    this.position = position;
    this.reason = reason;
    this.context = context;
  }
}

export const syntaxError = (source: Source, offset: number, reason: string): TemplateError =>
  new TemplateError(positionIn(source, offset).replace(/:\d+$/, ''), reason);
