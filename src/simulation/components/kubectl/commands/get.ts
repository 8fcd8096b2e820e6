import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { Table } from '../../../apimachinery/request.ts';
import { isStatusFailure, type Status } from '../../../apimachinery/status.ts';
import { kubeglassNote, notSimulatedNote } from '../../../contracts/support.ts';
import type { Process } from '../../../engine/index.ts';
import { bool, fileFlags, int, optional, outputFlags, selectorFlag, strings, text } from '../arguments/flags.ts';
import { printedKind } from '../arguments/mapping.ts';
import { readInfos, readTarget, type Target, targetsOf, type Targets, unfound } from '../arguments/targets.ts';
import type { Command, Invocation } from '../command.ts';
import { fail, type Failure, failWithAll, usage } from '../errors.ts';
import { orderOf, valuesAt } from '../jsonpath/evaluate.ts';
import { listOf, type Printer, printerFor } from '../printers/printer.ts';
import { printTable } from '../printers/table.ts';
import type { Session } from '../session.ts';
import { raw } from './raw.ts';
import { plainTableOf, readTable, tableOptions } from './get-table.ts';
import { watchObjects } from './get-watch.ts';

export const get: Command = {
  name: 'get',
  flags: [
    ...outputFlags,
    ...fileFlags,
    selectorFlag,
    text('field-selector'),
    bool('all-namespaces', 'A'),
    bool('watch', 'w'),
    bool('watch-only'),
    bool('output-watch-events'),
    bool('ignore-not-found'),
    bool('no-headers'),
    bool('show-kind'),
    bool('show-labels'),
    strings('label-columns', 'L'),
    text('sort-by'),
    int('chunk-size', 500),
    bool('server-print', undefined, true),
    text('raw'),
    text('subresource'),
    optional('validate', 'strict', ''),
  ],
  *run(session, invocation) {
    const { args, flags } = invocation;
    if (flags.text('raw') !== '') {
      if (args.length > 0) fail('arguments may not be passed when --raw is specified');
      if (flags.text('output') !== '') fail('--raw and --output are mutually exclusive');
      return yield* raw(session, 'GET', flags.text('raw'));
    }
    if (args.length === 0 && flags.list('filename').length === 0 && flags.text('kustomize') === '') {
      session.err(
        'You must specify the type of resource to get. Use "kubectl api-resources" for a complete list of supported resources.\n\n',
      );
      usage(
        'Required resource not specified.\nUse "kubectl explain <resource>" for a detailed description of that resource (e.g. kubectl explain pods).',
        invocation.path,
      );
    }
    if (flags.bool('output-watch-events') && !flags.bool('watch') && !flags.bool('watch-only'))
      fail('--output-watch-events option can only be used with --watch or --watch-only');
    if (flags.bool('show-labels') && !['', 'wide'].includes(flags.text('output')))
      fail(`--show-labels option cannot be used with ${flags.text('output')} printer`);
    const printer = lazily(() => printerFor(session, flags, true));
    const found = withSubresource(yield* targetsOf(session, args, flags), flags.text('subresource'));
    if (flags.changed('validate')) session.context.onNote?.(kubeglassNote('a real kubectl get has no --validate.'));
    if (flags.bool('watch') || flags.bool('watch-only')) {
      // A watch doesn't end, so its note can't wait for that.
      if (!flags.bool('server-print'))
        session.err(`${notSimulatedNote('--server-print=false in a watch', 'all columns are shown')}\n`);
      return yield* watchObjects(session, invocation, found, printer);
    }
    if (printer) yield* printObjects(session, invocation, found, printer);
    else yield* printTables(session, invocation, found);
  },
};

/** Defers a template error until there is something to print. */
function lazily(make: () => Printer | undefined): Printer | undefined {
  try {
    return make();
  } catch (error) {
    return () => {
      throw error;
    };
  }
}

function withSubresource(found: Targets, subresource: string): Targets {
  if (subresource === '') return found;
  if (found.targets.some(({ name }) => name === undefined))
    fail('subresource cannot be used when bulk resources are specified');
  return { ...found, targets: found.targets.map((target) => ({ ...target, subresource })) };
}

function* printObjects(session: Session, { flags }: Invocation, found: Targets, printer: Printer): Process<void> {
  const { infos, failures } = yield* readInfos(session, found);
  const left = flags.bool('ignore-not-found')
    ? failures.filter((failure) => failure.status?.reason !== 'NotFound')
    : failures;
  if (found.single && infos.length === 0) return failWithAll(left);
  const sorted = sortBy(
    infos.map((info) => info.object),
    flags.text('sort-by'),
  );
  if (infos.length > 0 || left.length === 0)
    session.out(found.single && sorted.length === 1 ? printer(sorted[0]) : printer(listOf(sorted)));
  failWithAll(left);
}

