// What a component says while another one's failure keeps it from working. It isn't drawn as failed itself.
import { useTexts } from '../../i18n/index.ts';
import type { Outage } from '../../../read-cluster/outage.ts';
import { useHasLostLease } from '../../kit/failures/lost-lease.ts';
import { useApiOutage, useOutage } from '../../kit/failures/useOutage.ts';
import './affected.css';

/** `lostLease`: it exited and will restart. `noLease`: it's running again, but the API server can't give it the Lease. */
export type LeaseProblem = 'lostLease' | 'noLease';

/** Why a component that uses leader election isn't working, if nothing is wrong with the component itself. */
export function useLeaseProblem(actor: string): LeaseProblem | undefined {
  const hasLostLease = useHasLostLease(actor);
  const isRestarted = useOutage(actor)?.state === 'restarted';
  const cause = useApiOutage();
  if (hasLostLease) return 'lostLease';
  return isRestarted && cause && cause.actor !== actor ? 'noLease' : undefined;
}

export function LeaseStatus({ problem, isBrief }: { readonly problem: LeaseProblem; readonly isBrief: boolean }) {
  const { t } = useTexts('stage');
  const text = t(`failure.affected.${problem}`);
  return (
    <p className="failure-status__plain tone--wait" title={isBrief ? text : undefined}>
      {isBrief ? t(`failure.affectedBrief.${problem}`) : text}
    </p>
  );
}

/** What the API server says during an outage of etcd. */
export function EtcdStatus({ outage, isBrief }: { readonly outage: Outage; readonly isBrief: boolean }) {
  const { t } = useTexts('stage');
  const problem = outage.few ? 'noQuorum' : 'noEtcd';
  return (
    <span className="api-server__problem">{t(`failure.${isBrief ? 'affectedBrief' : 'affected'}.${problem}`)}</span>
  );
}
