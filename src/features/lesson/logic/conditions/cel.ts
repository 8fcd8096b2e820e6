import { SECOND_US } from '../../../../protocol/time.ts';
import { CelEnvironment } from '../../../../simulation/kinds/cel/environment.ts';
import { isCelError } from '../../../../simulation/kinds/cel/program.ts';
import { dynValue } from '../../../../simulation/kinds/cel/values.ts';
import { findObjects } from './objects.ts';
import type { Context, Reading } from './view.ts';

/** Each of these is a variable with the list of those objects. */
const LISTS = ['pods', 'nodes', 'deployments', 'replicasets', 'services', 'endpointslices', 'pvcs', 'pvs'] as const;

let environment: CelEnvironment | undefined;

function compile(expression: string) {
  if (!environment) {
    environment = CelEnvironment.create();
    for (const name of ['self', 'values']) environment.declareVariable(name, 'dyn');
    for (const name of ['items', ...LISTS]) environment.declareVariable(name, 'list<dyn>');
    environment.declareVariable('now', 'int');
  }
  return environment.compile(expression, 'any');
}

/** Why an expression doesn't compile, or undefined. */
export function celMistake(expression: string): string | undefined {
  const program = compile(expression);
  return isCelError(program) ? program.message : undefined;
}

/** Objects are immutable, so each is converted once. */
const converted = new WeakMap<object, unknown>();

function convert(object: object): unknown {
  if (!converted.has(object)) converted.set(object, dynValue(object));
  return converted.get(object);
}

/** Evaluates an expression on `items`, of which `self` is the first. A missing field is an error, not an exception. */
export function evaluateCel(
  expression: string,
  items: readonly object[],
  { view, values, startUs }: Context,
  namespace?: string,
): Pick<Reading, 'value' | 'error'> {
  const program = compile(expression);
  if (isCelError(program)) return { error: program.message };
  const lists = LISTS.filter((name) => program.uses(name)).map((name) => [
    name,
    findObjects(view.tables, name.replace(/^(pvc?)s$/, '$1'), namespace).map(({ object }) => convert(object)),
  ]);
  const result = program.evaluate({
    ...(Object.fromEntries(lists) as object),
    self: items[0] ? convert(items[0]) : null,
    items: program.uses('items') ? items.map(convert) : [],
    values: dynValue(values),
    now: BigInt(Math.floor((view.nowUs - startUs) / SECOND_US)),
  });
  return isCelError(result) ? { error: result.message } : { value: scalarOf(result) };
}

function scalarOf(value: unknown): Reading['value'] {
  if (typeof value === 'bigint') return Number(value);
  if (Array.isArray(value)) return value.map(scalarOf).join(', ');
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? value : undefined;
}
