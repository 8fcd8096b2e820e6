import { useStore } from 'zustand';
import type { CloudCallInspection, CloudInspection } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { useInspection } from '../../kit/components/use-inspection.ts';
import { useAppStore, viewUs } from '../../state/index.ts';
import { isTaught, useStageValue } from '../../kit/steps/useShownAction.ts';
import { classNames } from '../../ui/class-names.ts';
import { pathOf } from '../components/WiresNode.tsx';
import type { Point } from '../../kit/look/geometry.ts';
import { placeOf } from '../layout/route.ts';
import { CLOUD } from './needed.ts';

/** An answered call fades after this long, in virtual time. */
const CURRENT_US = 15_000_000;

/** Whether a call was refused, and its quota is still used up. */
export function isBlocked({ action, outcome }: CloudCallInspection, account: CloudInspection): boolean {
  if (outcome !== 'overQuota') return false;
  if (action === 'createMachines') return account.machines >= account.machineQuota;
  return action === 'createRoute'
    ? account.routes >= account.routeQuota
    : account.loadBalancers >= account.loadBalancerQuota;
}

interface CallArrowProps {
  /** The label is on the first stretch, which runs to the right. */
  readonly points: readonly Point[];
  readonly call: CloudCallInspection | undefined;
  /** Whether the arrow starts at its label instead of the caller's card. It then shows only a current call. */
  readonly namesCaller?: boolean;
}

/** An arrow to the cloud's API, labeled with a call and its result. Only a lesson keeps a call that is over. */
export function CallArrow({ points, call, namesCaller = false }: CallArrowProps) {
  const { t } = useTexts('cloud');
  const account = useInspection(CLOUD, 'cloud');
  const isRecent = useStore(useAppStore().playback, (state) => !!call && viewUs(state) - call.atUs < CURRENT_US);
  const isCurrent = call && account && (isRecent || call.outcome === 'pending' || isBlocked(call, account));
  const keepsEarlier = useStageValue(isTaught);
  if (namesCaller && !isCurrent) return null;
  const [start, turn, end] = [points[0]!, points[1]!, points.at(-1)!];
  const text =
    call &&
    t(`call.${call.action}`, { name: call.subject.replace(/^default\//, ''), count: Number(call.subject) || 0 });
  return (
    <div
      className={classNames(
        'cloud-call',
        isCurrent && `cloud-call--${call.outcome}`,
        namesCaller && 'cloud-call--named',
      )}
    >
      <svg className="wires" width={1} height={1} aria-hidden="true">
        <path d={pathOf(namesCaller ? [{ ...end, x: end.x - 24 }, end] : points)} />
        <path
          className="cloud-call__head"
          d={`M${end.x} ${end.y} ${end === turn ? 'm-2 0l-7 -4v8z' : 'm0 -3l-4 -7h8z'}`}
        />
      </svg>
      {call && (isCurrent || keepsEarlier) && (
        <div className="cloud-call__place" style={{ left: start.x, top: start.y, width: turn.x - start.x }}>
          <p className="cloud-call__label" title={call.error ?? `${call.method}: ${text}`}>
            <span>
              {namesCaller && `${placeOf(call.caller).component}: `}
              {!isCurrent && `${t('earlier')} `}
              {text}
            </span>{' '}
            {(isCurrent || call.outcome !== 'done') && <b>{t(`outcome.${call.outcome}`)}</b>}
          </p>
        </div>
      )}
    </div>
  );
}
