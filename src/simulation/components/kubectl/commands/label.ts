import type { KubeObject } from '../../../apimachinery/meta.ts';
import { isStatusFailure } from '../../../apimachinery/status.ts';
import type { Process } from '../../../engine/index.ts';
import { bool, changeFlags, fileFlags, selectorFlag, text } from '../arguments/flags.ts';
import { localInfos } from '../arguments/local-infos.ts';
import type { Flags } from '../arguments/parse.ts';
import { type Info, readInfos, targetsOf } from '../arguments/targets.ts';
import { changeQuery, dryRunOf, printChange } from '../change.ts';
import type { Command, Invocation } from '../command.ts';
import { fail, type Failure, failWithAll } from '../errors.ts';
import { goJson } from '../printers/json.ts';
import { CHANGE_CAUSE, recorded, recordFlag } from '../record.ts';
import { placeOf, type Session } from '../session.ts';
import { type Changes, splitChanges } from './label-changes.ts';

type What = 'labels' | 'annotations';

const commonFlags = [
  recordFlag,
  ...changeFlags,
  ...fileFlags,
  selectorFlag,
  text('field-selector'),
  bool('all'),
  bool('all-namespaces', 'A'),
  bool('overwrite'),
  bool('local'),
  bool('list'),
  text('resource-version'),
  text('field-manager'),
];

export const label: Command = {
  name: 'label',
  flags: commonFlags,
  run: (session, invocation) => change(session, invocation, 'labels'),
};
export const annotate: Command = {
  name: 'annotate',
  flags: commonFlags,
  run: (session, invocation) => change(session, invocation, 'annotations'),
};

/** Source: kubectl cmd/label/label.go and cmd/annotate/annotate.go. */
function* change(session: Session, { args, flags }: Invocation, what: What): Process<void> {
  const { resources, changes } = splitChanges(args, what);
  if (resources.length < 1 && flags.list('filename').length === 0)
    fail('one or more resources must be specified as <resource> <name> or <resource>/<name>');
  if (changes.set.size === 0 && changes.remove.length === 0 && !flags.bool('list'))
    fail(`at least one ${what === 'labels' ? 'label' : 'annotation'} update is required`);
  const found = yield* targetsOf(session, resources, flags);
  if (flags.text('resource-version') !== '' && !found.single)
    fail('--resource-version may only be used with a single resource');
  const { infos, failures } = flags.bool('local') ? localInfos(found) : yield* readInfos(session, found);
  const all: Failure[] = [...failures];
  for (const info of infos) all.push(...(yield* changeOne(session, flags, info, changes, what, found.single)));
  failWithAll(all);
}

function* changeOne(
  session: Session,
  flags: Flags,
  info: Info,
  changes: Changes,
  what: What,
  alone: boolean,
): Process<Failure[]> {
  const present = info.object.metadata[what] ?? {};
  const taken = flags.bool('overwrite') ? undefined : refuseOverwrite(changes, present, what);
  if (taken !== undefined) return [{ text: taken }];
  if (flags.bool('list')) return listed(session, info, merged(info.object, changes, what).metadata[what]!, what, alone);
  if (what === 'labels')
    for (const key of changes.remove) if (present[key] === undefined) session.line(`label "${key}" not found.`);
  const version = flags.text('resource-version');
  const causes = recorded(session, { metadata: {} } as KubeObject).metadata;
  const own =
    what === 'annotations'
      ? { annotations: { ...causes.annotations, ...difference(changes, present) } }
      : { ...causes, [what]: difference(changes, present) };
  const body = { metadata: { ...own, ...(version ? { resourceVersion: version } : {}) } };
  const word =
    what === 'annotations'
      ? 'annotated'
      : session.release.has('LabelSaysModified')
        ? exactWord(Object.values(difference(changes, present)))
        : wordFor(info.object, recorded(session, merged(info.object, changes, what)), flags.bool('overwrite'));
  if (dryRunOf(flags) === 'client' || flags.bool('local')) {
    printChange(session, flags, info.mapping, merged(info.object, changes, what), word);
    return [];
  }
  const request = {
    ...placeOf(info.mapping, info.namespace),
    verb: 'patch' as const,
    name: info.name,
    contentType: 'application/merge-patch+json' as const,
    body,
  };
  const reply = yield* session.send({
    ...request,
    query: {
      ...changeQuery(flags, what === 'labels' ? 'kubectl-label' : 'kubectl-annotate'),
      fieldValidation: undefined,
    },
  });
  if (isStatusFailure(reply)) return [{ status: reply }];
  printChange(session, flags, info.mapping, reply as KubeObject, word, undefined, what === 'labels');
  return [];
}

function listed(
  session: Session,
  info: Info,
  present: Readonly<Record<string, string>>,
  what: What,
  alone: boolean,
): Failure[] {
  if (!alone) session.line(`Listing ${what} for ${info.mapping.kind}.${info.mapping.group}/${info.name}:`);
  for (const key of Object.keys(present).sort((a, b) => (a < b ? -1 : 1)))
    session.line(`${alone ? '' : ' '}${key}=${present[key]}`);
  return [];
}

function refuseOverwrite(changes: Changes, present: Readonly<Record<string, string>>, what: What): string | undefined {
  const taken = [...changes.set]
    .filter(([key, value]) => key !== CHANGE_CAUSE && present[key] !== undefined && present[key] !== value)
    .map(([key]) => `'${key}' already has a value (${present[key]})`);
  if (taken.length === 0) return undefined;
  if (what === 'labels')
    return `error: ${taken.length > 1 ? `[${taken.map((text) => `${text}, and --overwrite is false`).join(', ')}]` : `${taken[0]}, and --overwrite is false`}`;
  return `error: --overwrite is false but found the following declared annotation(s): ${taken.join('; ')}`;
}

function difference(changes: Changes, present: Readonly<Record<string, string>>): Record<string, string | null> {
  const set = [...changes.set].filter(([key, value]) => present[key] !== value);
  const removed = changes.remove.filter((key) => present[key] !== undefined);
  return Object.fromEntries([...set, ...removed.map((key) => [key, null] as const)]);
}

/**
 * Before v1.36, kubectl reports "unlabeled" whenever the change makes the object shorter. Source: kubectl cmd/label/label.go,
 * updateDataChangeMsg.
 */
function wordFor(before: KubeObject, after: KubeObject, overwrite: boolean): string {
  const [old, now] = [before, after].map(({ metadata: { labels, annotations } }) => goJson({ labels, annotations }));
  if (old === now) return 'not labeled';
  return !overwrite && now.length < old.length ? 'unlabeled' : 'labeled';
}

function exactWord(values: readonly (string | null)[]): string {
  if (!values.includes(null)) return values.length > 0 ? 'labeled' : 'not labeled';
  return values.every((value) => value === null) ? 'unlabeled' : 'modified';
}

function merged(object: KubeObject, changes: Changes, what: What): KubeObject {
  const present = Object.entries(object.metadata[what] ?? {}).filter(([key]) => !changes.remove.includes(key));
  return { ...object, metadata: { ...object.metadata, [what]: Object.fromEntries([...present, ...changes.set]) } };
}
