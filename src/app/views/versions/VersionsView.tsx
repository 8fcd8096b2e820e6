import { useMemo } from 'react';
import { useTexts } from '../../i18n/index.ts';
import { EmptyView, type ViewProps } from '../drawing/Controls.tsx';
import { FittedPicture } from '../drawing/FittedPicture.tsx';
import { useSnapshot } from '../drawing/snapshot.ts';
import { versionsFigure } from './draw.ts';

/** How far an upgrade has come: the version of each component and package, and each kubelet's skew. */
export function VersionsView({ room }: ViewProps) {
  const { t } = useTexts('versionsView');
  const snapshot = useSnapshot();
  const figure = useMemo(() => versionsFigure(snapshot), [snapshot]);
  return figure ? <FittedPicture figure={figure} room={room} /> : <EmptyView text={t('empty')} />;
}
