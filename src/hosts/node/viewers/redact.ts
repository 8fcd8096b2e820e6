import type {
  ActionRecord,
  ActorRecord,
  Answer,
  Bookmark,
  ObjectRecord,
  OutputRecord,
  Question,
  Reading,
  SpanRecord,
  WireChange,
} from '../../../protocol/index.ts';
import { projectable } from '../../../protocol/commands/projectable.ts';
import { inspectionOf } from '../../../protocol/records/records.ts';
import { answerQuestion } from '../../../simulation/cluster/answers.ts';
import type { Observation } from '../../../simulation/cluster/observe/observer.ts';
import type { RunningSession } from '../../../simulation/cluster/running-session.ts';
import { traceBetween } from '../../../simulation/cluster/trace/spans.ts';
import { withoutTerminationMessages } from '../auth/secret-access.ts';

/** The placeholder that `kubectl config view` uses. It is valid base64, so the object stays a valid Secret. */
export const REDACTED = 'REDACTED';
const HIDDEN_COMMAND = "Hidden: this session contains Secrets, and you don't have the server's token.\n";
/** The program and its verb, such as `kubectl create`. */
const COMMAND_NAME = /^[a-z-]+(?: [a-z][a-z/-]*(?= |$))?/;
const DNS_QUERY = /^(\w+ :53) .*/s;
/** Reasons whose parameters quote a program's arguments or a rejected value. */
export const QUOTES_INPUT = /^(?:dns|internet|program|container)\.|^kube-apiserver\.rejected$/;

/** Removes Secret values, and the free text that could hold them, from a frame's contents. */
export function redactObservation(observation: Observation): Observation {
  return {
    ...observation,
    changes: observation.changes.map(redactChange),
    messages: observation.messages.map(redactSpan),
    marks: observation.marks.map(redactSpan),
    bookmarks: observation.bookmarks.map(redactBookmark),
    output: observation.output.flatMap(redactOutput),
  };
}

/** A class's stage and timeline show everyone's commands, and may be on a projector. */
export const withProjectableCommands = (observation: Observation): Observation => ({
  ...observation,
  changes: observation.changes.map((change) => withLine(change, projectable)),
  marks: observation.marks.map((mark) =>
    mark.kind === 'command' ? { ...mark, method: projectable(mark.method) } : mark,
  ),
  bookmarks: observation.bookmarks.map((bookmark) =>
    bookmark.key === 'command'
      ? { ...bookmark, params: { ...bookmark.params, what: projectable(String(bookmark.params['what'])) } }
      : bookmark,
  ),
});

/** Rewrites the command in an action's record. Other changes are returned as they are. */
function withLine(change: WireChange, rewrite: (line: string) => string): WireChange {
  const action = change.table === 'actions' ? (change.after as ActionRecord | null) : null;
  return action?.line === undefined ? change : { ...change, after: { ...action, line: rewrite(action.line) } };
}

/** Answers a question from a viewer who may not read Secrets, in a run that has some. */
export function redactedAnswer(run: RunningSession, question: Question): Answer {
  if (question.about === 'trace') {
    const trace = traceBetween(run.cluster, question.fromUs, question.toUs, redactSpan);
    return { about: 'trace', json: JSON.stringify(trace) };
  }
  const answer = answerQuestion(run, question);
  // No default case: a new kind of answer doesn't compile until it is listed here.
  switch (answer.about) {
    case 'chain':
    case 'said':
    case 'done':
      return { ...answer, spans: answer.spans.map(redactSpan) };
    case 'story':
      return { ...answer, chain: answer.chain.map(redactSpan), spans: answer.spans.map(redactSpan) };
    case 'session':
      return { ...answer, session: { ...answer.session, commands: [] } };
    case 'secrets':
      return { ...answer, withheld: true };
    case 'files':
      return { ...answer, files: [] };
    case 'completions':
      return { ...answer, completions: [] };
    case 'live':
      return { ...answer, live: '', found: 0 };
    case 'details':
      // Followed requests include their URLs.
      return question.about === 'details' &&
        /^(packet|pods|recent)\//.test(question.topic) &&
        /traffic$/.test(question.actor)
        ? { ...answer, details: [] }
        : answer;
    case 'trace':
    case 'arrival':
    case 'hash':
    case 'kinds':
    case 'notes':
    case 'problems':
    case 'schema':
      return answer;
  }
}

