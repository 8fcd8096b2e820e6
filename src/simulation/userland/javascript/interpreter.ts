import type * as tree from 'acorn';
import { MAX_ITEMS, type ScriptMeter, TOO_MANY_ITEMS } from '../script-meter.ts';
import { itemsOf, keysOf, nameOf, written } from './access.ts';
import { bind, type Evaluate, keyOf } from './binding.ts';
import { Leave } from './leave.ts';
import { memberOf, settled } from './methods.ts';
import { objectOf } from './object-literal.ts';
import { binary, unary } from './operators.ts';
import { Scope } from './scope.ts';
import { rejectMissingMethod } from './unsupported.ts';
import {
  Beyond,
  boundedItems,
  Callable,
  failure,
  isTrue,
  List,
  numberOf,
  Promised,
  type Run,
  type Spawn,
  textOf,
  Thing,
  Thrown,
  type Value,
} from './values.ts';

const DEEPEST = 150;

type Target = tree.Pattern | tree.VariableDeclaration;

/** Executes an AST parsed by acorn. */
export class Interpreter {
  /** The current source offset, for error messages. */
  at = 0;
  private depth = 0;
  private readonly meter: ScriptMeter<Scope>;
  private readonly spawn: Spawn;
  private readonly evaluate: Evaluate = (node, scope) => this.value(node, scope);

  constructor(spawn: Spawn, meter: ScriptMeter<Scope>) {
    this.spawn = spawn;
    this.meter = meter;
  }

  *run(program: tree.Program, scope: Scope): Run<Value> {
    return yield* this.block(program.body, scope);
  }

  /** Returns the value of the last expression. */
  private *block(body: readonly (tree.Statement | tree.ModuleDeclaration)[], scope: Scope): Run<Value> {
    for (const one of body)
      if (one.type === 'FunctionDeclaration') scope.declare(one.id.name, this.definition(one, scope));
    let last: Value;
    for (const statement of body) last = yield* this.statement(statement, scope);
    if (this.meter.hasGrown) yield* this.checkMemory(scope);
    return last;
  }

  private *tick(scope: Scope): Run<void> {
    if (this.meter.isDue) yield* this.checkMemory(scope);
    if (this.meter.count()) yield* this.meter.compute();
  }

  private *checkMemory(scope: Scope): Run<void> {
    if ((yield* this.meter.measure(scope)) > MAX_ITEMS) throw failure('RangeError', TOO_MANY_ITEMS);
  }

  private track(value: Value): Value {
    if (value instanceof List) this.meter.add(value.items);
    else if (typeof value === 'string') this.meter.add(value);
    return value;
  }

  private *statement(node: tree.Statement | tree.ModuleDeclaration, scope: Scope): Run<Value> {
    this.at = node.start;
    yield* this.tick(scope);
    switch (node.type) {
      case 'ExpressionStatement':
        return yield* this.value(node.expression, scope);
      case 'VariableDeclaration':
        for (const { id, init } of node.declarations)
          yield* bind(
            id,
            init ? yield* this.value(init, scope, nameOf(id)) : undefined,
            scope,
            node.kind === 'const' ? 'const' : 'let',
            this.evaluate,
          );
        return;
      case 'FunctionDeclaration':
      case 'EmptyStatement':
        return;
      case 'BlockStatement':
        return yield* this.block(node.body, new Scope(scope));
      case 'IfStatement':
        if (isTrue(yield* this.value(node.test, scope))) return yield* this.statement(node.consequent, scope);
        return node.alternate ? yield* this.statement(node.alternate, scope) : undefined;
      case 'ReturnStatement':
        throw new Leave('return', node.argument ? yield* this.value(node.argument, scope) : undefined);
      case 'BreakStatement':
      case 'ContinueStatement':
        if (node.label) throw new Beyond('labels');
        throw new Leave(node.type === 'BreakStatement' ? 'break' : 'continue');
      case 'ThrowStatement':
        throw new Thrown(yield* this.value(node.argument, scope));
      case 'TryStatement':
        return yield* this.attempt(node, scope);
      case 'SwitchStatement':
        return yield* this.choose(node, scope);
      default:
        return yield* this.loop(node, scope);
    }
  }

