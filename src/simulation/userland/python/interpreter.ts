import type { ProgramIo } from '../../contracts/programs.ts';
import { ScriptMeter } from '../script-meter.ts';
import {
  Beyond,
  Callable,
  Dict,
  isTrue,
  List,
  Module,
  PythonError,
  type Run,
  str,
  typeOf,
  type Value,
} from './values.ts';
import { attributeOf } from './methods.ts';
import { binary, format, negated } from './operators.ts';
import type { Block, Expression, Statement } from './syntax.ts';
import { rejectMissingBuiltin } from './unsupported.ts';
import { checkItemCount, weightOf } from './weight.ts';

/** Thrown to leave a loop or a function. */
class Leave {
  readonly kind: 'break' | 'continue' | 'return';
  readonly value: Value;
  constructor(kind: Leave['kind'], value: Value = null) {
    this.kind = kind;
    this.value = value;
  }
}

const DEEPEST = 200;
/**
 * A call takes about as much real time as a hundred statements in a loop. Calls that are nested deeper than this yield
 * more often, without taking virtual time, so that recursion doesn't block the host.
 */
const RECURSION_DEPTH = 10;
const DEEP_CALLS_PER_YIELD = 5;

type Scope = Map<string, Value>;

/** Executes the AST from `parseScript`. */
export class Interpreter {
  /** The current line number, for error messages. */
  line = 1;
  private depth = 0;
  private deepCalls = 0;
  private readonly meter: ScriptMeter<Scope>;
  private readonly lent = new WeakMap<Scope, ReadonlySet<string>>();
  private readonly globals: Scope;
  private readonly importModule: (name: string) => Module;

  constructor(globals: Scope, importModule: (name: string) => Module, io: ProgramIo) {
    this.meter = new ScriptMeter(io, (scopes) =>
      weightOf([...new Set([globals, ...scopes])].flatMap((one) => [...one.values()])),
    );
    this.globals = globals;
    this.importModule = importModule;
  }

  *run(block: Block): Run<void> {
    yield* this.block(block, this.globals);
  }

  /** Implements `global`: lets a function assign to a module-level name. */
  private lend(name: string, scope: Scope): void {
    this.lent.set(scope, new Set([...(this.lent.get(scope) ?? []), name]));
    const value = this.globals.get(name);
    if (value !== undefined) scope.set(name, value);
  }

  private *block(block: Block, scope: Scope): Run<void> {
    for (const statement of block) {
      this.line = statement.line;
      if (this.meter.count()) yield* this.meter.compute();
      if (this.meter.isDue) yield* this.checkMemory(scope);
      yield* this.statement(statement, scope);
      if (this.meter.hasGrown) yield* this.checkMemory(scope);
    }
  }

  private *checkMemory(scope: Scope): Run<void> {
    checkItemCount(yield* this.meter.measure(scope));
  }

  /** Counts a value that a single operation may have made arbitrarily large. */
  private track(value: Value): Value {
    if (value instanceof List) this.meter.add(value.items);
    else if (typeof value === 'string') this.meter.add(value);
    return value;
  }

  private *statement(statement: Statement, scope: Scope): Run<void> {
    switch (statement.kind) {
      case 'expression':
        return void (yield* this.value(statement.value, scope));
      case 'assign':
        return yield* this.assign(statement, scope);
      case 'import':
        return this.imports(statement.modules, scope);
      case 'if':
        for (const [condition, body] of statement.branches)
          if (isTrue(yield* this.value(condition, scope))) return yield* this.block(body, scope);
        return yield* this.block(statement.otherwise, scope);
      case 'while':
        while (isTrue(yield* this.value(statement.condition, scope)))
          if (!(yield* this.round(statement.body, scope))) return;
        return;
      case 'for':
        for (const item of itemsOf(yield* this.value(statement.over, scope))) {
          this.set(statement.target, item, scope);
          if (!(yield* this.round(statement.body, scope))) return;
        }
        return;
      case 'def': {
        let made: Value = this.definition(statement, scope);
        for (const one of statement.decorators ?? []) made = yield* called(yield* this.value(one, scope), [made]);
        return void scope.set(statement.name, made);
      }
      case 'global':
        for (const name of statement.names) this.lend(name, scope);
        return;
      case 'try':
        return yield* this.attempt(statement, scope);
      case 'with': {
        const value = yield* this.value(statement.value, scope);
        if (statement.as !== undefined) scope.set(statement.as, value);
        return yield* this.block(statement.body, scope);
      }
      case 'return':
        throw new Leave('return', statement.value ? yield* this.value(statement.value, scope) : null);
      case 'raise':
        return this.raise(statement.value ? yield* this.value(statement.value, scope) : null);
      case 'pass':
        return;
      default:
        throw new Leave(statement.kind);
    }
  }