/** Sorts by the value at a path, with objects that lack it first. */
function sortBy(objects: readonly KubeObject[], path: string): readonly KubeObject[] {
  if (path === '') return objects;
  return sorted(objects, path, (object) => object);
}

function sorted<T>(things: readonly T[], path: string, objectOf: (thing: T) => unknown): T[] {
  const keyed = things.map((thing) => ({ thing, value: valuesAt(path, objectOf(thing))[0] }));
  if (keyed.length > 0 && keyed.every(({ value }) => value === undefined))
    fail(`couldn't find any field with path "{${path.replace(/^\{|\}$/g, '')}}" in the list of objects`);
  return missingFirst(keyed).map(({ thing }) => thing);
}

/** Objects that lack the field come first, in reverse order, matching kubectl's sort. */
function missingFirst<T extends { readonly value: unknown }>(keyed: readonly T[]): T[] {
  const missing = keyed.filter(({ value }) => value === undefined).reverse();
  return [...missing, ...keyed.filter(({ value }) => value !== undefined).sort((a, b) => orderOf(a.value, b.value))];
}

interface Printed {
  readonly target: Target;
  readonly table: Table;
}

function* printTables(session: Session, { flags }: Invocation, found: Targets): Process<void> {
  const failures: Failure[] = [...found.failures];
  const tables: Printed[] = [];
  for (const target of found.targets) {
    const reply = yield* flags.bool('server-print')
      ? readTable(session, target, flags.text('sort-by') !== '')
      : plainTable(session, target);
    if (!isStatusFailure(reply)) tables.push({ target, table: reply });
    else if (reply.reason !== 'NotFound' || !flags.bool('ignore-not-found'))
      failures.push({ status: reply, context: unfound(target, reply) });
  }
  const merged = mergeTables(tables).filter(({ table }) => table.rows.length > 0);
  const withKind = flags.bool('show-kind') || new Set(found.targets.map((target) => target.mapping)).size > 1;
  if (
    merged.length === 1 &&
    found.targets.length === 1 &&
    found.targets[0].name === undefined &&
    sortsByNothing(merged[0].table, flags.text('sort-by'))
  ) {
    return session.err(nothingFound(session, found, flags.bool('all-namespaces')));
  }
  merged.forEach(({ target, table }, i) => {
    const rows =
      flags.text('sort-by') === '' ? table.rows : sorted(table.rows, flags.text('sort-by'), (row) => row.object);
    session.out(
      (i > 0 && !flags.bool('no-headers') ? '\n' : '') +
        printTable(
          { ...table, rows },
          { ...tableOptions(flags, target), withKind: withKind ? printedKind(target.mapping) : undefined },
        ),
    );
  });
  if (merged.length === 0 && failures.length === 0 && !flags.bool('ignore-not-found'))
    session.err(nothingFound(session, found, flags.bool('all-namespaces')));
  failWithAll(failures);
}

/** Returns true if the sort field is invalid or missing from every row. kubectl then prints nothing. */
function sortsByNothing({ rows }: Table, path: string): boolean {
  try {
    return path !== '' && rows.every((row) => valuesAt(path, row.object).length === 0);
  } catch {
    return true;
  }
}

/** Builds the name and age table for `--server-print=false`. */
function* plainTable(session: Session, target: Target): Process<Table | Status> {
  const objects = yield* readTarget(session, target);
  return isStatusFailure(objects) ? objects : plainTableOf(session, objects as readonly KubeObject[]);
}

function nothingFound(session: Session, found: Targets, everywhere: boolean): string {
  const namespaced = found.targets.every((target) => target.mapping.namespaced);
  return namespaced && !everywhere ? `No resources found in ${session.namespace} namespace.\n` : 'No resources found\n';
}

/** Merges consecutive tables of the same resource under one header. */
function mergeTables(tables: readonly Printed[]): Printed[] {
  const merged: Printed[] = [];
  for (const { target, table } of tables) {
    const last = merged.at(-1);
    if (last?.target.mapping === target.mapping)
      merged[merged.length - 1] = { target, table: { ...last.table, rows: [...last.table.rows, ...table.rows] } };
    else merged.push({ target, table });
  }
  return merged;
}
