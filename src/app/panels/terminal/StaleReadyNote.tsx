import { useMemo } from 'react';
import { useStore } from 'zustand';
import type { OutputRecord } from '../../../protocol/index.ts';
import { isReady } from '../../../read-cluster/objects.ts';
import { useTexts } from '../../i18n/index.ts';
import { store, type World } from '../../state/index.ts';
import { looksReady } from '../../state/queries/stale-ready.ts';
import '../versions/version-notes.css';

/** The pods that the latest command listed as Running with all containers ready. */
function listedAsReady(records: readonly OutputRecord[]): ReadonlySet<string> {
  const latest = records.slice(records.findLastIndex(({ kind }) => kind === 'typed') + 1);
  const output = latest.map(({ kind, text }) => (kind === 'stdout' ? text : '')).join('');
  return new Set(Array.from(output.matchAll(/(?<![\w.-])([\w.-]+) +(\d+)\/\2 +Running /g), ([, name]) => name!));
}

/** The NotReady nodes that have one of these pods. */
function nodesOf(names: ReadonlySet<string>, world: World): readonly string[] {
  const isListed = (key: string): boolean => {
    const pod = world.object(key)!;
    return names.has(pod.object.metadata.name!) && looksReady(pod, world);
  };
  return world.byResource
    .keys('nodes')
    .filter((key) => !isReady(world.object(key)!))
    .map((key) => key.slice('nodes/'.length))
    .filter((node) => world.podsByNode.keys(node).some(isListed));
}

/** Explains why `kubectl get pods` shows 1/1 for pods that the stage calls not ready. */
export function StaleReadyNote({ records }: { readonly records: readonly OutputRecord[] }) {
  const { t } = useTexts('terminal');
  const { world, playback } = store();
  const names = useMemo(() => listedAsReady(records), [records]);
  const nodes = useStore(playback, () => (names.size > 0 ? nodesOf(names, world).join(', ') : ''));
  if (nodes === '') return null;
  return (
    <div className="card--well tone--accent version-notes" role="note" aria-live="polite" tabIndex={0}>
      {t('staleReady', { nodes })}
    </div>
  );
}
