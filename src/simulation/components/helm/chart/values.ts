import { Budget, MAX_STEPS } from '../../../apimachinery/go-template/budget.ts';
import { textOf } from '../../../apimachinery/go-template/format.ts';
import {
  copyOf,
  type Dict,
  entry,
  isDict,
  put,
  type Value,
  weightOf,
} from '../../../apimachinery/go-template/values.ts';
import { limitMessage } from '../../../apimachinery/limit-error.ts';
import { fail } from '../error.ts';
import { textsOf } from '../functions/strings.ts';
import { type Chart, copyDict, type Dependency } from './chart.ts';

const MAX_CHARTS = 500;

/** Limits the copying of values, which YAML aliases, list indexes and subcharts multiply. */
export const valuesBudget = (): Budget => new Budget(MAX_STEPS, 'the values are too large');

/** Pays for merging two maps, which copies each several times. Throws LimitError. */
export const payForMerge = (budget: Budget, base: Dict, over: Dict): void =>
  budget.spend(3 * (weightOf(base) + weightOf(over)));

/** Merges two sources of values into a new map. Maps are merged, and anything else in `over` wins, including null. */
export function overlay(base: Dict, over: Dict): Dict {
  const merged = copyDict(base);
  for (const [key, value] of Object.entries(over)) {
    const old = entry(merged, key);
    put(merged, key, isDict(old) && isDict(value) ? overlay(old, value) : copyOf(value));
  }
  return merged;
}

/** Like `overlay`, but a null removes the default. Given values of `subcharts` keep their nulls, for their defaults. */
export function withDefaults(defaults: Dict, given: Dict, subcharts: readonly string[] = []): Dict {
  const merged = copyDict(given);
  for (const [key, fallback] of Object.entries(defaults)) {
    const value = entry(given, key);
    if (value === null) delete merged[key];
    else if (isDict(fallback) && (value === undefined || isDict(value)))
      put(merged, key, (value && subcharts.includes(key) ? overlay : withDefaults)(fallback, value ?? {}));
    else if (value === undefined && fallback !== null) put(merged, key, copyOf(fallback));
  }
  return merged;
}

/** Like `overlay`, for an upgrade that reuses values: a null removes the earlier value, and isn't kept itself. */
export function withEarlier(earlier: Dict, given: Dict): Dict {
  const merged = copyDict(earlier);
  for (const [key, value] of Object.entries(given)) {
    const old = entry(earlier, key);
    if (value === null && old !== undefined && old !== null) delete merged[key];
    else put(merged, key, isDict(old) && isDict(value) ? withEarlier(old, value) : copyOf(value));
  }
  return merged;
}

const valueAt = (values: Dict, path: string): Value =>
  path.split('.').reduce<Value>((at, key) => (isDict(at) ? entry(at, key) : undefined), values);
const dictOr = (value: Value): Dict => (isDict(value) ? value : {});

/** The values that a chart's templates see. Each subchart's are under its name, and include the globals. */
export function computeValues({ values: defaults, subcharts }: Chart, given: Dict, budget = valuesBudget()): Dict {
  payForMerge(budget, defaults, given);
  const values = withDefaults(
    defaults,
    given,
    subcharts.map(({ metadata }) => metadata.name),
  );
  for (const subchart of subcharts) {
    const { name } = subchart.metadata;
    const own = entry(values, name) ?? {};
    if (!isDict(own)) fail(`type mismatch on ${name}: the values of a subchart must be a map`);
    put(values, name, computeValues(subchart, overlay(own, { global: dictOr(values['global']) }), budget));
  }
  return values;
}

/** Applies the aliases, conditions, tags and imports of a chart's dependencies. Source: helm.sh/docs/topics/charts. */
export function withDependencies(chart: Chart, given: Dict): Chart {
  const aliased = withAliases(chart, { charts: 0 });
  const budget = valuesBudget();
  const values = computeValues(aliased, given, budget);
  return enabledPart(budget, aliased, values, dictOr(values['tags']));
}

function withAliases(chart: Chart, count: { charts: number }): Chart {
  if (++count.charts > MAX_CHARTS) fail(limitMessage('there are too many subcharts', String(MAX_CHARTS)));
  const subcharts = chart.subcharts.flatMap((subchart) => {
    const uses = chart.metadata.dependencies?.filter(({ name }) => name === subchart.metadata.name) ?? [];
    return uses.length === 0
      ? subchart
      : uses.map(({ name, alias }) => ({ ...subchart, metadata: { ...subchart.metadata, name: alias || name } }));
  });
  return { ...chart, subcharts: subcharts.map((subchart) => withAliases(subchart, count)) };
}

function isEnabled({ condition = '', tags = [] }: Partial<Dependency>, values: Dict, chosenTags: Dict): boolean {
  const decided = condition
    .split(',')
    .map((path) => valueAt(values, path.trim()))
    .find((value) => typeof value === 'boolean');
  const choices = textsOf(tags).map((tag) => entry(chosenTags, tag));
  return decided ?? (choices.includes(true) || !choices.includes(false));
}

function enabledPart(budget: Budget, chart: Chart, values: Dict, tags: Dict): Chart {
  const dependencyOf = ({ metadata }: Chart): Partial<Dependency> =>
    chart.metadata.dependencies?.find(({ name, alias }) => (alias || name) === metadata.name) ?? {};
  const subcharts = chart.subcharts
    .filter((subchart) => isEnabled(dependencyOf(subchart), values, tags))
    .map((subchart) => enabledPart(budget, subchart, dictOr(values[subchart.metadata.name]), tags));
  let defaults = chart.values;
  let exported: Dict | undefined;
  for (const subchart of subcharts)
    for (const item of [dependencyOf(subchart)['import-values'] ?? []].flat()) {
      const [child, parent] = isDict(item)
        ? [textOf(item['child']), textOf(item['parent'])]
        : [`exports.${textOf(item)}`, '.'];
      const imported = dictOr(
        valueAt(
          (exported ??= computeValues({ ...chart, subcharts }, {}, budget)),
          `${subchart.metadata.name}.${child}`,
        ),
      );
      payForMerge(budget, imported, defaults);
      defaults = overlay(
        parent
          .split('.')
          .filter(Boolean)
          .reduceRight<Dict>((inner, key) => put({}, key, inner), imported),
        defaults,
      );
    }
  return { ...chart, subcharts, values: defaults };
}

/** Every value that isn't a map or a list, with its path. */
export const leavesOf = (
  value: Value,
  path: readonly string[] = [],
): (readonly [path: readonly string[], value: Value])[] =>
  typeof value === 'object' && value !== null
    ? Object.entries(value).flatMap(([key, item]) => leavesOf(item, [...path, key]))
    : [[path, value]];
