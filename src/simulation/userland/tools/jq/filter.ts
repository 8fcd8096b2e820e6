import { parse, runAst, validate, type Value } from '@gabrielbryk/jq-ts';

type Syntax = ReturnType<typeof parse>;

/** For one input value. They count operations, not time, so a filter stops at the same point in every replay. */
const LIMITS = { maxSteps: 1_000_000, maxOutputs: 1_000_000, maxDepth: 400 };
const MAX_ARRAY_LENGTH = 1_000_000;

/** Replaces builtins that differ from jq's, would read the host's time zone or could fill the memory. */
const DEFINITIONS = `
  def _length: length; def length: if . == null then 0 else _length end;
  def unique_by(f): [group_by(f)[] | .[0]]; def unique: unique_by(.);
  def localtime: gmtime; def strflocaltime(f): strftime(f); def env: $ENV;
  def leaf_paths: paths(scalars);
  def _index: if type == "number" and . > ${MAX_ARRAY_LENGTH} then error("Array index too large") else . end;
  def _setpath(p; v): setpath(p; v); def setpath(p; v): _setpath(p | map(_index); v);
  def _bounded: if type == "array" and _length > ${MAX_ARRAY_LENGTH} then error("Array limit exceeded") else . end;`;

/** What a filter printed for one input, and the error that stopped it. */
export interface FilterResult {
  readonly values: readonly Value[];
  readonly error?: string;
}

export type Filter = (input: Value, variables: Record<string, Value>, nowSeconds: number) => FilterResult;

/**
 * Compiles a jq program. Throws an Error if it is invalid or uses an unknown function. The filter that it returns
 * throws if it exceeds a limit.
 * Differs: `jq` is the jq-ts library. It visits an object's keys in sorted order, `.[]` yields nothing for `null`
 * instead of failing, and its error messages are its own. `{$name}`, `input`, `debug`, modules and most math functions
 * aren't supported, and a filter is stopped after a million steps.
 */
export function compileFilter(source: string): Filter {
  parse(source);
  // `try` keeps the results that came before an error. The last part fails if the filter caught a limit's error.
  const syntax = parse(`${DEFINITIONS} (try ((${source}\n) | [.]) catch {error: .}), (null | empty)`);
  rewrite(syntax);
  validate(syntax);
  return (input, vars, now) => {
    const results = runAst(syntax, input, { vars, now, limits: LIMITS }) as (Value[] | { error: Value })[];
    const values = results.flatMap((result) => (Array.isArray(result) ? result : []));
    const last = results.at(-1);
    if (last === undefined || Array.isArray(last)) return { values };
    return { values, error: typeof last.error === 'string' ? last.error : JSON.stringify(last.error) };
  };
}

/** Corrects the syntax tree in place, and guards the operations that can build a huge array in a few steps. */
function rewrite(part: unknown, isAssigned = false): void {
  if (typeof part !== 'object' || part === null) return;
  const node = part as Syntax;
  for (const child of Object.values(part))
    rewrite(child, isAssigned || (node.kind === 'Assignment' && child === node.left));
  if (node.kind === 'As') Object.assign(node, narrowBinding({ ...node }));
  else if (node.kind === 'IndexAccess' && isAssigned) node.index = pipedTo('_index', node.index);
  else if ((node.kind === 'Binary' || node.kind === 'Assignment') && node.op.startsWith('+'))
    node.right = pipedTo('_bounded', node.right);
}

function pipedTo(name: string, left: Syntax): Syntax {
  const { span } = left;
  return { kind: 'Pipe', left, right: { kind: 'Call', name, args: [], span }, span };
}

/** The library reads `a | b as $x | c` as `(a | b) as $x | c`. In jq, it means `a | (b as $x | c)`. */
function narrowBinding(node: Extract<Syntax, { kind: 'As' }>): Syntax {
  const { bind } = node;
  if (bind.kind !== 'Pipe' && bind.kind !== 'Comma') return node;
  const isInParentheses = bind.span.start < bind.left.span.start;
  return isInParentheses ? node : { ...bind, span: node.span, right: narrowBinding({ ...node, bind: bind.right }) };
}
