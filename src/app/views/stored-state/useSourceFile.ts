import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { useAppStore } from '../../state/index.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import type { SourceFile } from './desired-facts.ts';
import { HOME } from '../../state/commands/home.ts';

interface Sighting {
  readonly atUs: number;
  readonly isDeleted: boolean;
}

/**
 * The file that a step names as `file/NAME`. Files have no history, so for the past it is known to be deleted only if
 * this view was open then.
 */
export function useSourceFile({ shown = [], atUs }: Snapshot): SourceFile | undefined {
  const { session, playback, transcript } = useAppStore();
  const name = shown.find((one) => one.startsWith('file/'))?.slice('file/'.length);
  const moment = useStore(playback, ({ revision, branch }) => name && `${revision} ${branch}`);
  const output = useStore(transcript, ({ records }) => name && records.length);
  const [sightings, setSightings] = useState<readonly Sighting[]>([]);
  useEffect(() => {
    if (name === undefined) return;
    const { nowUs } = playback.getState();
    const note = (isDeleted: boolean): void =>
      setSightings((all) => {
        const earlier = all.filter((one) => one.atUs < nowUs);
        return earlier.at(-1)?.isDeleted === isDeleted ? earlier : [...earlier, { atUs: nowUs, isDeleted }];
      });
    session.ask({ about: 'files' }).then(
      ({ files }) => note(!files.some(({ path }) => path === `${HOME}/${name}`)),
      // Another cluster or branch is starting, which asks again.
      () => undefined,
    );
  }, [session, playback, name, moment, output]);
  const isDeleted = sightings.findLast((one) => one.atUs <= atUs)?.isDeleted ?? false;
  return useMemo(() => (name === undefined ? undefined : { name, isDeleted }), [name, isDeleted]);
}
