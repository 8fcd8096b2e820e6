import { useMemo } from 'react';
import type { OutputRecord } from '../../../protocol/index.ts';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { useTexts } from '../../i18n/index.ts';
import { store } from '../../state/index.ts';
import '../versions/version-notes.css';

/** The length of the random end of a generated name. */
const SUFFIX = 5;

/** The pod that the latest command didn't find, if it was named as the stage names it. */
function meantPod(records: readonly OutputRecord[]): string | undefined {
  const latest = records.slice(records.findLastIndex(({ kind }) => kind === 'typed') + 1);
  const typed = /pods "([\w.-]+)" not found/.exec(
    latest.map(({ kind, text }) => (kind === 'stderr' ? text : '')).join(''),
  )?.[1];
  if (typed === undefined) return undefined;
  return store()
    .world.byResource.keys('pods')
    .map((key) => splitObjectKey(key).name)
    .find(
      (name) => name !== typed && name.startsWith(typed.slice(0, -SUFFIX)) && name.endsWith(`-${typed.slice(-SUFFIX)}`),
    );
}

/** Gives a pod's full name to someone who typed the short one from the picture. */
export function ShortNameNote({ records }: { readonly records: readonly OutputRecord[] }) {
  const { t } = useTexts('terminal');
  const name = useMemo(() => meantPod(records), [records]);
  if (name === undefined) return null;
  return (
    <div className="card--well tone--accent version-notes" role="note" aria-live="polite" tabIndex={0}>
      {t('shortName', { name })}
    </div>
  );
}