  private *loop(node: tree.Statement | tree.ModuleDeclaration, scope: Scope): Run<Value> {
    const inner = new Scope(scope);
    switch (node.type) {
      case 'WhileStatement':
        while (isTrue(yield* this.value(node.test, scope))) if (!(yield* this.round(node.body, scope))) return;
        return;
      case 'DoWhileStatement':
        do if (!(yield* this.round(node.body, scope))) return;
        while (isTrue(yield* this.value(node.test, scope)));
        return;
      case 'ForStatement':
        if (node.init?.type === 'VariableDeclaration') yield* this.statement(node.init, inner);
        else if (node.init) yield* this.value(node.init, inner);
        for (
          ;
          !node.test || isTrue(yield* this.value(node.test, inner));
          node.update && (yield* this.value(node.update, inner))
        )
          if (!(yield* this.round(node.body, inner))) return;
        return;
      case 'ForOfStatement':
      case 'ForInStatement': {
        const over = yield* this.value(node.right, scope);
        for (const item of node.type === 'ForOfStatement' ? itemsOf(over) : keysOf(over)) {
          const own = new Scope(scope);
          yield* this.target(node.left, item, own);
          if (!(yield* this.round(node.body, own))) return;
        }
        return;
      }
      default:
        throw new Beyond(node.type === 'ClassDeclaration' ? 'classes' : node.type);
    }
  }

  private *target(left: Target, value: Value, scope: Scope): Run<void> {
    if (left.type === 'VariableDeclaration') yield* bind(left.declarations[0].id, value, scope, 'let', this.evaluate);
    else yield* bind(left, value, scope, 'set', this.evaluate);
  }

  /** Runs one loop iteration. Returns false after `break`. */
  private *round(body: tree.Statement, scope: Scope): Run<boolean> {
    yield* this.tick(scope);
    try {
      yield* this.statement(body, scope);
      return true;
    } catch (leave) {
      if (leave instanceof Leave && leave.kind !== 'return') return leave.kind === 'continue';
      throw leave;
    }
  }

  private *attempt({ block, handler, finalizer }: tree.TryStatement, scope: Scope): Run<Value> {
    try {
      return yield* this.statement(block, scope);
    } catch (error) {
      if (!handler || !(error instanceof Thrown)) throw error;
      const own = new Scope(scope);
      if (handler.param) yield* bind(handler.param, error.value, own, 'let', this.evaluate);
      return yield* this.statement(handler.body, own);
    } finally {
      if (finalizer) yield* this.statement(finalizer, scope);
    }
  }

  private *choose({ discriminant, cases }: tree.SwitchStatement, scope: Scope): Run<Value> {
    const value = yield* this.value(discriminant, scope);
    let from = -1;
    for (const [i, { test }] of cases.entries())
      if (test && (yield* this.value(test, scope)) === value) {
        from = i;
        break;
      }
    if (from < 0) from = cases.findIndex(({ test }) => !test);
    if (from < 0) return;
    try {
      yield* this.block(
        cases.slice(from).flatMap(({ consequent }) => consequent),
        new Scope(scope),
      );
    } catch (leave) {
      if (!(leave instanceof Leave && leave.kind === 'break')) throw leave;
    }
  }

