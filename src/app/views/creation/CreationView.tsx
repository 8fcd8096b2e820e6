import { useMemo } from 'react';
import { useTexts } from '../../i18n/index.ts';
import { ObjectSelect } from '../stored-state/DataControls.tsx';
import { Controls, EmptyView, type ViewProps } from '../drawing/Controls.tsx';
import { FittedPicture } from '../drawing/FittedPicture.tsx';
import { useSnapshot } from '../drawing/snapshot.ts';
import { creationFigure } from './draw.ts';
import { podKeys } from './facts.ts';

/** Who told whom what, from the request for a pod to its running container, as one numbered diagram. */
export function CreationView({ room }: ViewProps) {
  const { t } = useTexts('creationView');
  const snapshot = useSnapshot();
  const figure = useMemo(() => creationFigure(snapshot), [snapshot]);
  if (!figure) return <EmptyView text={t('empty')} />;
  return (
    <>
      {snapshot.shown?.length === 0 && (
        <Controls>
          <ObjectSelect label={t('subject')} value={figure.subject} keys={podKeys(snapshot.world)} />
        </Controls>
      )}
      <FittedPicture figure={figure} room={room} />
    </>
  );
}
