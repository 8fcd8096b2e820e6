// The findings and notes that `kubeglass check` prints. docs/CHECK-REFERENCE.md describes their JSON.
import { english } from '../../../diagnosis/english/index.ts';
import type { CauseId, Fix, Mistake, Side } from '../../../diagnosis/model.ts';
import { present } from '../../../diagnosis/sides.ts';
import { labelOf, LINE_MARKER, noteText, wordsOf } from '../../../diagnosis/words.ts';
import { sayerOf } from '../../../protocol/text/say.ts';
import { locationOf } from '../logic/check/places.ts';
import { type FixResult, resultText } from '../logic/check/test-fix.ts';
import type { ObjectName } from '../logic/types.ts';
import type { OutlineEntry } from '../logic/user-files/outline.ts';
import { plain } from './text.ts';

const say = sayerOf(english);

/** Both are null for an object that isn't in the files. */
interface Place {
  readonly file: string | null;
  readonly line: number | null;
}

export interface Finding extends Place {
  readonly severity: 'failure' | 'suspected';
  readonly rule: Mistake['rule'];
  readonly cause: CauseId | null;
  readonly message: string;
  readonly symptom: string | null;
  readonly assumption: string | null;
  readonly detail: string | null;
  readonly log: readonly string[];
  readonly sides: readonly (Place & { readonly object: ObjectName | null; readonly field: readonly string[] })[];
  readonly fixes: readonly (Place & {
    readonly description: string;
    /** Further edits that were tested with it. */
    readonly also: readonly (Place & { readonly description: string })[];
    readonly outcome: FixResult['outcome'];
    readonly result: string;
  })[];
}

const placeText = ({ file, line }: Place): string => [file ?? 'cluster', ...(line ? [line] : [])].join(':');

/** A label that names one field leaves out the edits that come along. Any other label describes the whole fix. */
const unnamedParts = ({ label, others = [] }: Fix): readonly Fix[] =>
  label === 'change' || label === 'set' || label === 'namespace' ? others : [];

export function findingOf(
  mistake: Mistake,
  results: ReadonlyMap<Fix, FixResult>,
  outline: readonly OutlineEntry[],
): Finding {
  const placeOf = (side: Side): Place => {
    const { path = side.path ?? null, line = null } = locationOf(outline, side) ?? {};
    return { file: path, line };
  };
  const sides = mistake.sides.map((side) => ({
    ...placeOf(side),
    object: side.object ?? null,
    field: side.field ?? [],
  }));
  const [{ title, text, assumption }, main] = [wordsOf(mistake, say), sides.find(({ file }) => file) ?? sides[0]!];
  const template = locationOf(outline, mistake.sides[0]!)?.template;
  const offered = (mistake.fixes ?? []).filter((fix) => results.has(fix));
  const withPlaces = text.replace(LINE_MARKER, (_, number: string) => {
    const side = sides[Number(number) - 1];
    return side?.file && side !== main ? ` (${placeText(side)})` : '';
  });
  return {
    file: main.file,
    line: main.line,
    severity: assumption ? 'suspected' : 'failure',
    rule: mistake.rule,
    cause: mistake.problem?.cause ?? null,
    message: plain(
      present(title, withPlaces || mistake.detail, assumption, template && `The template is ${template}.`).join(' '),
    ),
    symptom: mistake.symptom ?? null,
    assumption: assumption ? plain(assumption) : null,
    detail: mistake.detail || null,
    log: mistake.problem?.log ?? [],
    sides,
    fixes: offered.map((fix) => ({
      ...placeOf(fix.edits[0]!.side),
      description: labelOf(fix, say),
      also: unnamedParts(fix).map((part) => ({ ...placeOf(part.edits[0]!.side), description: labelOf(part, say) })),
      outcome: results.get(fix)!.outcome,
      result: resultText(results.get(fix)!, mistake, fix, say),
    })),
  };
}

/** Kubernetes' message, unless the finding or the log has it already, and then the log. */
function quotesOf({ message, detail, log }: Finding): string[] {
  const lines = detail && !message.includes(plain(detail)) ? detail.split('\n') : [];
  const own = lines.filter((line) => !log.some((logged) => logged.includes(line.replace(/…$/, ''))));
  return [...own.map((line) => `    | ${line}`), ...log.map((line) => `    log | ${line}`)];
}

/** The first line isn't wrapped, so that editors and CI systems can read it. */
export const findingLines = (finding: Finding): string[] => [
  `${placeText(finding)}: ${finding.message}`,
  ...quotesOf(finding),
  ...finding.fixes.map((fix, index) => {
    const edits = [fix, ...fix.also].map((edit) => `${edit.description} (${placeText(edit)}).`);
    return `    ${index === 0 ? 'Fix' : 'Or'}: ${edits.join(' ')} ${fix.result}`;
  }),
];

/** Something that the run can't vouch for, although nothing suggests that it's wrong. */
export interface Note extends Place {
  readonly rule: Mistake['rule'];
  readonly message: string;
}

export function noteOf(note: Mistake, outline: readonly OutlineEntry[]): Note {
  const { path: file = null, line = null } = locationOf(outline, note.sides[0]!) ?? {};
  const place = file ? ` (${placeText({ file, line })})` : '';
  return { file, line, rule: note.rule, message: plain(noteText(note, say).replace(LINE_MARKER, place)) };
}
