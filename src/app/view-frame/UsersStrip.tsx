import { useStore } from 'zustand';
import { useTexts } from '../i18n/index.ts';
import { targetAttribute } from '../kit/gestures/targets.ts';
import { useLoadControl } from '../stage/traffic/LoadSlider.tsx';
import { UsersBar } from '../stage/traffic/UsersNode.tsx';
import { hasLesson, useAppStore } from '../state/index.ts';
import { streamsIn } from '../state/queries/traffic.ts';

const [BAR_HEIGHT, MARGIN] = [32, 6];
/** The height of the strip at zoom 1. */
export const STRIP_HEIGHT = BAR_HEIGHT + MARGIN;

/** Outside lessons, a stream without requests counts too, so that its slider stays when it is moved to 0. */
export function useHasTraffic(): boolean {
  const { world, activity } = useAppStore();
  const isInLesson = useStore(activity.state, hasLesson);
  return useStore(world.cell('actors', 'users/traffic'), () =>
    streamsIn(world).some(({ requestsPerSecond }) => requestsPerSecond > 0 || !isInLesson),
  );
}

interface UsersStripProps {
  /** In its own pixels. */
  readonly width: number;
  readonly zoom: number;
  readonly isReadOnly?: boolean;
}

/** The users' requests and the load slider under a drawn view, as in the Cluster view. */
export function UsersStrip({ width, zoom, isReadOnly }: UsersStripProps) {
  const { t } = useTexts('stage');
  const control = useLoadControl();
  return (
    <div
      role="group"
      tabIndex={0}
      aria-label={t('users')}
      className={width < 560 ? 'users-strip users-strip--compact' : 'users-strip'}
      style={{ zoom, width, height: BAR_HEIGHT, marginBottom: MARGIN }}
      {...targetAttribute({ kind: 'actor', key: 'users/traffic' })}
    >
      <UsersBar width={width} height={BAR_HEIGHT} control={isReadOnly ? undefined : control} />
    </div>
  );
}
