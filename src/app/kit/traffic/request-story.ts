import type { Change, ObjectRecord, RequestRecord, TallyRecord } from '../../../protocol/index.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import type { World } from '../../state/index.ts';

/** The values for a sentence's placeholders. */
export interface Blanks {
  readonly machine?: string;
  readonly pod?: string;
  readonly node?: string;
  readonly ip?: string;
  readonly status?: number;
  readonly tookUs?: number;
}

/** A key under `stage.request`, with its placeholder values. */
export type Sentence = readonly [key: RequestSentence, blanks: Blanks];

export type RequestSentence =
  | 'noGate'
  | 'entered'
  | 'chosen'
  | 'chosenAddress'
  | 'reject'
  | 'drop'
  | 'none'
  | 'stranded'
  | 'answered'
  | 'failed'
  | 'refusedThere'
  | 'silent'
  | 'stopped'
  | 'blank';

export interface RequestPlace {
  readonly pod: string;
  readonly node: string;
}

const isAt = (record: ObjectRecord | null | undefined, ip: string): record is ObjectRecord =>
  record?.resource === 'pods' && record.object['status']?.podIP === ip;

const placeOf = (record: ObjectRecord): RequestPlace => ({
  pod: record.object.metadata.name ?? '',
  node: nodeNameOf(record) ?? '',
});

/** The pod that had an IP address at `atUs`, when the world shows the later time `viewUs`. */
export function podAt(world: World, ip: string, atUs: number, viewUs: number): RequestPlace | undefined {
  for (const change of world.between(atUs, viewUs)) {
    if (change.table !== 'objects' || !change.key.startsWith('pods/')) continue;
    const { before } = change as Change;
    if (isAt(before as ObjectRecord | null, ip)) return placeOf(before as ObjectRecord);
  }
  for (const key of world.byResource.keys('pods')) {
    const record = world.object(key);
    if (isAt(record, ip)) return placeOf(record);
  }
  return undefined;
}

/** Describes a request, from the machine where it entered to what the user saw. `place` is the chosen pod, if known. */
export function sentencesOf(request: RequestRecord, place: RequestPlace | undefined): readonly Sentence[] {
  const { entered, ip = '', outcome, rule, status = 0, stopped, tookUs } = request;
  if (entered === '') return [['noGate', {}]];
  const way: Sentence[] = [['entered', { machine: entered }]];
  if (rule === 'chosen') way.push(place ? ['chosen', { ...place }] : ['chosenAddress', { ip }]);
  else way.push([rule ?? 'stranded', { machine: entered }]);
  if (outcome === 'answered') return [...way, ['answered', { tookUs }]];
  if (outcome === 'failed') return [...way, ['failed', { tookUs, status }]];
  if (outcome === 'refused') return rule === 'chosen' ? [...way, ['refusedThere', {}]] : way;
  return [...way, ...(rule === 'chosen' ? [[stopped ? 'stopped' : 'silent', {}] as const] : []), ['blank', { tookUs }]];
}

/** Picks the tally to explain, preferring one with a failed request. */
export const toldOf = (tallies: readonly TallyRecord[]): TallyRecord | undefined =>
  tallies.find(({ failed }) => failed > 0) ?? tallies[0];