  /** Runs one loop iteration. Returns false after `break`. */
  private *round(body: Block, scope: Scope): Run<boolean> {
    if (this.meter.count()) yield* this.meter.compute();
    try {
      yield* this.block(body, scope);
      return true;
    } catch (leave) {
      if (leave instanceof Leave && leave.kind !== 'return') return leave.kind === 'continue';
      throw leave;
    }
  }

  private imports(modules: readonly (readonly [string, string, string?])[], scope: Scope): void {
    for (const [path, as, name] of modules) {
      const module = this.importModule(name === undefined ? path.split('.')[0] : path);
      if (name === undefined)
        scope.set(as, path.includes('.') && as !== path.split('.')[0] ? this.importModule(path) : module);
      else {
        const member = module.members.get(name);
        if (member === undefined) throw new Beyond(`${path}.${name}`);
        scope.set(as, member);
      }
    }
  }

  private *assign({ targets, value, operator }: Statement & { kind: 'assign' }, scope: Scope): Run<void> {
    const given = yield* this.value(value, scope);
    const result =
      operator === undefined ? given : this.track(binary(operator, yield* this.value(targets[0], scope), given));
    for (const target of targets) {
      if (target.kind !== 'item') this.set(target, result, scope);
      else put(yield* this.value(target.of, scope), yield* this.value(target.index, scope), result);
    }
  }

  private set(target: Expression, value: Value, scope: Scope): void {
    if (target.kind === 'name') {
      if (this.lent.get(scope)?.has(target.name)) this.globals.set(target.name, value);
      return void scope.set(target.name, value);
    }
    if (target.kind !== 'tuple' && target.kind !== 'list') throw new Beyond(`an assignment to ${target.kind}`);
    const items = itemsOf(value);
    if (items.length !== target.items.length)
      throw new PythonError(
        'ValueError',
        items.length < target.items.length
          ? `not enough values to unpack (expected ${target.items.length}, got ${items.length})`
          : `too many values to unpack (expected ${target.items.length})`,
      );
    target.items.forEach((one, i) => this.set(one, items[i], scope));
  }

  private definition({ name, parameters, body }: Statement & { kind: 'def' }, outer: Scope): Callable {
    const call = function* (this: Interpreter, args: readonly Value[], named: ReadonlyMap<string, Value>): Run<Value> {
      const own: Scope = new Map(outer === this.globals ? [] : outer);
      for (const [i, [parameter, usual]] of parameters.entries()) {
        const given = args[i] ?? named.get(parameter) ?? (usual && (yield* this.value(usual, outer)));
        if (given === undefined)
          throw new PythonError('TypeError', `${name}() missing 1 required positional argument: '${parameter}'`);
        own.set(parameter, given);
      }
      if (this.depth >= DEEPEST) throw new PythonError('RecursionError', 'maximum recursion depth exceeded');
      try {
        if (++this.depth > RECURSION_DEPTH && ++this.deepCalls % DEEP_CALLS_PER_YIELD === 0) yield 0;
        yield* this.block(body, own);
        return null;
      } catch (leave) {
        if (leave instanceof Leave && leave.kind === 'return') return leave.value;
        throw leave;
      } finally {
        this.depth--;
      }
    };
    return new Callable(name, call.bind(this));
  }

  private *attempt({ body, handlers, last }: Statement & { kind: 'try' }, scope: Scope): Run<void> {
    try {
      yield* this.block(body, scope);
    } catch (error) {
      const handler = handlers.find(
        ({ types }) =>
          error instanceof PythonError &&
          (types.length === 0 ||
            types.some(
              (type) =>
                type === error.type || type === 'Exception' || (type === 'OSError' && error.type === 'PermissionError'),
            )),
      );
      if (!handler) throw error;
      if (handler.as !== undefined) scope.set(handler.as, (error as PythonError).message);
      yield* this.block(handler.body, scope);
    } finally {
      yield* this.block(last, scope);
    }
  }

  private raise(value: Value): never {
    if (value instanceof Module && value.members.has('type'))
      throw new PythonError(str(value.members.get('type')!), str(value.members.get('message')!));
    if (value instanceof Callable) throw new PythonError(value.name, '');
    throw new Beyond('this form of raise');
  }

