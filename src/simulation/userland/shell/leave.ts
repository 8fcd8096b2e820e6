/**
 * Thrown to unwind execution. `exit` leaves the shell, `return` a function, and `break` and `continue` that many
 * `loops`. `abort` is an error that ends a script but not an interactive shell.
 */
export class Leave {
  readonly kind: 'exit' | 'return' | 'break' | 'continue' | 'abort';
  readonly code: number;
  readonly loops: number;

  constructor(kind: Leave['kind'], code: number, loops = 1) {
    this.kind = kind;
    this.code = code;
    this.loops = loops;
  }
}
