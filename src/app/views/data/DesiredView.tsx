import { useMemo } from 'react';
import { useTexts } from '../../i18n/index.ts';
import { Controls, EmptyView, type ViewProps } from '../drawing/Controls.tsx';
import { FittedPicture } from '../drawing/FittedPicture.tsx';
import { useSnapshot } from '../drawing/snapshot.ts';
import { CONFIG_EXAMPLE } from './commands.ts';
import { ExampleButton, ObjectSelect } from './DataControls.tsx';
import { desiredFacts, workloadKeys } from './desired-facts.ts';
import { desiredFigure } from './draw-desired.ts';

/** A workload's last applied file, beside its desired state and its pods. */
export function DesiredView({ room }: ViewProps) {
  const { t } = useTexts('dataView');
  const snapshot = useSnapshot();
  const { world } = snapshot;
  const facts = useMemo(() => desiredFacts(snapshot), [snapshot]);
  const figure = useMemo(() => facts && desiredFigure(facts, world), [facts, world]);
  if (!facts || !figure)
    return (
      <EmptyView text={t('desired.empty')}>
        <ExampleButton label={t('desired.create')} manifest={CONFIG_EXAMPLE} />
      </EmptyView>
    );
  return (
    <>
      <Controls>
        <ObjectSelect label={t('desired.subject')} value={facts.key} keys={workloadKeys(world)} />
      </Controls>
      <FittedPicture figure={figure} room={room} />
    </>
  );
}
