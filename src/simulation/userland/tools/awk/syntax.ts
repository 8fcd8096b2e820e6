import type { SafeRegExp } from '../../../apimachinery/regexp/safe-regexp.ts';

/** The syntax tree of an awk program. Source: POSIX 2017, awk, Grammar. */
export type Expression =
  | { readonly kind: 'value'; readonly value: Value }
  | { readonly kind: 'pattern'; readonly expression: SafeRegExp }
  | { readonly kind: 'variable'; readonly name: string }
  | { readonly kind: 'element'; readonly name: string; readonly index: readonly Expression[] }
  | { readonly kind: 'field'; readonly index: Expression }
  | { readonly kind: 'unary'; readonly operator: string; readonly operand: Expression }
  | { readonly kind: 'binary'; readonly operator: string; readonly left: Expression; readonly right: Expression }
  | { readonly kind: 'choice'; readonly condition: Expression; readonly yes: Expression; readonly no: Expression }
  | { readonly kind: 'assign'; readonly operator: string; readonly target: Expression; readonly value: Expression }
  | { readonly kind: 'step'; readonly operator: string; readonly target: Expression; readonly isBefore: boolean }
  | { readonly kind: 'in'; readonly index: readonly Expression[]; readonly name: string }
  | { readonly kind: 'call'; readonly name: string; readonly given: readonly Expression[] }
  /** `getline`, `getline line < "file"`, `"command" | getline`. */
  | { readonly kind: 'getline'; readonly target?: Expression; readonly from?: Expression; readonly isCommand: boolean };

/** `{ text }` is a field's value, which is a string and also a number if it looks like one. */
export type Value = number | string | { readonly text: string };

export type Statement =
  | { readonly kind: 'expression'; readonly expression: Expression }
  | {
      readonly kind: 'print';
      readonly isFormatted: boolean;
      readonly given: readonly Expression[];
      readonly to?: { readonly operator: '>' | '>>' | '|'; readonly name: Expression };
    }
  | { readonly kind: 'if'; readonly condition: Expression; readonly yes: Statement; readonly no?: Statement }
  | {
      readonly kind: 'loop';
      readonly first?: Statement;
      readonly condition?: Expression;
      readonly next?: Statement;
      readonly body: Statement;
      /** `do … while`. */
      readonly isLate: boolean;
    }
  | { readonly kind: 'each'; readonly name: string; readonly of: string; readonly body: Statement }
  | { readonly kind: 'block'; readonly body: readonly Statement[] }
  | {
      readonly kind: 'leave';
      readonly how: 'next' | 'exit' | 'return' | 'break' | 'continue';
      readonly value?: Expression;
    }
  | { readonly kind: 'delete'; readonly name: string; readonly index?: readonly Expression[] };

export interface Rule {
  /** The rule's pattern. None matches every line, and two define a range. */
  readonly when: readonly Expression[];
  readonly event?: 'BEGIN' | 'END';
  /** If undefined, the rule prints the line. */
  readonly body?: Statement;
}

export interface FunctionBody {
  readonly parameters: readonly string[];
  readonly body: Statement;
}

export interface AwkProgram {
  readonly rules: readonly Rule[];
  readonly functions: ReadonlyMap<string, FunctionBody>;
}
