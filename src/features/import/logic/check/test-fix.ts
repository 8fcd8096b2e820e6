// Judges a fix by running the changed files. The page runs this too.
import {
  type Fix,
  idOf,
  isImmutable,
  keyOfName,
  type Mistake,
  placeOf,
  type Symptom,
  type Values,
} from '../../../../diagnosis/model.ts';
import { present } from '../../../../diagnosis/sides.ts';
import { isRejection, type Say, wordsOf } from '../../../../diagnosis/words.ts';
import { isOneOf } from '../../../../protocol/collections.ts';
import type { ImportResult } from '../types.ts';

/** What a run of the files showed. */
export type Checked = Pick<ImportResult, 'mistakes' | 'notes' | 'requests' | 'readyPods' | 'finishedPods' | 'summary'>;

export interface FixResult {
  /** `partly`: its mistake is gone, and something still fails. `untested`: the run shows no difference. */
  readonly outcome: 'works' | 'partly' | 'untested';
  /** The key of its text under `tested`. */
  readonly key: string;
  readonly values?: Values;
  readonly remaining?: Mistake;
}

/** A fix may take a run of its own, so only the first mistakes get theirs tested. */
export const MAX_FIXED_MISTAKES = 8;

const PROOFS: Partial<Record<Symptom, string>> = {
  call: 'call',
  noEndpoints: 'endpoints',
  unbound: 'bound',
  unusedVolume: 'bound',
  noScaling: 'scaling',
  forbidden: 'allowed',
};

function proofOf(
  symptom: Symptom,
  { requests, readyPods, finishedPods }: Checked,
): Omit<FixResult, 'outcome'> | undefined {
  const key =
    PROOFS[symptom] ??
    (finishedPods && (readyPods === 0 || /Failed$|neverEnds/.test(symptom)) ? 'finished' : undefined);
  if (key) return { key };
  if (isOneOf(symptom, 'requests', 'someRequests'))
    return requests?.succeeded
      ? { key: 'requests', values: { answered: requests.succeeded, total: requests.succeeded + requests.failed } }
      : undefined;
  if (readyPods > 0) return { key: 'pods', values: { count: readyPods } };
  return symptom === 'rejected' ? { key: 'accepted' } : undefined;
}

/** A second mistake in the same value, such as a port that can be compared only once the host is right. */
const isNextAt = (fixed: Mistake, next: Mistake): boolean =>
  next.rule !== fixed.rule && !isRejection(next) && placeOf(next.sides[0]) === placeOf(fixed.sides[0]);

/** Whether something relied on what the fix changed. Whatever an accepted object then reveals isn't the fix's fault. */
function breaksSomething(mistake: Mistake, { edits, isUntestable }: Fix, before: Checked, after: Checked): boolean {
  const known = new Set(before.mistakes!.map(idOf));
  const fresh = after.mistakes!.filter((one) => !known.has(idOf(one)) && !isNextAt(mistake, one));
  const isAtEdit = ({ sides }: Mistake): boolean =>
    sides.some((one) => edits.some(({ side }) => placeOf(side) === placeOf(one)));
  if (isRejection(mistake)) return fresh.some((one) => isRejection(one) && isAtEdit(one));
  if (isUntestable) return fresh.some(isRejection);
  const added = new Set(before.summary.added.map(keyOfName));
  const renamed = edits.filter((edit) => 'rename' in edit || /^metadata,name/.test(String(edit.side.field)));
  const missesOldName = ({ rule, sides }: Mistake): boolean =>
    isOneOf(rule, 'missingObject', 'missingKey', 'missingContainer', 'selector', 'host', 'serviceName') &&
    renamed.some(
      ({ side: { object } }) =>
        sides[1]?.object?.kind === object!.kind ||
        (sides.length === 1 && sides[0].value === object!.name) ||
        (rule === 'selector' && sides[0].object?.name === object!.name),
    );
  // A new note is a port or an address that led somewhere before the fix.
  const isNoted = (after.notes?.length ?? 0) > (before.notes?.length ?? 0) && after.readyPods <= before.readyPods;
  return (
    isNoted ||
    after.summary.added.some((one) => !added.has(keyOfName(one))) ||
    fresh.some((one) => isRejection(one) || isAtEdit(one) || (!mistake.symptom && one.symptom) || missesOldName(one)) ||
    (fresh.length > 0 && after.readyPods < before.readyPods)
  );
}

/** Undefined if the fix must not be offered, because its mistake stays or it breaks something else. */
export function judgeFix(mistake: Mistake, fix: Fix, before: Checked, after: Checked): FixResult | undefined {
  const stays = after.mistakes?.some(
    (one) =>
      idOf(one) === idOf(mistake) &&
      one.variant === mistake.variant &&
      String(one.sides[1]?.object?.name) === String(mistake.sides[1]?.object?.name),
  );
  if (stays !== false || breaksSomething(mistake, fix, before, after)) return undefined;
  if (fix.isUntestable) return { outcome: 'untested', key: 'untestable' };
  const remaining = after.mistakes!.find((one) => one.symptom && (mistake.symptom ?? isNextAt(mistake, one)));
  if (remaining) return { outcome: 'partly', key: 'partly', remaining };
  const isPodless = isRejection(mistake) && mistake.sides[0].object?.kind === 'CronJob';
  const proof = isPodless ? { key: 'accepted' } : mistake.symptom && proofOf(mistake.symptom, after);
  return proof ? { outcome: 'works', ...proof } : { outcome: 'untested', key: 'untested' };
}

/** What the test showed. The copy was a new cluster, so it also says if an existing one would refuse the edit. */
export function resultText({ key, values, remaining }: FixResult, mistake: Mistake, { edits }: Fix, say: Say): string {
  const next =
    remaining &&
    present(wordsOf(remaining, say).title, isRejection(remaining) && remaining.detail && `(${remaining.detail})`).join(
      ' ',
    );
  const object =
    !isRejection(mistake) && edits.find(({ side }) => isImmutable(side) && side.field!.at(-1) !== 'image')?.side.object;
  const recreate = object && say('tested.recreate', { kind: object.kind, name: object.name });
  return present(say(`tested.${key}`, { ...values, remaining: next }), recreate).join(' ');
}