  private definition(node: tree.Function | tree.ArrowFunctionExpression, outer: Scope, called = ''): Callable {
    const { params, body, async: isAsync, generator } = node;
    if (generator) throw new Beyond('generators');
    const name = 'id' in node && node.id ? node.id.name : called;
    const isArrow = node.type === 'ArrowFunctionExpression';
    const call = function* (this: Interpreter, args: readonly Value[], self: Value): Run<Value> {
      const scope = new Scope(outer, isArrow ? outer.self : self);
      for (const [i, one] of params.entries())
        if (one.type === 'RestElement') yield* bind(one.argument, new List(args.slice(i)), scope, 'let', this.evaluate);
        else yield* bind(one, args[i], scope, 'let', this.evaluate);
      if (++this.depth > DEEPEST) {
        this.depth = 0;
        throw failure('RangeError', 'Maximum call stack size exceeded');
      }
      try {
        // A function without statements must let time pass too, or recursion and promise chains would stop the clock.
        if (body.type !== 'BlockStatement' || body.body.length === 0) yield* this.tick(scope);
        if (body.type !== 'BlockStatement') return yield* this.value(body, scope);
        yield* this.block(body.body, scope);
        return undefined;
      } catch (leave) {
        if (leave instanceof Leave && leave.kind === 'return') return leave.value;
        throw leave;
      } finally {
        this.depth--;
      }
    }.bind(this);
    return new Callable(name, isAsync ? (args, self) => this.later(call(args, self)) : call);
  }

  /** Runs an async function's body concurrently with its caller, and returns its promise. */
  private *later(run: Run<Value>): Run<Value> {
    const promise = new Promised(this.spawn);
    this.spawn(
      (function* (): Run<void> {
        try {
          promise.settled.resolve({ value: yield* settled(yield* run) });
        } catch (error) {
          if (!(error instanceof Thrown)) throw error;
          promise.reject(error.value);
        }
      })(),
    );
    return promise;
  }

  *value(node: tree.Expression | tree.Super, scope: Scope, name?: string): Run<Value> {
    switch (node.type) {
      case 'Literal':
        if (node.regex || typeof node.value === 'bigint')
          throw new Beyond(node.regex ? 'regular expressions' : 'BigInt');
        return node.value as Value;
      case 'Identifier':
        return node.name === 'undefined' ? undefined : scope.get(node.name);
      case 'ThisExpression':
        return scope.self;
      case 'TemplateLiteral': {
        let text = node.quasis[0].value.cooked ?? '';
        for (const [i, one] of node.expressions.entries())
          text =
            textOf(binary('+', text, textOf(yield* this.value(one, scope)))) + (node.quasis[i + 1].value.cooked ?? '');
        return this.track(text);
      }
      case 'ArrowFunctionExpression':
      case 'FunctionExpression':
        return this.definition(node, scope, name);
      case 'ArrayExpression':
        return new List(yield* this.values(node.elements, scope));
      case 'ObjectExpression':
        return yield* objectOf(node, (part, name) => this.value(part, scope, name));
      case 'ConditionalExpression':
        return yield* this.value(isTrue(yield* this.value(node.test, scope)) ? node.consequent : node.alternate, scope);
      case 'AwaitExpression':
        return yield* settled(yield* this.value(node.argument, scope));
      case 'SequenceExpression':
        return (yield* this.values(node.expressions, scope)).at(-1);
      case 'ChainExpression':
      case 'ParenthesizedExpression':
        return yield* this.value(node.expression, scope);
      default:
        return yield* this.operation(node, scope);
    }
  }

