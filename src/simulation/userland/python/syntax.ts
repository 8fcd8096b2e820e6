/** An expression. Names of operators are Python's own. */
export type Expression =
  | { readonly kind: 'value'; readonly value: bigint | number | string | boolean | null }
  | { readonly kind: 'name'; readonly name: string }
  | {
      readonly kind: 'format';
      readonly parts: readonly (string | { readonly value: Expression; readonly spec: string })[];
    }
  | { readonly kind: 'list' | 'tuple'; readonly items: readonly Expression[] }
  | { readonly kind: 'dict'; readonly entries: readonly (readonly [Expression, Expression])[] }
  | { readonly kind: 'unary'; readonly operator: string; readonly of: Expression }
  | { readonly kind: 'binary'; readonly operator: string; readonly left: Expression; readonly right: Expression }
  | {
      readonly kind: 'choice';
      readonly condition: Expression;
      readonly then: Expression;
      readonly otherwise: Expression;
    }
  | {
      readonly kind: 'call';
      readonly of: Expression;
      readonly args: readonly Expression[];
      readonly named: ReadonlyMap<string, Expression>;
    }
  | { readonly kind: 'attribute'; readonly of: Expression; readonly name: string }
  | { readonly kind: 'item'; readonly of: Expression; readonly index: Expression }
  | {
      readonly kind: 'slice';
      readonly of: Expression;
      readonly from?: Expression;
      readonly to?: Expression;
      readonly step?: Expression;
    }
  | {
      readonly kind: 'comprehension';
      readonly item: Expression;
      readonly target: Expression;
      readonly over: Expression;
      readonly condition?: Expression;
    };

export type Block = readonly Statement[];

export type Statement = { readonly line: number } & (
  | { readonly kind: 'expression'; readonly value: Expression }
  | {
      readonly kind: 'assign';
      readonly targets: readonly Expression[];
      readonly value: Expression;
      readonly operator?: string;
    }
  | { readonly kind: 'import'; readonly modules: readonly (readonly [module: string, as: string, name?: string])[] }
  | { readonly kind: 'if'; readonly branches: readonly (readonly [Expression, Block])[]; readonly otherwise: Block }
  | { readonly kind: 'while'; readonly condition: Expression; readonly body: Block }
  | { readonly kind: 'for'; readonly target: Expression; readonly over: Expression; readonly body: Block }
  | {
      readonly kind: 'def';
      readonly name: string;
      readonly parameters: readonly (readonly [string, Expression?])[];
      readonly body: Block;
      /** The function's decorators, in the order that they're applied (bottom first). */
      readonly decorators?: readonly Expression[];
    }
  | {
      readonly kind: 'try';
      readonly body: Block;
      readonly handlers: readonly { readonly types: readonly string[]; readonly as?: string; readonly body: Block }[];
      readonly last: Block;
    }
  | { readonly kind: 'with'; readonly value: Expression; readonly as?: string; readonly body: Block }
  | { readonly kind: 'global'; readonly names: readonly string[] }
  | { readonly kind: 'return' | 'raise'; readonly value?: Expression }
  | { readonly kind: 'break' | 'continue' | 'pass' }
);
