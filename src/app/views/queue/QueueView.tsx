import { useMemo } from 'react';
import { useTexts } from '../../i18n/index.ts';
import { ObjectSelect } from '../stored-state/DataControls.tsx';
import { Controls, EmptyNamespace, type ViewProps } from '../drawing/Controls.tsx';
import { FittedPicture } from '../drawing/FittedPicture.tsx';
import { useSnapshot } from '../drawing/snapshot.ts';
import { queueFigure } from './draw.ts';
import { queueFacts } from './facts.ts';

/** The requests that wait in each pod of a workload, and the probe that waits behind them. */
export function QueueView({ room }: ViewProps) {
  const { t } = useTexts('queueView');
  const snapshot = useSnapshot();
  const facts = useMemo(() => queueFacts(snapshot), [snapshot]);
  const figure = useMemo(() => facts && queueFigure(snapshot.world, facts), [snapshot.world, facts]);
  if (!facts || !figure) return <EmptyNamespace text={t('empty')} />;
  return (
    <>
      {snapshot.shown?.length === 0 && (
        <Controls>
          <ObjectSelect label={t('subject')} value={facts.workload} keys={facts.workloads} />
        </Controls>
      )}
      <FittedPicture figure={figure} room={room} />
    </>
  );
}
