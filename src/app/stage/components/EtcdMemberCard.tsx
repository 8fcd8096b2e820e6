import { PowerOff } from 'lucide-react';
import { memo } from 'react';
import { useTexts } from '../../i18n/index.ts';
import { useInspection } from '../../kit/components/use-inspection.ts';
import { classNames } from '../../ui/class-names.ts';
import { isExternalEtcd } from '../layout/control-plane.ts';
import { placeOf } from '../layout/route.ts';
import { Card } from './Card.tsx';
import type { ComponentCardProps } from './ComponentCard.tsx';
import { LeaderTag } from './ReplicaCard.tsx';
import { useActorState, useIsOff } from './useActor.ts';

/** One of several etcd members, with its Raft role. An external one is a machine, so it has a machine's name bar. */
export const EtcdMemberCard = memo(function EtcdMemberCard({ actor, width, height }: ComponentCardProps) {
  const { t } = useTexts('controlPlanes');
  const stage = useTexts('stage');
  const { machine } = placeOf(actor);
  const state = useActorState(actor);
  const { role, term, members = [] } = useInspection(actor, 'etcd')?.raft ?? {};
  const off = useIsOff(machine);
  const isLearner = members.some((member) => member.machine === machine && member.is === 'learner');
  const isRunning = state === 'running';
  const isLeader = isRunning && role === 'leader';
  const roleText = role && t(isLearner ? 'learner' : role === 'follower' ? role : 'candidate');
  const isExternal = isExternalEtcd(machine);
  return (
    <Card
      subject={actor}
      title={!isExternal ? 'etcd' : width < 48 ? machine.replace('etcd-', '') : machine}
      icon={off && isExternal && width >= 70 && <PowerOff size={12} aria-hidden="true" />}
      state={state}
      explainsState
      width={width}
      height={height}
      className={classNames(
        isExternal ? 'component--member' : 'component--replica',
        width < 48 ? 'component--tiny' : width < 70 && 'component--narrow',
        isLeader && 'component--leader',
      )}
    >
      {isRunning ? (
        <p className="component__line" title={term === undefined ? undefined : t('term', { term })}>
          {isLeader ? <LeaderTag /> : roleText}
        </p>
      ) : (
        <p className="component__state" aria-hidden={!off}>
          {off ? t('off') : stage.t(state)}
        </p>
      )}
    </Card>
  );
});
