import { holdsCredential } from '../../../protocol/commands/credentials.ts';
import {
  type Answer,
  type Bookmark,
  type OwnValue,
  type Question,
  type SpanRecord,
  userOf,
} from '../../../protocol/index.ts';
import { answerQuestion } from '../../../simulation/cluster/answers.ts';
import { STUDENT_PREFIX } from '../../../simulation/cluster/api.ts';
import type { RunningSession } from '../../../simulation/cluster/running-session.ts';
import { traceBetween } from '../../../simulation/cluster/trace/spans.ts';
import { hasSecrets } from '../auth/secret-access.ts';
import { commandName, QUOTES_INPUT, REDACTED, redactBookmark, redactedAnswer, redactSpan } from './redact.ts';

type Fields = Readonly<Record<string, unknown>>;

/** The student in an object's key, in `namespace/name`, or in the name of a namespace or a user. */
const OWNER = new RegExp(`^(?:[^/]+/)?(${STUDENT_PREFIX}[^/]+)`);
/** The cluster's own namespace, and its simulated users. */
const CLUSTERS_OWN = /^(?:[^/]+\/)?kube-system\b|^users$/;
/** The owner of a value that no student may see. */
const NOBODY = '';
/** Fields whose own keys are the user's, and that hold nothing private. */
const OPEN_FIELDS = new Set(['labels', 'matchLabels', 'selector', 'nodeSelector', 'managedFields']);
/** Controllers set these, and the stage reads them. */
const SYSTEM_ANNOTATION = /^(?:deployment|pv|volume|batch)\.kubernetes\.io\//;

const redactEach = (fields: Fields, keeps?: RegExp): Fields =>
  Object.fromEntries(
    Object.entries(fields).map(([name, value]) => [
      name,
      typeof value !== 'string' || keeps?.test(name) ? value : REDACTED,
    ]),
  );

/** What classmates get in place of a field of a student's record. A public field is returned as it is. */
function publicValue(name: string, holder: Fields): unknown {
  const value = holder[name];
  switch (name) {
    case 'command':
    case 'args':
      return [REDACTED];
    // An environment variable or an HTTP header, but not a toleration or a metric.
    case 'value':
      return 'name' in holder ? REDACTED : value;
    // A ControllerRevision's data is a pod template.
    case 'data':
    case 'binaryData':
      return 'revision' in holder ? value : redactEach(value as Fields);
    case 'annotations':
      return redactEach(value as Fields, SYSTEM_ANNOTATION);
    // Events and container states quote commands and their output. Conditions don't.
    case 'message':
    case 'Message':
      return 'status' in holder ? value : REDACTED;
    // A followed request's URL or DNS query.
    case 'path':
    case 'host':
      return 'asked' in holder ? REDACTED : value;
    case 'line':
      return 'subjects' in holder ? commandName(String(value)) : value;
    case 'method':
      return 'cause' in holder && typeof value === 'string'
        ? redactSpan(holder as unknown as SpanRecord).method
        : value;
    case 'params':
      if (holder['key'] === 'command') return redactBookmark(holder as unknown as Bookmark).params;
      return QUOTES_INPUT.test(String(holder['method'] ?? holder['key'])) ? redactEach(value as Fields) : value;
    case 'calls':
    case 'lookups':
      return [];
    case 'contents':
    case 'lastLogLine':
    case 'logTail':
    case 'settings':
      return undefined;
    default:
      return value;
  }
}

/** For each run, how many commands at the start of its log have no password of the teacher's, or -1 after the first. */
const checkedCommands = new WeakMap<RunningSession, number>();

/** Whether the teacher has used a password. From then on, their values are as private as a student's. */
function hasTeachersPassword(run: RunningSession): boolean {
  const checked = checkedCommands.get(run) ?? 0;
  if (checked < 0 || checked === run.log.length) return checked < 0;
  // A manifest that is typed spans several commands.
  const recent = run.log.slice(Math.max(0, checked - 10));
  const hasOne = holdsCredential(recent.filter(({ command }) => !userOf(command)?.startsWith(STUDENT_PREFIX)));
  checkedCommands.set(run, hasOne ? -1 : run.log.length);
  return hasOne;
}

