// Tests the fixes of unrelated mistakes in one run, because a run takes longer the more workloads the files have.
import { type Fix, idOf, keyOfName, type Mistake, objectsIn } from '../../../../diagnosis/model.ts';
import { isRejection } from '../../../../diagnosis/words.ts';
import { isOneOf } from '../../../../protocol/collections.ts';
import type { ImportFile, ImportRefusal, ObjectName } from '../types.ts';
import { isSameObject } from '../user-files/outline.ts';
import { withFix } from './places.ts';
import { type Checked, type FixResult, judgeFix, MAX_FIXED_MISTAKES } from './test-fix.ts';

interface Candidate {
  readonly mistake: Mistake;
  readonly fix: Fix;
}

const objectsOf = ({ mistake, fix }: Candidate): ObjectName[] => [
  ...objectsIn(mistake),
  ...fix.edits.flatMap(({ side }) => side.object ?? []),
];

const touches = (candidate: Candidate, objects: readonly ObjectName[]): boolean =>
  objectsOf(candidate).some((one) => objects.some((other) => isSameObject(one, other)));

const firstFailureIn = ({ mistakes = [] }: Checked): Mistake | undefined => mistakes.find(({ symptom }) => symptom);

const needsOwnRun = ({ mistake, fix }: Candidate, before: Checked): boolean =>
  // The results of the other fixes name it as what remains, so their run must still show it.
  mistake === firstFailureIn(before) ||
  // Capacity, quotas and permissions are shared, so a fix of another object could hide that this one doesn't help.
  isOneOf(mistake.rule, 'requests', 'placement', 'admission', 'policy', 'forbidden') ||
  // Such an edit names a line, which other edits would move.
  fix.edits.some((edit) => 'lineAbove' in edit);

/** Groups in which no two fixes have an object in common. */
function groupsOf(candidates: readonly Candidate[], before: Checked): Candidate[][] {
  const groups: Candidate[][] = [];
  for (const one of candidates) {
    const isUnrelated = (other: Candidate): boolean =>
      !needsOwnRun(one, before) && !needsOwnRun(other, before) && !touches(other, objectsOf(one));
    const group = groups.find((others) => others.every(isUnrelated));
    if (group) group.push(one);
    else groups.push([one]);
  }
  return groups;
}

const stateOf = (mistake: Mistake): string => [idOf(mistake), mistake.variant, mistake.symptom, mistake.assumes].join();

/** What a run found and what it assumed, each with the objects that it's about. */
const factsOf = ({ mistakes = [], notes = [], summary: { added, app } }: Checked): Map<string, readonly ObjectName[]> =>
  new Map<string, readonly ObjectName[]>([
    ...[...mistakes, ...notes].map((one) => [stateOf(one), objectsIn(one)] as const),
    ...added.map((one) => [keyOfName(one), [one]] as const),
    ...(app?.entrances ?? []).map((one) => [JSON.stringify(one), [one.object]] as const),
    ...(app?.standIns ?? []).flatMap(({ image, reason }) => (reason === 'unsupported' ? [[image, []] as const] : [])),
  ]);

/** The fixes that may be behind whatever is new in a joint run. Empty if nothing is. */
function suspectsIn(group: readonly Candidate[], before: Checked, after?: Checked): readonly Candidate[] {
  if (!after) return group;
  const known = factsOf(before);
  const fresh = [...factsOf(after)].filter(([key]) => !known.has(key));
  if (fresh.length === 0) return [];
  const objects = fresh.flatMap(([, about]) => about);
  // An object that is now accepted can reveal mistakes anywhere.
  const likeliest = [group.filter((one) => touches(one, objects)), group.filter(({ mistake }) => isRejection(mistake))];
  return likeliest.find(({ length }) => length > 0) ?? group;
}

/** Undefined if only a run of its own can tell: its mistake stays, or one of the fixes also removed the first failure. */
function judgeJointly(mistake: Mistake, fix: Fix, before: Checked, after: Checked): FixResult | undefined {
  const first = firstFailureIn(before);
  const isFirstLeft = !first || after.mistakes!.some((one) => idOf(one) === idOf(first));
  return isFirstLeft ? judgeFix(mistake, fix, before, after) : undefined;
}

/** The results of the fixes that can be offered. The outcome `works` always comes from a run with only that fix. */
export function testAllFixes(
  files: readonly ImportFile[],
  before: Checked,
  run: (copy: readonly ImportFile[]) => Checked | ImportRefusal,
  onProgress: (done: number, total: number) => void,
): Map<Fix, FixResult> {
  const candidates = before
    .mistakes!.slice(0, MAX_FIXED_MISTAKES)
    .flatMap((mistake) => (mistake.fixes ?? []).flatMap((fix) => (withFix(files, fix) ? { mistake, fix } : [])));
  const [results, queue] = [new Map<Fix, FixResult>(), groupsOf(candidates, before)];
  while (queue.length > 0) {
    onProgress(candidates.length - queue.flat().length, candidates.length);
    const group = queue.shift()!;
    const changed = group.reduce<typeof files | undefined>((text, { fix }) => text && withFix(text, fix), files);
    const outcome = changed && run(changed);
    const after = outcome && !('code' in outcome) ? outcome : undefined;
    const isJoint = group.length > 1;
    const suspects = isJoint ? suspectsIn(group, before, after) : [];
    const others = group.filter((one) => !suspects.includes(one));
    if (suspects.length > 0) queue.push(...suspects.map((one) => [one]), ...groupsOf(others, before));
    else if (after)
      for (const { mistake, fix } of group) {
        const result = (isJoint ? judgeJointly : judgeFix)(mistake, fix, before, after);
        if (result) results.set(fix, result);
        else if (isJoint) queue.push([{ mistake, fix }]);
      }
  }
  return results;
}