/** Drops what a span quotes from commands and programs, such as arguments and host names. */
export function redactSpan<Span extends SpanRecord>(span: Span): Span {
  if (span.kind === 'why' && QUOTES_INPUT.test(span.method)) {
    const params = Object.entries(span.params).map(
      ([name, value]) => [name, typeof value === 'string' ? '…' : value] as const,
    );
    return { ...span, params: Object.fromEntries(params) };
  }
  const method = span.kind === 'command' ? commandName(span.method) : span.method.replace(DNS_QUERY, '$1');
  return method === span.method ? span : { ...span, method };
}

export function commandName(line: string): string {
  const name = COMMAND_NAME.exec(line)?.[0] ?? '';
  return name === line ? line : `${name} …`;
}

export const redactBookmark = (bookmark: Bookmark): Bookmark =>
  bookmark.key === 'command'
    ? { ...bookmark, params: { what: commandName(String(bookmark.params['what'])) } }
    : bookmark;

/** Each command becomes one line that says why it is hidden. */
const redactOutput = ({ terminal, atUs, kind }: OutputRecord): OutputRecord[] =>
  kind === 'typed' ? [{ terminal, atUs, kind: 'stderr', text: HIDDEN_COMMAND }] : [];

/** A kubelet's errors quote the files that it couldn't read. */
function redactKubelet(
  record: ActorRecord,
  { exitMessage: _, brokenSetting: _setting, ...host }: NonNullable<ActorRecord['host']>,
): ActorRecord {
  const kubelet = inspectionOf(record, 'kubelet');
  if (!kubelet) return { ...record, host };
  const manifests = kubelet.manifests.map((file) => (file.error === undefined ? file : { ...file, error: REDACTED }));
  return { ...record, host, inspection: { ...kubelet, manifests } };
}

/** Drops the variables and files of containers and disks, and the API server's messages, which quote rejected values. */
function redactActor(record: ActorRecord): ActorRecord {
  if (record.host) return redactKubelet(record, record.host);
  const without = <Holder extends { readonly contents?: object }>({ contents: _, ...rest }: Holder) => rest;
  const runtime = inspectionOf(record, 'containerd', 'crio', 'dockerd');
  if (runtime) return { ...record, inspection: { ...runtime, containers: runtime.containers.map(without) } };
  const server = inspectionOf(record, 'kube-apiserver');
  if (server) {
    const recentRequests = server.recentRequests.map(({ message: _, ...report }) => report);
    return { ...record, inspection: { ...server, recentRequests } };
  }
  const storage = inspectionOf(record, 'storage');
  return storage ? { ...record, inspection: { ...storage, list: storage.list.map(without) } } : record;
}

/** Drops a container's last log lines, and the names that a pod has looked up. */
function redactReading(reading: Reading): Reading {
  if (reading.type === 'lookups') return { ...reading, lookups: [] };
  if (reading.type !== 'container') return reading;
  const { lastLogLine: _line, logTail: _tail, ...rest } = reading;
  return rest;
}

function redactChange(change: WireChange): WireChange {
  if (change.table === 'actors' && change.after) return { ...change, after: redactActor(change.after as ActorRecord) };
  if (change.table === 'actions' && change.after) {
    const action = change.after as ActionRecord;
    const steps = action.steps.map((step) => ({ ...step, messages: step.messages.map(redactSpan) }));
    return withLine({ ...change, after: { ...action, steps } }, commandName);
  }
  if (change.table === 'readings' && change.after) return { ...change, after: redactReading(change.after as Reading) };
  if (change.table !== 'objects' || change.after === null) return change;
  if (change.key.startsWith('pods/')) return withoutTerminationMessages(change);
  if (!change.key.startsWith('secrets/')) return change;
  const record = change.after as ObjectRecord;
  // Annotations go too: last-applied-configuration repeats the values.
  const { annotations: _, ...metadata } = record.object.metadata;
  const keys = Object.keys((record.object as { readonly data?: object }).data ?? {});
  const object = { ...record.object, metadata, data: Object.fromEntries(keys.map((key) => [key, REDACTED])) };
  return { ...change, after: { ...record, object } };
}
