import * as z from 'zod/mini';
import { otherVersion, thisEngine } from '../../../protocol/sessions/engine.ts';
import type { LoggedCommand, SessionFile } from '../../../protocol/index.ts';
import { packText, unpackText } from '../../../protocol/text/packed-text.ts';
import { CURRENT_REVISION, LAST_UNRECORDED_REVISION } from '../../../protocol/sessions/revision.ts';
import { instant, list, meets, take, text, whole, type Taken } from '../../../protocol/validation/schema.ts';
import { commandLog, revision as simulationRevision } from '../../../protocol/teaching/slide-file.ts';
import { cleanName, type Lesson, lessonFor, MAX_NAME_LENGTH, type Visit } from '../../lesson/logic/index.ts';
import { MAX_LESSONS, MAX_TITLE_LENGTH } from './homework-file.ts';
import type { HandInProblem, Note, Row } from './result.ts';
import { studentIdProblem } from './student-id.ts';

// docs/FORMATS.md describes each field.

export const HAND_IN_PREFIX = '#handin=';
/** The limit on a file, and on the decompressed content of a link. */
export const MAX_HAND_IN_BYTES = 8_000_000;
/** The limits for all the links in one text. */
const MAX_LINKS = 1_000;
const MAX_LINKED_BYTES = 200_000_000;
const VERSION = 1;
/** Mail wraps a link, and quotes its lines with `>`. A word that is taken for its last line is ignored when unpacking. */
const LINK = /(?:#|%23)handin(?:=|%3D)([\w-]*(?: *\r?\n[> ]*[\w-]+(?![\w:-])){0,5000})/gi;
const ENCODED_MAIL = /^Content-Transfer-Encoding: *(quoted-printable|base64)/im;

const stepRecord = z.object({
  reachedUs: instant,
  passedUs: z.optional(instant),
  leftUs: z.optional(instant),
  timersUs: z.optional(list(instant, 100_000)),
});
/** The virtual times of a step that was reached. See `Visit`. */
export type StepRecord = Taken<typeof stepRecord>;

const countByStep = z.record(text(), whole(0, 1_000));
const reportedDate = z.optional(z.iso.datetime());
const browserId = z.optional(text(40));

const handIn = z.object({
  kubeglass: z.literal('hand-in'),
  version: z.literal(VERSION),
  name: z.pipe(text(MAX_NAME_LENGTH), z.transform(cleanName)).check(meets((name) => name !== '', 'text')),
  lesson: text(),
  revision: text(),
  seed: text(),
  fingerprint: text(),
  engine: text(40),
  build: z.optional(text(40)),
  simulationRevision: z._default(simulationRevision, LAST_UNRECORDED_REVISION),
  date: reportedDate,
  browserId,
  seconds: whole(0, 1_000_000_000),
  answers: countByStep,
  hints: countByStep,
  steps: list(stepRecord, 1_000),
  endUs: instant,
  commands: commandLog,
  studentId: z.optional(text(MAX_NAME_LENGTH).check(meets((id) => !studentIdProblem(id), 'text'))),
  tasks: z.optional(z.record(text(), z.object({ startUs: instant, endUs: instant, commands: commandLog }))),
});
/** What a student hands in. None of it is trusted: only a replay from the original lesson decides what passes. */
export type HandIn = Taken<typeof handIn>;

const handInSet = z.object({
  kubeglass: z.literal('hand-in-set'),
  version: z.literal(VERSION),
  title: text(MAX_TITLE_LENGTH),
  lessons: list(text(), MAX_LESSONS),
  date: reportedDate,
  browserId,
  // Each is read by itself, so that a damaged one fails alone.
  handIns: list(z.unknown(), MAX_LESSONS).check(z.minLength(1)),
});
/** The hand-ins for a set of lessons. `lessons` has the reference of every lesson in the set, also of unstarted ones. */
export type HandInSet = Taken<typeof handInSet>;

/** What the page knows about a student's work. */
export interface Work {
  readonly name: string;
  /** The whole log of the current branch, including the scenario's commands and the steps' setup. */
  readonly commands: readonly LoggedCommand[];
  /** The present, in virtual µs. */
  readonly nowUs: number;
  /** The revision of the rules that the commands ran under. Releases before revision 4 didn't save it. */
  readonly simulationRevision?: number | undefined;
  readonly visits: readonly Visit[];
  /** The index of the submitted choice, by step ID. */
  readonly answers: Readonly<Record<string, number>>;
  /** How many hints were ever opened, by step ID. One more than the step has means that its solution was opened. */
  readonly hints: Readonly<Record<string, number>>;
  /** The real time spent. */
  readonly seconds: number;
}

/**
 * The rules that work replays under: those it was done with. A student can't get rules from before homework existed,
 * or later ones than the lesson has.
 */
export const revisionFor = (
  { revision }: SessionFile,
  { simulationRevision = 0 }: Pick<Work, 'simulationRevision'>,
): number => Math.min(revision, Math.max(simulationRevision, LAST_UNRECORDED_REVISION));

/** The note for a hand-in from another version or build of Kubeglass. */
export function versionNote({ engine, build }: HandIn): Note | false {
  const detail = otherVersion({ version: engine, build });
  return detail !== undefined && { reason: 'otherVersion', detail };
}

/** Whether the work was done in another simulation than this one, so that honest work may replay differently. */
export const isFromOtherVersion = (value: HandIn): boolean =>
  value.simulationRevision !== CURRENT_REVISION || versionNote(value) !== false;

/** The original lesson with the cluster that a hand-in was made in. */
export function lessonOf(original: Lesson, value: HandIn): Lesson {
  const lesson = lessonFor(original, value.name);
  return { ...lesson, session: { ...lesson.session, revision: revisionFor(lesson.session, value) } };
}

/** The hand-in for work on a lesson that `lessonFor` returned. */
export function handInOf({ id, revision, session }: Lesson, work: Work): HandIn {
  const { name, commands, nowUs, visits, answers, hints, seconds } = work;
  return {
    kubeglass: 'hand-in',
    version: VERSION,
    name: cleanName(name),
    lesson: id,
    revision,
    seed: session.seed,
    fingerprint: visits[0]?.fingerprint ?? '',
    engine: thisEngine.version,
    build: thisEngine.build,
    simulationRevision: revisionFor(session, work),
    seconds: Math.round(seconds),
    answers,
    hints,
    steps: visits.map(({ us, passedUs, leftUs, timersUs }) => ({ reachedUs: us, passedUs, leftUs, timersUs })),
    endUs: nowUs,
    commands: commands.slice(session.commands.length),
  };
}

/** The session that replays a hand-in in the original lesson's cluster. */
export function replayOf(original: Lesson, value: HandIn): SessionFile {
  const { commands, endUs } = value;
  const { session } = lessonOf(original, value);
  return { ...session, commands: [...session.commands, ...commands], playheadUs: Math.max(endUs, session.playheadUs) };
}

/** The content of a hand-in's file. */
export const handInText = (value: HandIn | HandInSet): string => `${JSON.stringify(value)}\n`;

/** The URL fragment of a hand-in's link. */
export const handInLink = (value: HandIn | HandInSet): string => HAND_IN_PREFIX + packText(JSON.stringify(value));

/**
 * A hand-in, or why there is none. `name` is the student's, if that much could be read. `link` counts from 1 in a text
 * with several links, and `set` is the set that it came in.
 */
export type ReadHandIn = { readonly link?: number } & (
  | { readonly ok: true; readonly value: HandIn; readonly set?: Row['set'] }
  | { readonly ok: false; readonly problem: HandInProblem; readonly name?: string | undefined }
);

const failure = (reason: HandInProblem['reason']): ReadHandIn[] => [{ ok: false, problem: { reason } }];

/**
 * Reads the hand-ins in a text: the file of a hand-in or a set, or any text that contains links. Returns at least one
 * result, and never throws.
 */
export function readHandIns(source: string): ReadHandIn[] {
  if (source.length > MAX_HAND_IN_BYTES) return failure('tooLarge');
  const reads = readText(source.trim());
  return reads.some(({ ok }) => ok) || !ENCODED_MAIL.test(source) ? reads : failure('encodedMail');
}

function readText(content: string): ReadHandIn[] {
  const codes = [...content.matchAll(LINK)].map(([, lines]) => lines!.replace(/[\s>]/g, ''));
  // A file that was pasted into a message has text around it, such as a Markdown fence.
  const start = content.search(/^\{|\{\s*"kubeglass"/);
  const file = start < 0 ? failure('notHandIn') : readJson(content.slice(start, content.lastIndexOf('}') + 1));
  if (file.some(({ ok }) => ok) || codes.length === 0) return file;
  // Each link gets an equal share of the limit, so that many small decompression bombs can't exhaust the memory.
  const distinct = [...new Set(codes)];
  if (distinct.length > MAX_LINKS) return failure('tooLarge');
  return distinct.flatMap((code, index) => {
    // With an extra word, the last group of four digits may be one that base64 doesn't allow.
    const padded = code.padEnd(Math.ceil(code.length / 4) * 4, 'A');
    const json = unpackText(padded, Math.min(MAX_HAND_IN_BYTES, MAX_LINKED_BYTES / distinct.length));
    const reads = json === undefined ? failure('damaged') : readJson(json);
    return distinct.length > 1 ? reads.map((read) => ({ ...read, link: index + 1 })) : reads;
  });
}

function readJson(json: string): ReadHandIn[] {
  let data: unknown;
  try {
    data = JSON.parse(json);
  } catch {
    return failure('damaged');
  }
  const set = readAs(handInSet, 'hand-in-set', data);
  if (!set.ok) return [set.problem.reason === 'notHandIn' ? readAs(handIn, 'hand-in', data) : set];
  const { title, lessons, date, browserId, handIns } = set.value;
  const named = { title, lessons };
  return handIns.map((one) => {
    const read = readAs(handIn, 'hand-in', one);
    return read.ok ? { ok: true, value: { date, browserId, ...read.value }, set: named } : read;
  });
}

function readAs<Schema extends z.ZodMiniType>(
  schema: Schema,
  kind: string,
  data: unknown,
): { readonly ok: true; readonly value: Taken<Schema> } | Extract<ReadHandIn, { ok: false }> {
  const { kubeglass, version, name: written } = (data ?? {}) as Readonly<Record<string, unknown>>;
  if (kubeglass !== kind) return { ok: false, problem: { reason: 'notHandIn' } };
  const name = typeof written === 'string' ? cleanName(written.slice(0, MAX_NAME_LENGTH)) : undefined;
  if (typeof version === 'number' && version > VERSION) return { ok: false, problem: { reason: 'newer' }, name };
  const checked = take(schema, data, '');
  if (checked.ok) return { ok: true, value: checked.value };
  return { ok: false, problem: { reason: 'invalid', detail: cleanName(checked.refusal.field.slice(0, 100)) }, name };
}

/** The row of a hand-in before it's graded. */
export function rowOf(read: ReadHandIn, source: string): Row {
  if (!read.ok) return { name: read.name ?? '', source, key: `${read.name} ${source}`, problem: read.problem };
  const { name, studentId, browserId, lesson, date, seconds } = read.value;
  const key = `${name} ${source} ${date ?? seconds}`;
  return { name, studentId, browserId, key, source, lesson, date, set: read.set };
}
