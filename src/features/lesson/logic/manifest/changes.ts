import type { Change, ObjectRecord, WireChange } from '../../../../protocol/index.ts';
import { isObject } from '../../../../simulation/apimachinery/patch/json-value.ts';
import { fieldOf, merged, readableDifferences, type Difference } from './differences.ts';
import { defaultNumberAt, editable, yamlOf } from './editable.ts';
import { editedLines } from './edited-lines.ts';

export interface ChangedObject {
  /** Such as `Deployment shop`. */
  readonly name: string;
  readonly change: 'created' | 'changed' | 'restarted' | 'deleted' | 'forced';
  /** YAML, with `+ ` or `- ` before each line. */
  readonly lines: readonly string[];
}

type Stored = ObjectRecord['object'] | undefined;

const objectOf = (record: WireChange['after']): Stored => (record as ObjectRecord | null)?.object;

const fieldsOf = (object: Stored): object | undefined =>
  object && !object.metadata.deletionTimestamp ? editable(object) : undefined;

/** What `kubectl rollout restart` sets in a pod template. */
const RESTARTED_AT = 'kubectl.kubernetes.io/restartedAt';

const isRestart = ({ path, after }: Difference): boolean =>
  path.at(-1) === RESTARTED_AT || (isObject(after) && Object.keys(after).join() === RESTARTED_AT);

/** A value with more lines than this, such as a script, is shown without the unchanged lines at its start and end. */
const WHOLE_LINES = 6;

function signedLines(before: readonly string[], after: readonly string[]): string[] {
  const most = before.length > WHOLE_LINES ? Math.min(before.length, after.length) : 0;
  let [start, end] = [0, 0];
  while (start < most && before[start] === after[start]) start++;
  while (start + end < most && before.at(-end - 1) === after.at(-end - 1)) end++;
  const signed = (sign: string, lines: readonly string[]): string[] =>
    lines.slice(start, lines.length - end).map((line) => `${sign} ${line}`);
  return [...signed('-', before), ...signed('+', after)];
}

const linesOf = (differences: readonly Difference[]): string[] =>
  differences.flatMap(({ path, ...sides }, _, all) => {
    const isAmbiguous = all.filter((other) => fieldOf(other.path) === fieldOf(path)).length > 1;
    const name = isAmbiguous ? `${fieldOf(path.slice(0, -1))}.${fieldOf(path)}` : fieldOf(path);
    const written = (value: unknown): string[] => {
      if (value === undefined) return [];
      const text = yamlOf(path.at(-1)!.startsWith('[') ? [value] : { [name]: value });
      return text.split('\n');
    };
    // A number that was set to its default would otherwise look deleted.
    return signedLines(written(sides.before), written(sides.after ?? defaultNumberAt(path)));
  });

/** The net effect of the user's own writes, without what controllers changed in between. */
export function changedObjects(changes: readonly (Change | WireChange)[]): ChangedObject[] {
  const objects = new Map<string, { name: string; before: unknown; after: unknown }>();
  const wereTerminating = new Set<string>();
  for (const change of changes) {
    if (!change.isByUser || change.table !== 'objects' || !('before' in change)) continue;
    const [from, to] = [objectOf(change.before), objectOf(change.after)];
    const { kind, metadata, type } = (to ?? from)!;
    // Helm's record of a release is compressed, and the release's objects show the change.
    if (type === 'helm.sh/release.v1') continue;
    // An object with a finalizer goes when that is removed, and not by force.
    const isForceable = from?.metadata.deletionTimestamp && !from.metadata.finalizers?.length;
    if (!objects.has(change.key) && isForceable) wereTerminating.add(change.key);
    const original = from && editable(from);
    const { before, after } = objects.get(change.key) ?? { before: original, after: original };
    objects.set(change.key, {
      name: `${kind} ${metadata.name}`,
      before,
      after: to && merged(fieldsOf(from), fieldsOf(to), after),
    });
  }
  return [...objects].flatMap(([key, { name, before, after }]): ChangedObject | [] => {
    if (!after && wereTerminating.has(key)) return { name, change: 'forced', lines: [] };
    if (!before || !after) return before === after ? [] : { name, change: after ? 'created' : 'deleted', lines: [] };
    // A Binding copies the node's topology labels to the pod.
    const isCopied = ({ path }: Difference): boolean => name.startsWith('Pod ') && path.at(-1)!.startsWith('topology.');
    const differences = readableDifferences(before, after).filter((one) => !isCopied(one));
    // A Job that was created again has new generated labels.
    const lines = linesOf(differences.filter((one) => !isRestart(one))).filter(
      (line) => !line.includes('controller-uid: '),
    );
    if (lines.length > 0) return { name, change: 'changed', lines };
    return differences.some(isRestart) ? { name, change: 'restarted', lines } : [];
  });
}

/** The edits of a file that the changes of `objects` don't show, such as a value that the cluster had already. */
export function fileEdits(before: string, after: string, objects: readonly ChangedObject[]): string[] {
  const bare = (line: string): string => line.replace(/^(.)[\s-]*/, '$1 ').trimEnd();
  const listed = new Set(objects.flatMap(({ lines }) => lines.map(bare)));
  const onlyIn = (sign: string, text: string, other: string): string[] => {
    const isEdited = editedLines(text, other);
    return text.split('\n').flatMap((line, at) => (isEdited[at] && line.trim() ? bare(sign + line) : []));
  };
  return [...onlyIn('-', before, after), ...onlyIn('+', after, before)].filter((line) => !listed.has(line));
}
