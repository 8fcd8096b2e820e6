import { useStore } from 'zustand';
import { inspectionOf } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../registry/components/use-app-store.ts';
import { targetAttribute } from '../../stage/interactions/targets.ts';
import { UsersBar } from '../../stage/traffic/UsersNode.tsx';

/** The height of the strip at zoom 1. */
export const STRIP_HEIGHT = 32;

export const useHasTraffic = (): boolean =>
  useStore(useAppStore().world.cell('actors', 'users/traffic'), (actor) =>
    (inspectionOf(actor, 'traffic')?.streams ?? []).some(({ requestsPerSecond }) => requestsPerSecond > 0),
  );

/** The users' requests under a drawn view, as in the Cluster view. `width` is in its own pixels. */
export function UsersStrip({ width, zoom }: { readonly width: number; readonly zoom: number }) {
  const { t } = useTexts('stage');
  return (
    <div
      role="group"
      tabIndex={0}
      aria-label={t('users')}
      className={width < 560 ? 'users-strip users-strip--compact' : 'users-strip'}
      style={{ zoom, width, height: STRIP_HEIGHT }}
      {...targetAttribute({ kind: 'actor', key: 'users/traffic' })}
    >
      <UsersBar width={width} height={STRIP_HEIGHT} />
    </div>
  );
}
