import type { MarkRecord, MessageRecord, OutputRecord } from '../../../../protocol/index.ts';
import { SECOND_US } from '../../../../protocol/time.ts';
import { compileGoRegExp, type SafeRegExp } from '../../../../simulation/apimachinery/regexp/safe-regexp.ts';
import type { MessagePattern, Query } from '../schema.ts';
import { durationUs } from '../values.ts';
import { keyMatches, matchesName } from './objects.ts';
import type { Context, Reading } from './view.ts';

// Queries about what has happened, as opposed to the cluster's current state.

/** A request times out after 10 s, so a Service with traffic reports at least this often. */
const MAX_TALLY_GAP_US = 12 * SECOND_US;

const compiled = new Map<string, SafeRegExp | string>();

/** A regular expression in Go's syntax, in which `^` and `$` match at each line, or why it is invalid. */
export function regExpOf(source: string): SafeRegExp | string {
  if (!compiled.has(source)) compiled.set(source, compileGoRegExp(`(?m)${source}`));
  return compiled.get(source)!;
}

export function matchesText(source: string, text: string): boolean {
  const expression = regExpOf(source);
  return typeof expression !== 'string' && expression.test(text);
}

/** The start of the history that a query looks at. What happened at that exact time counts. */
const sinceUs = ({ since }: Query, { fromUs, reachedUs }: Context): number =>
  (since === undefined ? fromUs : reachedUs(since)) - 1;

const picked = <T>(found: readonly T[], { pick }: Query): T | undefined => (pick === 'last' ? found.at(-1) : found[0]);

const secondsAt = (atUs: number, { startUs }: Context): number => Math.round((atUs - startUs) / SECOND_US);

/** `decision` and `fault`. The value is the name of the subject, or a parameter, or the time. */
export function readMarks(query: Query, context: Context): Reading {
  const { decision, fault, about, param, time } = query;
  const matches = ({ kind, method, about: subject }: MarkRecord): boolean =>
    fault === undefined
      ? kind === 'why' && matchesName(decision!, method) && (about === undefined || keyMatches(about, subject))
      : kind === 'fault' && method === fault && (about === undefined || matchesName(about, subject));
  const found = context.view.marks(sinceUs(query, context)).filter(matches);
  const mark = picked(found, query);
  if (!mark) return { count: 0 };
  if (time) return { count: found.length, value: secondsAt(mark.atUs, context) };
  const name = fault === undefined ? mark.about.slice(mark.about.lastIndexOf('/') + 1) : mark.about;
  return { count: found.length, value: param === undefined ? name : mark.params[param] };
}

/** `kubelet` matches that component on any node, and `node-1/kubelet` on one. */
export const isActor = (wanted: string | undefined, actor: string): boolean =>
  wanted === undefined || matchesName(wanted, actor) || matchesName(wanted, actor.slice(actor.indexOf('/') + 1));

/** The stage doesn't draw the control plane node's own daemons. */
const isOnStage = (actor: string): boolean => !/^control-plane\/(kubelet|kube-proxy|containerd|linux|cni)$/.test(actor);

export const messageMatches = (message: MessageRecord, { method, from, to, about }: MessagePattern): boolean =>
  message.fate === 'delivered' &&
  (method === undefined || matchesName(method, message.method)) &&
  isActor(from, message.from) &&
  isActor(to, message.to) &&
  (about === undefined || keyMatches(about, message.about)) &&
  isOnStage(message.from) &&
  isOnStage(message.to);

/** The value is the number of messages. */
export function readMessages(query: Query, context: Context): Reading {
  const { view } = context;
  const { length } = view
    .messages(sinceUs(query, context))
    .filter((message) => message.receivedUs <= view.nowUs && messageMatches(message, query.message!));
  return { count: length, value: length };
}

/** A program in a container's terminal, as with `kubectl exec -it`, ends its lines with CR LF. */
export const plainOutput = (text: string): string => text.replaceAll('\r', '');

interface TerminalEntry {
  readonly command: string;
  output: string;
}

function entriesOf(records: readonly OutputRecord[]): TerminalEntry[] {
  const entries: TerminalEntry[] = [];
  const latest = new Map<string, TerminalEntry>();
  for (const { terminal, kind, text } of records) {
    const entry = kind === 'typed' ? { command: text, output: '' } : latest.get(terminal);
    if (!entry) continue;
    if (kind === 'typed') entries.push(entry);
    else if (kind === 'stdout' || kind === 'stderr') entry.output += plainOutput(text);
    latest.set(terminal, entry);
  }
  return entries;
}

/** `command` and `output`. The value is the first group of `output`, or else all that it matched. */
export function readTerminal(query: Query, context: Context): Reading {
  const { command, output, inCommand, latest } = query;
  const fromUs = sinceUs(query, context);
  const entries = entriesOf(context.view.output(fromUs));
  // Buttons and scripts run kubectl without the terminal, so their output isn't known.
  if (output === undefined)
    for (const { kind, method } of context.view.marks(fromUs))
      if (kind === 'command' && !entries.some((entry) => entry.command.includes(method)))
        entries.push({ command: method, output: '' });
  const expression = regExpOf(output ?? '.*');
  const matchIn = (entry: TerminalEntry | undefined) =>
    entry && typeof expression !== 'string' ? expression.exec(entry.output) : undefined;
  const isInCommand = (entry: TerminalEntry): boolean =>
    entry.command.includes(matchIn(entry)?.groups[0]?.trim() ?? '');
  const printed = entries.filter((entry) => output === undefined || matchesText(output, entry.output));
  const found = printed
    .slice(latest ? -1 : 0)
    .filter(
      (entry) =>
        (command === undefined || matchesText(command, entry.command.replace(/^(\s*)k /gm, '$1kubectl '))) &&
        (inCommand === undefined || inCommand === isInCommand(entry)),
    );
  const match = matchIn(picked(found, query));
  return { count: found.length, value: match && (match.groups[1] ?? match.groups[0]) };
}

/** With `answered` or `failed`, whether that share is reached. Otherwise the value is the number of failed requests. */
export function readUsers(query: Query, context: Context): Reading {
  const { users = '', answered, failed } = query;
  const { view } = context;
  const service = users.includes('/') ? users : `default/${users}`;
  const isShare = answered !== undefined || failed !== undefined;
  const fromUs =
    isShare && query.since === undefined ? view.nowUs - durationUs(query.for ?? '2s') : sinceUs(query, context);
  const all = view.tallies(fromUs - MAX_TALLY_GAP_US).filter((tally) => tally.service === service);
  const recent = all.filter(({ atUs }) => atUs > fromUs);
  const [good, bad] = (['answered', 'failed'] as const).map((outcome) =>
    recent.reduce((sum, tally) => sum + tally[outcome], 0),
  ) as [number, number];
  if (!isShare) return { count: bad, value: bad };
  const reaches = (count: number, share = '0%'): boolean => count * 100 >= parseInt(share) * (good + bad);
  const isCovered = good + bad > 0 && all[0]!.atUs <= fromUs + SECOND_US;
  const holds = isCovered && reaches(good, answered) && reaches(bad, failed);
  return {
    count: Number(holds),
    requests: { answered: good, failed: bad },
    error: `${good} answered and ${bad} failed`,
  };
}
