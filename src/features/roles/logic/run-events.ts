import { isReady, type ObjectRecord, type WireChange } from '../../../protocol/index.ts';
import { loggedMoves } from './move-log.ts';

export interface RunEvent {
  readonly kind: 'marked' | 'evicted' | 'ready';
  readonly atUs: number;
}

/** When a node was first marked, a pod first evicted or deleted, and a new pod first Ready, as far as these happened. */
export function runEvents(changes: readonly WireChange[]): RunEvent[] {
  const moves = loggedMoves(changes);
  const isNew = (key: string): boolean =>
    moves.some(({ kind, name }) => kind === 'created' && key.endsWith(`/${name}`));
  const ready = changes.find(
    ({ table, key, after }) => table === 'objects' && after && isNew(key) && isReady(after as ObjectRecord),
  );
  return (['marked', 'evicted', 'ready'] as const)
    .flatMap((kind) => {
      const atUs = (kind === 'ready' ? ready : moves.find((move) => move.kind.replace('deleted', 'evicted') === kind))
        ?.atUs;
      return atUs === undefined ? [] : { kind, atUs };
    })
    .sort((one, other) => one.atUs - other.atUs);
}
