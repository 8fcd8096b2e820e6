import { Server, ServerOff } from 'lucide-react';
import type { CloudInspection } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { targetAttribute } from '../../kit/gestures/targets.ts';
import { styleOf, type Rect } from '../../kit/look/geometry.ts';
import { isBlocked } from './CallArrow.tsx';
import { CLOUD } from './needed.ts';

interface QuotaProps {
  readonly account: CloudInspection;
  readonly rect: Rect;
  readonly isWide: boolean;
}

const MAX_ICONS = 4;

/** Selecting a quota opens the cloud in the inspector, where it can be raised. */
const groupProps = (rect: Rect, name: string, help: string) => ({
  className: 'cloud__quota',
  style: styleOf(rect),
  role: 'group',
  tabIndex: 0,
  'aria-label': name,
  title: help,
  ...targetAttribute({ kind: 'actor', key: CLOUD }),
});

/** The machines that are being created or were refused, and how many more the quota allows. */
export function MachineQuota({ account, rect, isWide }: QuotaProps) {
  const { t } = useTexts('cloud');
  const { machines: used, machineQuota: limit, machinesComing: coming, calls } = account;
  const left = Math.max(0, limit - used);
  const isRefused = calls.some((call) => call.action === 'createMachines' && isBlocked(call, account));
  const hasIcons = isWide && rect.height >= (coming > 0 ? 130 : 70);
  // More machines than there is room for share one icon.
  const icons = (count: number) =>
    hasIcons && (
      <span aria-hidden="true">
        {count === 0 && <ServerOff size={22} />}
        {Array.from({ length: count > MAX_ICONS ? 1 : count }, (_, index) => (
          <Server key={index} size={22} />
        ))}
      </span>
    );
  return (
    <div {...groupProps(rect, t('machines.name'), t('machines.help', { used, limit }))}>
      {coming > 0 && (
        <p className="cloud__place cloud__place--coming">
          {icons(coming)}
          {t(isWide ? 'creating' : 'short.creating', { count: coming })}
        </p>
      )}
      <p
        className={classNames(
          'cloud__place',
          left === 0 && (isRefused ? 'cloud__place--refused' : 'cloud__place--full'),
        )}
      >
        {icons(left)}
        {isRefused && <b>{t(isWide ? 'refused' : 'short.refused')}</b>}
        {isWide ? t(left > 0 ? 'machines.left' : 'machines.full', { count: left }) : `${t('quota')} +${left}\u00a0VM`}
      </p>
    </div>
  );
}

export function BalancerQuota({
  account: { loadBalancers: used, loadBalancerQuota: limit },
  rect,
  isWide,
}: QuotaProps) {
  const { t } = useTexts('cloud');
  return (
    <div {...groupProps(rect, t('balancers.name'), t('balancers.help', { used, limit }))}>
      <p className={classNames('cloud__place', used >= limit && 'cloud__place--full')}>
        {isWide ? t('balancers.used', { used, limit }) : `LB ${used}/${limit}`}
      </p>
    </div>
  );
}
