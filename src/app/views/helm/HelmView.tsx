import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { keyOf } from '../../../read-cluster/objects.ts';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../state/index.ts';
import type { SelectOption } from '../../ui/index.ts';
import { Controls, EmptyNamespace, SubjectSelect, type ViewProps } from '../drawing/Controls.tsx';
import { FittedPicture } from '../drawing/FittedPicture.tsx';
import { useSnapshot } from '../drawing/snapshot.ts';
import { helmFigure } from './draw.ts';
import { subjectRelease } from './facts.ts';
import { chartIn, releasesIn, type LocalChart, type Release } from './releases.ts';

const EXAMPLE = 'helm create web && helm install web ./web';

/** The chart in the home directory, read again after each command. Undefined until the first answer. */
function useLocalChart(isNeeded: boolean): { readonly chart: LocalChart | undefined } | undefined {
  const { session, playback, transcript } = useAppStore();
  const moment = useStore(playback, ({ revision, branch }) => isNeeded && `${revision} ${branch}`);
  const output = useStore(transcript, ({ records }) => isNeeded && records.length);
  const [answer, setAnswer] = useState<{ readonly chart: LocalChart | undefined }>();
  useEffect(() => {
    if (!isNeeded) return;
    session.ask({ about: 'files' }).then(
      ({ files }) => setAnswer({ chart: chartIn(files) }),
      // Another cluster is starting, or this viewer may not read the files.
      () => setAnswer({ chart: undefined }),
    );
  }, [session, isNeeded, moment, output]);
  return answer;
}

const optionOf = ({ name, namespace, secrets }: Release): SelectOption => ({
  value: keyOf(secrets.at(-1)!),
  label: namespace === 'default' ? name : `${name} (${namespace})`,
});

/** A release's values, followed through its templates to its revisions and pods. */
export function HelmView({ room }: ViewProps) {
  const { t } = useTexts('helmView');
  const snapshot = useSnapshot();
  const release = subjectRelease(snapshot);
  const latest = release && optionOf(release).value;
  const local = useLocalChart(!release);
  const chart = snapshot.world.filter.namespace === '' ? local?.chart : undefined;
  // A selection ends with the next revision or lesson step.
  const scope = `${latest} ${snapshot.stepFromUs} ${snapshot.sinceUs}`;
  const [selection, setSelection] = useState<{ readonly scope: string; readonly number: number }>();
  // A lesson's question is about the latest revision.
  const isAsking = useStore(useAppStore().highlight, (state) => state.isAsking);
  const revision = selection?.scope === scope && !isAsking ? selection.number : undefined;
  const figure = useMemo(
    () => helmFigure(snapshot, { chart, revision, select: (number) => setSelection({ scope, number }) }),
    [snapshot, chart, revision, scope],
  );
  if (!figure)
    return (
      local && (
        <EmptyNamespace text={t('empty')}>
          <code>{EXAMPLE}</code>
        </EmptyNamespace>
      )
    );
  const options = releasesIn(snapshot.world).map(optionOf);
  return (
    <>
      {latest && (options.length > 1 || snapshot.shown?.length === 0) && (
        <Controls>
          <SubjectSelect label={t('subject')} value={latest} options={options} />
        </Controls>
      )}
      <FittedPicture figure={figure} room={room} />
    </>
  );
}
