import { useMemo } from 'react';
import { keyOf } from '../../../read-cluster/objects.ts';
import { useTexts } from '../../i18n/index.ts';
import { Controls, EmptyNamespace, type ViewProps } from '../drawing/Controls.tsx';
import { FittedPicture } from '../drawing/FittedPicture.tsx';
import { useSnapshot } from '../drawing/snapshot.ts';
import { CONFIG_EXAMPLE } from './commands.ts';
import { ExampleButton, ObjectSelect } from './DataControls.tsx';
import { workloadKeys } from './desired-facts.ts';
import { desiredViewFigure } from './draw-desired.ts';
import { barePods } from './manifest-facts.ts';
import { useSourceFile } from './useSourceFile.ts';

/** The last applied file of a workload or a bare pod, beside what is stored and what runs. */
export function DesiredView({ room }: ViewProps) {
  const { t } = useTexts('dataView');
  const snapshot = useSnapshot();
  const { world } = snapshot;
  const source = useSourceFile(snapshot);
  const figure = useMemo(() => desiredViewFigure(snapshot, source), [snapshot, source]);
  if (!figure)
    return (
      <EmptyNamespace text={t('desired.empty')}>
        <ExampleButton label={t('desired.create')} manifest={CONFIG_EXAMPLE} />
      </EmptyNamespace>
    );
  return (
    <>
      <Controls>
        <ObjectSelect
          label={t('desired.subject')}
          value={figure.subject}
          keys={[...workloadKeys(world), ...barePods(world).map(keyOf)]}
        />
      </Controls>
      <FittedPicture figure={figure} room={room} />
    </>
  );
}