/** The student whose record this is. Undefined if it's public, or if its parts have different owners. */
function ownerOf(record: Fields, run: RunningSession): string | undefined {
  const { user, params, subjects, key, about, pod, by, namespace, handle } = record;
  if (handle !== undefined) {
    const volume = run.cluster.objects('persistentvolumes').find(({ spec }) => spec.csi?.volumeHandle === handle);
    return volume?.spec.claimRef ? ownerOf(volume.spec.claimRef as Fields, run) : NOBODY;
  }
  // Nothing says whose terminal sent a packet.
  if (record['kind'] === 'packet' && about === '') return NOBODY;
  if (record['table'] === 'actors') return undefined;
  const [author, subject] = [(params as Fields | undefined)?.['student'], Array.isArray(subjects) && subjects[0]];
  const names = [author, subject, key, about, pod, by, user, namespace].filter((name) => typeof name === 'string');
  const student = names.find((name) => name.includes(STUDENT_PREFIX) && OWNER.test(name));
  if (student !== undefined) return OWNER.exec(student)![1];
  return names.length > 0 && hasTeachersPassword(run) && !names.some((name) => CLUSTERS_OWN.test(name))
    ? NOBODY
    : undefined;
}

/**
 * Takes what only its owner and the teacher may see out of a frame or an answer: ConfigMap data, environment values,
 * commands, logs, files, and the text that quotes them. `own` has those values for each student. `reader` keeps theirs
 * in place. `root` isn't changed.
 */
export function splitStudentValues<Root>(
  root: Root,
  run: RunningSession,
  reader?: string,
): { readonly shared: Root; readonly own: ReadonlyMap<string, readonly OwnValue[]> } {
  const own = new Map<string, OwnValue[]>();
  const path: string[] = [];
  const visit = (node: unknown, outerOwner: string | undefined): unknown => {
    if (typeof node !== 'object' || node === null || ArrayBuffer.isView(node)) return node;
    const holder = node as Fields;
    // A followed request contains the requests that other pods made for it.
    const owner = ('by' in holder ? ownerOf(holder, run) : undefined) ?? outerOwner ?? ownerOf(holder, run);
    const isVisible = owner === undefined || owner === reader;
    let copy: Record<string, unknown> | undefined;
    for (const name in holder) {
      const value = holder[name];
      if (value === undefined || value === null || OPEN_FIELDS.has(name)) continue;
      if (isVisible && (typeof value !== 'object' || name === 'object')) continue;
      path.push(name);
      let shown = isVisible ? value : publicValue(name, holder);
      if (shown === value) shown = visit(value, owner);
      else own.getOrInsert(owner!, []).push([[...path], value]);
      path.pop();
      if (shown !== value)
        (copy ??= Object.assign(Array.isArray(node) ? [] : {}, holder) as Record<string, unknown>)[name] = shown;
    }
    return copy ?? node;
  };
  return { shared: visit(root, undefined) as Root, own };
}

/** Answers a student's question without their classmates' values, and without anyone's Secrets. */
export function answerForStudent(run: RunningSession, question: Question, student: string): Answer {
  const visible = <Value>(value: Value): Value => splitStudentValues(value, run, student).shared;
  if (question.about === 'notes' && (ownerOf({ key: question.object }, run) ?? student) !== student)
    return { about: 'notes', notes: [] };
  if (question.about === 'trace' && !hasSecrets(run))
    return { about: 'trace', json: JSON.stringify(traceBetween(run.cluster, question.fromUs, question.toUs, visible)) };
  // An answer's `about` isn't an object's key.
  const { about, ...content } = (hasSecrets(run) ? redactedAnswer : answerQuestion)(run, question);
  return { about, ...visible(content) } as Answer;
}