  private *value(expression: Expression, scope: Scope): Run<Value> {
    switch (expression.kind) {
      case 'value':
        return expression.value;
      case 'name': {
        const found = scope.get(expression.name) ?? this.globals.get(expression.name);
        if (found !== undefined || scope.has(expression.name)) return found ?? null;
        rejectMissingBuiltin(expression.name);
        throw new PythonError('NameError', `name '${expression.name}' is not defined`);
      }
      case 'format': {
        let text = '';
        for (const part of expression.parts)
          text += typeof part === 'string' ? part : format(yield* this.value(part.value, scope), part.spec);
        return this.track(text);
      }
      case 'list':
      case 'tuple':
        return new List(yield* this.values(expression.items, scope), expression.kind === 'tuple');
      case 'dict': {
        const dict = new Dict();
        for (const [key, value] of expression.entries)
          dict.set(yield* this.value(key, scope), yield* this.value(value, scope));
        return dict;
      }
      case 'unary':
        return negated(expression.operator, yield* this.value(expression.of, scope));
      case 'binary': {
        const left = yield* this.value(expression.left, scope);
        if (expression.operator === 'and') return isTrue(left) ? yield* this.value(expression.right, scope) : left;
        if (expression.operator === 'or') return isTrue(left) ? left : yield* this.value(expression.right, scope);
        const right = yield* this.value(expression.right, scope);
        if (expression.operator === '*' && typeof left === 'string' && typeof right === 'bigint')
          yield* this.meter.expect(left.length * Number(right));
        return this.track(binary(expression.operator, left, right));
      }
      case 'choice':
        return yield* this.value(
          isTrue(yield* this.value(expression.condition, scope)) ? expression.then : expression.otherwise,
          scope,
        );
      case 'attribute':
        return attributeOf(yield* this.value(expression.of, scope), expression.name);
      case 'call':
        return this.track(yield* this.call(expression, scope));
      case 'item':
        return itemAt(yield* this.value(expression.of, scope), yield* this.value(expression.index, scope));
      case 'slice':
        return this.track(yield* this.slice(expression, scope));
      default:
        return yield* this.comprehension(expression, scope);
    }
  }

  private *values(expressions: readonly Expression[], scope: Scope): Run<Value[]> {
    const values: Value[] = [];
    for (const expression of expressions) values.push(yield* this.value(expression, scope));
    return values;
  }

  private *call({ of, args, named }: Expression & { kind: 'call' }, scope: Scope): Run<Value> {
    const called = yield* this.value(of, scope);
    const given = yield* this.values(args, scope);
    const byName = new Map<string, Value>();
    for (const [name, value] of named) byName.set(name, yield* this.value(value, scope));
    if (!(called instanceof Callable)) throw new PythonError('TypeError', `'${typeOf(called)}' object is not callable`);
    return yield* this.meter.during(scope, called.call(given, byName));
  }

  private *slice({ of, from, to, step }: Expression & { kind: 'slice' }, scope: Scope): Run<Value> {
    const value = yield* this.value(of, scope);
    const bound = function* (this: Interpreter, part: Expression | undefined): Run<number | undefined> {
      return part && Number(yield* this.value(part, scope));
    }.bind(this);
    const [start, end, by] = [yield* bound(from), yield* bound(to), yield* bound(step)];
    const all = typeof value === 'string' ? [...value] : itemsOf(value);
    const every = by ?? 1;
    const chosen = (every < 0 ? all.toReversed() : all.slice(start, end)).filter(
      (_, i) => i % (every < 0 ? -every : every) === 0,
    );
    return typeof value === 'string' ? chosen.join('') : new List(chosen, value instanceof List && value.isTuple);
  }

  private *comprehension(
    { item, target, over, condition }: Expression & { kind: 'comprehension' },
    scope: Scope,
  ): Run<Value> {
    const items: Value[] = [];
    const own = new Map(scope);
    let nestedItems = 0;
    for (const one of itemsOf(yield* this.value(over, scope))) {
      if (this.meter.count()) yield* this.meter.compute(true);
      this.set(target, one, own);
      if (condition && !isTrue(yield* this.value(condition, own))) continue;
      const made = yield* this.value(item, own);
      if (made instanceof List) checkItemCount((nestedItems += made.items.length));
      items.push(made);
    }
    return new List(items);
  }
}

function* called(value: Value, args: readonly Value[]): Run<Value> {
  if (!(value instanceof Callable)) throw new PythonError('TypeError', `'${typeOf(value)}' object is not callable`);
  return yield* value.call(args, new Map());
}

export function itemsOf(value: Value): readonly Value[] {
  if (value instanceof List) return value.items;
  if (typeof value === 'string') return [...value];
  if (value instanceof Dict) return [...value.entries.values()].map(([key]) => key);
  throw new PythonError('TypeError', `'${typeOf(value)}' object is not iterable`);
}

function itemAt(value: Value, index: Value): Value {
  if (value instanceof Dict) {
    const found = value.get(index);
    if (found === undefined) throw new PythonError('KeyError', typeof index === 'string' ? `'${index}'` : str(index));
    return found;
  }
  if (typeof value !== 'string' && !(value instanceof List))
    throw new PythonError('TypeError', `'${typeOf(value)}' object is not subscriptable`);
  const found = itemsOf(value).at(Number(index));
  if (found === undefined)
    throw new PythonError('IndexError', `${typeOf(value) === 'str' ? 'string' : typeOf(value)} index out of range`);
  return found;
}

function put(container: Value, index: Value, value: Value): void {
  if (container instanceof Dict) container.set(index, value);
  else if (container instanceof List && !container.isTuple) {
    const at = Number(index);
    container.items[at < 0 ? at + container.items.length : at] = value;
  } else throw new PythonError('TypeError', `'${typeOf(container)}' object does not support item assignment`);
}
