// Finds the misspelled kinds, names and fields that make a condition fail.
import type { Tables } from '../../../../protocol/index.ts';
import { kinds } from '../../../../simulation/kinds/registry.ts';
import { stepsOf } from '../../../../yaml/index.ts';
import { findObjects, resourceOf } from '../conditions/objects.ts';
import type { Lesson } from '../lesson.ts';
import { findingAt, say, withGuess, type Finding } from '../review/finding.ts';
import { nearest } from '../../../../protocol/validation/nearest.ts';
import type { Query } from '../schema.ts';

/** The Gateway API is installed by `gateway: true`, so its kinds aren't in a lesson's manifests. */
const GATEWAY_KINDS = ['gateway', 'gatewayclass', 'httproute', 'referencegrant'];

/** Each `get` in some data, with its path. */
function getsIn(data: unknown, path: string): [string, string][] {
  if (typeof data !== 'object' || data === null) return [];
  return Object.entries(data).flatMap(([name, value]): [string, string][] => {
    const field = Array.isArray(data) ? `${path}[${name}]` : path === '' ? name : `${path}.${name}`;
    return name === 'get' && typeof value === 'string' ? [[field, value]] : getsIn(value, field);
  });
}

/** The queries for a kind that is nearly a known one. They find nothing, so some would pass without testing anything. */
export function misspelledKinds({ steps, session, text }: Lesson): Finding[] {
  const manifests = JSON.stringify([session.commands, steps, text.steps]);
  const custom = [...manifests.matchAll(/\bkind\W{1,6}(\w+)/g)].map(([, kind]) => kind!.toLowerCase());
  const builtIn = [...kinds.flatMap(({ singular, resource }) => [singular, resource]), ...GATEWAY_KINDS];
  const known = new Set([...builtIn, ...custom].map(resourceOf));
  return steps.flatMap((step) =>
    getsIn(step, '').flatMap(([field, reference]) => {
      const kind = reference.split('/')[0]!;
      const guess = known.has(resourceOf(kind)) ? undefined : nearest(kind, [...builtIn, ...custom]);
      const wording = say(`there is no kind "${kind}"`, `알 수 없는 종류입니다("${kind}")`);
      return guess === undefined ? [] : findingAt(step.lineOf(field), field, withGuess(wording, guess));
    }),
  );
}

/** The field that the first unknown step of a path such as `.status.readyReplica` is close to. */
function fieldGuess(object: unknown, path: string): string | undefined {
  let value = object as Readonly<Record<string, unknown>> | undefined;
  for (const name of stepsOf(path)) {
    if (typeof value !== 'object' || value === null) return undefined;
    if (!(name in value)) return Array.isArray(value) ? undefined : nearest(name, Object.keys(value));
    value = value[name] as typeof value;
  }
  return undefined;
}

/** The existing object or field that a query probably means, if it names one that doesn't exist. */
export function queryGuess({ get, namespace, jsonpath, cel }: Query, tables: Tables): string | undefined {
  if (get === undefined) return undefined;
  const [kind = '', name] = get.split('/');
  const [record] = findObjects(tables, get, namespace);
  if (record) {
    const paths = `${jsonpath ?? ''} ${cel ?? ''}`.matchAll(/(?:\{|\bself)((?:\.\w+|\[\d+\])+)/g);
    return [...paths].map(([, path]) => fieldGuess(record.object, path!)).find(Boolean);
  }
  const names = findObjects(tables, kind, namespace).map(({ object }) => object.metadata.name!);
  const guess = name === undefined ? undefined : nearest(name, names);
  return guess && `${kind}/${guess}`;
}