  private *operation(node: tree.Expression | tree.Super, scope: Scope): Run<Value> {
    switch (node.type) {
      case 'BinaryExpression': {
        if (node.left.type === 'PrivateIdentifier') throw new Beyond('private members');
        const left = yield* this.value(node.left, scope);
        const right = yield* this.value(node.right, scope);
        if (node.operator !== 'instanceof') return this.track(binary(node.operator, left, right));
        return (
          left instanceof Thing &&
          right instanceof Callable &&
          (left.title === right.name || (right.name === 'Error' && left.title.endsWith('Error')))
        );
      }
      case 'LogicalExpression': {
        const left = yield* this.value(node.left, scope);
        const isEnough = node.operator === '??' ? left != null : isTrue(left) === (node.operator === '||');
        return isEnough ? left : yield* this.value(node.right, scope);
      }
      case 'UnaryExpression':
        if (node.operator === 'typeof' && node.argument.type === 'Identifier' && !scope.has(node.argument.name))
          return 'undefined';
        if (node.operator === 'delete' && node.argument.type === 'MemberExpression') {
          const of = yield* this.value(node.argument.object, scope);
          return of instanceof Thing && of.members.delete(yield* keyOf(node.argument, scope, this.evaluate));
        }
        return unary(node.operator, yield* this.value(node.argument, scope));
      case 'UpdateExpression': {
        const before = numberOf(yield* this.value(node.argument, scope));
        const after = before + (node.operator === '++' ? 1 : -1);
        yield* bind(node.argument as tree.Pattern, after, scope, 'set', this.evaluate);
        return node.prefix ? after : before;
      }
      case 'AssignmentExpression':
        return yield* this.assign(node, scope);
      case 'MemberExpression': {
        const of = yield* this.value(node.object, scope);
        return of == null && node.optional ? undefined : memberOf(of, yield* keyOf(node, scope, this.evaluate));
      }
      case 'CallExpression':
        return yield* this.call(node, scope);
      case 'NewExpression': {
        const made = yield* this.value(node.callee, scope);
        const args = yield* this.values(node.arguments, scope);
        if (!(made instanceof Callable)) throw failure('TypeError', `${textOf(made)} is not a constructor`);
        if (made.make) return yield* made.make(args, undefined);
        const self = new Thing({}, made.name);
        const answer = yield* made.call(args, self);
        return answer instanceof Thing ? answer : self;
      }
      default:
        throw new Beyond(node.type === 'ClassExpression' ? 'classes' : node.type);
    }
  }

  private *assign({ operator, left, right }: tree.AssignmentExpression, scope: Scope): Run<Value> {
    let value: Value;
    if (operator === '=') value = yield* this.value(right, scope);
    else {
      const before = yield* this.value(left as tree.Expression, scope);
      const plain = operator.slice(0, -1);
      if (/^(\|\||&&|\?\?)$/.test(plain)) {
        if (plain === '??' ? before != null : isTrue(before) === (plain === '||')) return before;
        value = yield* this.value(right, scope);
      } else value = this.track(binary(plain, before, yield* this.value(right, scope)));
    }
    yield* bind(left, value, scope, 'set', this.evaluate);
    return value;
  }

  private *call({ callee, arguments: given, optional, start }: tree.CallExpression, scope: Scope): Run<Value> {
    let self: Value;
    let called: Value;
    if (callee.type === 'MemberExpression') {
      self = yield* this.value(callee.object, scope);
      called = self == null && callee.optional ? undefined : memberOf(self, yield* keyOf(callee, scope, this.evaluate));
      if (self == null && callee.optional) return undefined;
    } else called = yield* this.value(callee, scope);
    if (called == null && optional) return undefined;
    const args = yield* this.values(given, scope);
    this.at = start;
    if (called === undefined) rejectMissingMethod(self, written(callee));
    if (!(called instanceof Callable)) throw failure('TypeError', `${written(callee)} is not a function`);
    if (called.name === 'repeat' && typeof self === 'string') yield* this.meter.expect(self.length * numberOf(args[0]));
    const result = yield* this.meter.during(scope, called.call(args, self));
    // A call such as `push` may have stored what was created. A result isn't in any variable yet.
    if (this.meter.hasGrown && typeof result !== 'object' && typeof result !== 'string') yield* this.checkMemory(scope);
    return this.track(result);
  }

  private *values(nodes: readonly (tree.Expression | tree.SpreadElement | null)[], scope: Scope): Run<Value[]> {
    let values: Value[] = [];
    for (const node of nodes)
      if (node?.type === 'SpreadElement')
        values = boundedItems(values.concat(itemsOf(yield* this.value(node.argument, scope))));
      else values.push(node ? yield* this.value(node, scope) : undefined);
    this.meter.add(values);
    return values;
  }
}
