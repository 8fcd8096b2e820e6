// A Deployment's ReplicaSets, for a step that names them.
import type { ObjectRecord } from '../../../protocol/index.ts';
import { keyOf, objectsOf } from '../../../read-cluster/objects.ts';
import { ownerKeyOf } from '../../../read-cluster/owners.ts';
import { REVISION, revisionOf } from '../../../read-cluster/revisions.ts';
import { translate } from '../../i18n/index.ts';
import { suffixOf } from '../../../read-cluster/pod-names.ts';
import { CARD, NOTE } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import type { Snapshot } from '../drawing/snapshot.ts';

const [LEAST_WIDTH, MOST_WIDTH, HEIGHT, GAP] = [112, 220, 56, 6];

const numberOf = (set: ObjectRecord): number => Number(revisionOf(set) ?? 0);
/** A rollback gives an old ReplicaSet the next number, and keeps its earlier ones in this annotation. */
const earlierRevisions = ({ object }: ObjectRecord): string[] =>
  object.metadata.annotations?.[`${REVISION}-history`]?.split(',') ?? [];

export const versionOfSet = ({ object: { metadata } }: ObjectRecord): string =>
  `${metadata.namespace}/ReplicaSet/${metadata.name}`;

/** Names the latest of some revision numbers, and the one before it. */
export function revisionText(numbers: readonly (string | number)[]): string {
  const [number = 0, earlier] = [...new Set(numbers.map(Number))].sort((a, b) => b - a);
  return earlier
    ? translate('history')('renumbered', { number, earlier })
    : translate('history')('revision', { number });
}

/** Those with pods first, and then the latest revisions. */
export function replicaSetsOf({ world, shown = [] }: Snapshot, deployment: string): ObjectRecord[] {
  if (!shown.includes('replicaset')) return [];
  const hasPods = ({ object }: ObjectRecord): number => Math.sign(object['spec'].replicas);
  return objectsOf(world, 'replicasets')
    .filter((set) => ownerKeyOf(set) === deployment)
    .sort((a, b) => hasPods(b) - hasPods(a) || numberOf(b) - numberOf(a));
}

function drawSet(sheet: Sheet, set: ObjectRecord, x: number, y: number, width: number): void {
  const t = translate('history');
  const { metadata, spec } = set.object;
  const revision = revisionText([...earlierRevisions(set), numberOf(set)]);
  const image: string = spec.template.spec.containers[0].image;
  const pods = t('fold.pods', { count: spec.replicas });
  const [name, description] = [`ReplicaSet ${metadata.name}`, `${revision}, ${image}, ${pods}`];
  const [box, text] = [
    { x, y, width, height: HEIGHT },
    { x: x + 15, size: 12, maxWidth: width - 18 },
  ] as const;
  sheet.thing({ ...box, name, description, target: { kind: 'object', key: keyOf(set) } }, () => {
    sheet.shape('box', box, CARD);
    const stripe = { x: x + 5, y: y + 6, width: 6, height: HEIGHT - 12 };
    sheet.shape('box', stripe, { fill: `workload:${versionOfSet(set)}` });
    const titles = [name, `ReplicaSet …${suffixOf(metadata.name!)}`];
    const title = titles.find((one) => sheet.widthOf(one, { size: 12 }) <= text.maxWidth) ?? 'ReplicaSet';
    sheet.text(title, { ...text, y: y + 3, paint: 'ink-soft' });
    sheet.text(revision, { ...text, y: y + 19, bold: true });
    const free = text.maxWidth - sheet.text(image, { ...text, y: y + 35 }).width - 7;
    if (sheet.widthOf(pods, { size: 12 }) <= free)
      sheet.text(pods, { x: x + width - 6, y: y + 35, align: 'end', ...NOTE });
  });
  sheet.say(`${name}: ${description}`);
}

/** Draws as many as fit in one row, in the order in which they were created. Returns the y below them. */
export function drawReplicaSets(sheet: Sheet, sets: readonly ObjectRecord[], y: number): number {
  if (sets.length === 0) return y;
  const room = sheet.room.width + GAP - 2;
  const firstRevision = (set: ObjectRecord): number => Number(earlierRevisions(set)[0] ?? numberOf(set));
  const shown = sets
    .slice(0, Math.floor(room / (LEAST_WIDTH + GAP)))
    .sort((a, b) => firstRevision(a) - firstRevision(b));
  const pitch = Math.min(MOST_WIDTH + GAP, room / shown.length);
  shown.forEach((set, at) => drawSet(sheet, set, 1 + at * pitch, y + 2, pitch - GAP));
  sheet.omit('details', sets.length - shown.length);
  return y + HEIGHT + GAP + 2;
}
