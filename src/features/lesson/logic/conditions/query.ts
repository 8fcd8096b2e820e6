import type { ObjectRecord } from '../../../../protocol/index.ts';
import { SECOND_US } from '../../../../protocol/time.ts';
import { parseTemplate } from '../../../../simulation/apimachinery/jsonpath/parse.ts';
import { printTemplate } from '../../../../simulation/components/kubectl/jsonpath/print.ts';
import type { Query } from '../schema.ts';
import { durationUs } from '../values.ts';
import { evaluateCel } from './cel.ts';
import { isActor, readMarks, readMessages, readTerminal, readUsers } from './history.ts';
import { findObjects, keyMatches, matchesName, resourceOf, selectObjects } from './objects.ts';
import type { Context, Reading } from './view.ts';
import { wrongField } from './wrong-field.ts';

interface Source {
  /** The other fields of a query that it takes. */
  readonly fields: readonly (keyof Query)[];
  readonly read: (query: Query, context: Context) => Reading;
}

const MARK_FIELDS = ['about', 'time', 'pick', 'since'] as const;

/** What a query can read. The first of these fields that a query has decides. */
const sources = {
  get: {
    fields: ['namespace', 'selector', 'node', 'ready', 'status', 'where', 'pick', 'jsonpath', 'cel'],
    read: readObjects,
  },
  process: { fields: ['state', 'jsonpath', 'cel'], read: readProcesses },
  cel: {
    fields: ['namespace'],
    read: ({ cel, namespace }, context) => ({ count: 1, ...evaluateCel(cel!, [], context, namespace) }),
  },
  users: { fields: ['answered', 'failed', 'since'], read: readUsers },
  machine: { fields: ['powered'], read: readMachines },
  link: { fields: ['cut'], read: readLink },
  event: { fields: ['about', 'namespace'], read: readEvents },
  decision: { fields: [...MARK_FIELDS, 'param'], read: readMarks },
  fault: { fields: MARK_FIELDS, read: readMarks },
  message: { fields: ['since'], read: readMessages },
  command: { fields: ['output', 'inCommand', 'latest', 'pick', 'since'], read: readTerminal },
  output: { fields: ['inCommand', 'pick', 'since'], read: readTerminal },
  after: { fields: ['since'], read: readClock },
} satisfies Partial<Record<keyof Query, Source>>;

export const sourceNames = Object.keys(sources) as readonly (keyof typeof sources)[];

/** The source of a query with its name, or undefined if the query has none. */
export function sourceOf(query: Query): (Source & { readonly name: string }) | undefined {
  const name = sourceNames.find((field) => query[field] !== undefined);
  return name && { name, ...sources[name] };
}

/** Runs a valid query. It only reads the view, so it leaves no trace in the cluster. */
export const read = (query: Query, context: Context): Reading => sourceOf(query)!.read(query, context);

function readObjects(query: Query, context: Context): Reading {
  const { get = '', where, namespace, pick } = query;
  const passes = ({ object }: ObjectRecord): boolean =>
    where === undefined || evaluateCel(where, [object], context, namespace).value === true;
  const all = selectObjects(context.view.tables, query)
    .filter(passes)
    .map(({ object }) => object);
  const objects = pick === undefined ? all : pick === 'first' ? all.slice(0, 1) : all.slice(-1);
  const isOne = pick !== undefined || /\/[^*]+$/.test(get);
  if (isOne && objects.length === 0) return { count: 0, error: `${get} wasn't found` };
  const reading = { count: all.length, value: objects[0]?.metadata.name, ...extract(query, objects, isOne, context) };
  return isOne && query.cel && !reading.value
    ? { ...reading, wrongField: wrongField(query.cel, objects[0]!) }
    : reading;
}

/** Applies a query's `jsonpath` or `cel`. As in kubectl, the JSONPath of a list starts at `.items`. */
function extract(query: Query, items: readonly object[], isOne: boolean, context: Context): Partial<Reading> {
  const { jsonpath, cel, namespace } = query;
  if (cel !== undefined) return { value: undefined, ...evaluateCel(cel, items, context, namespace) };
  if (jsonpath === undefined) return {};
  try {
    return { value: printTemplate(parseTemplate(jsonpath), isOne ? items[0] : { items }) };
  } catch (error) {
    return { value: undefined, error: (error as Error).message };
  }
}

/** `jsonpath` and `cel` read what the inspector's Inside tab shows. Without them, the value is the process's machine. */
function readProcesses(query: Query, context: Context): Reading {
  const { process, state } = query;
  const found = [...context.view.tables.actors.values()]
    .filter((actor) => isActor(process, actor.id) && (state === undefined || actor.state === state))
    .sort((a, b) => (a.id < b.id ? -1 : 1));
  if (found.length === 0) return { count: 0 };
  const insides = found.map(({ inspection }) => (inspection ?? {}) as object);
  return { count: found.length, value: found[0]!.machine, ...extract(query, insides, true, context) };
}

function readMachines({ machine = '', powered }: Query, { view }: Context): Reading {
  const found = [...view.tables.machines.values()].filter(
    (record) => matchesName(machine, record.name) && (powered === undefined || record.powered === powered),
  );
  return { count: found.length, value: found[0]?.name };
}

function readLink({ link = '', cut = true }: Query, { view }: Context): Reading {
  const isEnd = (end: string): boolean => isActor(link, end) || end.startsWith(`${link}/`);
  const isCut = [...view.tables.links.values()].some((record) => record.cut && [record.a, record.b].some(isEnd));
  return { count: Number(isCut === cut) };
}

/** The value is the message of the newest Event. */
function readEvents({ event = '', about, namespace }: Query, { view }: Context): Reading {
  const found = findObjects(view.tables, 'events', namespace).filter(({ object }) => {
    const { kind = '', name = '' } = (object['involvedObject'] ?? {}) as Readonly<Record<string, string>>;
    const isAbout = about === undefined || keyMatches(about, `${resourceOf(kind)}/${name}`);
    return isAbout && matchesName(event, String(object['reason']));
  });
  return { count: found.length, value: found.at(-1)?.object['message'] as string | undefined };
}

/** The value is the number of seconds that have passed. */
function readClock({ after = '0s', since }: Query, { view, waitUs, reachedUs }: Context): Reading {
  const passedUs = view.nowUs - (since === undefined ? waitUs : reachedUs(since));
  return { count: Number(passedUs >= durationUs(after)), value: Math.round(passedUs / SECOND_US) };
}
