import type { ObjectRecord, WireChange } from '../../../protocol/index.ts';
import { isReady } from '../../../read-cluster/objects.ts';
import { loggedMoves } from './move-log.ts';

export interface RunEvent {
  readonly kind: 'marked' | 'evicted' | 'ready';
  readonly atUs: number;
  /** The start of the new pod's name. */
  readonly name: string;
}

/** When a node was first marked, a pod first evicted or deleted, and the last new pod Ready, as far as these happened. */
export function runEvents(changes: readonly WireChange[]): RunEvent[] {
  const moves = loggedMoves(changes);
  const isNew = (key: string): boolean =>
    moves.some(({ kind, name }) => kind === 'created' && key.endsWith(`/${name}`));
  const readies = changes.filter(
    ({ table, key, after }) => table === 'objects' && after && isNew(key) && isReady(after as ObjectRecord),
  );
  const firsts = readies.filter((change) => readies.find(({ key }) => key === change.key) === change);
  const ready = firsts.at(-1);
  return (['marked', 'evicted', 'ready'] as const)
    .flatMap((kind) => {
      const atUs = (kind === 'ready' ? ready : moves.find((move) => move.kind.replace('deleted', 'evicted') === kind))
        ?.atUs;
      return atUs === undefined ? [] : { kind, atUs, name: ready?.key.split('/')[2]!.split('-')[0] ?? '' };
    })
    .sort((one, other) => one.atUs - other.atUs);
}
