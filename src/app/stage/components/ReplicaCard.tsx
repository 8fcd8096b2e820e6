import { memo } from 'react';
import { useStore } from 'zustand';
import { useLanguage, useTexts } from '../../i18n/index.ts';
import { componentOf, wordsOf } from '../../kit/components/index.ts';
import { useAppStore, useConcealed } from '../../state/index.ts';
import { NUMBER_WIDTH, useNumbersIn } from '../steps/StepNumbers.tsx';
import { classNames } from '../../ui/class-names.ts';
import { ROLE_HEIGHT } from '../decisions/body.tsx';
import { LeaseStatus, type LeaseProblem } from '../failures/AffectedStatus.tsx';
import { ComponentFailureStatus } from '../failures/ComponentFailureStatus.tsx';
import { useHasLostLease } from '../../kit/failures/lost-lease.ts';
import { leadsIn } from '../../../read-cluster/outage.ts';
import { useApiOutage, useOutage } from '../../kit/failures/useOutage.ts';
import { pendingHeightIn } from '../layout/layout.ts';
import { placeOf } from '../layout/route.ts';
import { textWidth } from '../../kit/look/text-width.ts';
import { Card, CARD_HEAD, ROOMY } from './Card.tsx';
import { Work, type ComponentCardProps } from './ComponentCard.tsx';
import { useActorState } from './useActor.ts';
import { useActorVersion, VERSION_TAG_WIDTH, VersionTag } from './VersionTag.tsx';

/** The widths of a card's padding, the leader's tag and a countdown, in pixels. */
const [SIDES, TAG_WIDTH, COUNTDOWN_WIDTH] = [16, 62, 38];
/** The height of a card with three lines under its name. */
const HIGH = 84;

/** Its head is lower than a single instance's, because three machines share the height. */
const HEAD = CARD_HEAD - 7;

/** The word for an elected leader. */
export function LeaderTag() {
  const { t } = useTexts('controlPlanes');
  return (
    <span className="tag tone--accent leader-tag" role="img" aria-label={t('leader')}>
      <span>♛</span>
      <span>{t('leader')}</span>
    </span>
  );
}

/** One of several instances of a component. The leader shows its work, and the others say that they wait. */
export const ReplicaCard = memo(function ReplicaCard({ actor, width, height }: ComponentCardProps) {
  const { t } = useTexts('stage');
  const component = componentOf(placeOf(actor).component)!;
  const { id } = component;
  const { role, short = id } = wordsOf(component, useLanguage());
  const [state, isConcealed] = [useActorState(actor), useConcealed()];
  const leads = useStore(useAppStore().world.cell('actors', actor), leadsIn);
  const [outage, apiOutage, hasLostLease] = [useOutage(actor), useApiOutage(), useHasLostLease(actor)];
  // Without the API, no standby can take over.
  const problem = hasLostLease
    ? 'lostLease'
    : apiOutage && state === 'running' && leads === false
      ? 'noLease'
      : undefined;
  const room = width - SIDES - (useNumbersIn(actor).length > 0 ? NUMBER_WIDTH - 8 : 0);
  const title = textWidth(id) <= room + 2 ? id : short;
  const free = room - textWidth(title);
  const hasLongName = free < COUNTDOWN_WIDTH;
  // A lost leader counts down to the takeover. Once another instance leads, one word says enough.
  const failure =
    height >= (hasLongName ? HIGH : ROOMY) && outage?.untilUs !== undefined && !problem ? outage : undefined;
  const isWorking = state === 'running' && !problem && !failure;
  const version = useActorVersion(actor);
  const isLeader = isWorking && leads === true && !isConcealed;
  const isStandby = isWorking && leads === false && !isConcealed;
  // The tag leaves room for a number, so that it doesn't move when one comes.
  const hasTagInHead = isLeader && width - SIDES - NUMBER_WIDTH - textWidth(title) >= TAG_WIDTH;
  const bodyHeight = height - (height < ROOMY ? 17 : HEAD) - (isLeader && !hasTagInHead ? ROLE_HEIGHT : 0);
  const body = { width: width - SIDES, height: bodyHeight, queueHeight: pendingHeightIn(height) };
  return (
    <Card
      subject={actor}
      title={title}
      state={state}
      explainsState={!isWorking}
      hasLowHead
      asideWidth={
        (hasTagInHead ? TAG_WIDTH : failure && !hasLongName ? COUNTDOWN_WIDTH : 0) + (version ? VERSION_TAG_WIDTH : 0)
      }
      isAffected={problem !== undefined}
      width={width}
      height={height}
      className={classNames(
        'component--replica',
        hasLongName && 'component--long-name',
        isLeader && 'component--leader',
        isStandby && 'component--standby',
      )}
      aside={
        <>
          {hasTagInHead && <LeaderTag />}
          {version && free - (hasTagInHead ? TAG_WIDTH : 0) >= VERSION_TAG_WIDTH && (
            <VersionTag of={id} version={version} />
          )}
        </>
      }
    >
      {problem && <LeaseProblemNote problem={problem} isBrief={height < HIGH} />}
      {failure && <ComponentFailureStatus outage={failure} />}
      {state !== 'running' && !problem && !failure && (
        <p className="component__state" aria-hidden="true">
          {t(state)}
        </p>
      )}
      {isLeader && !hasTagInHead && <LeaderTag />}
      {isStandby && <Standby />}
      {isWorking && !isStandby && bodyHeight >= 15 && <Work actor={actor} role={role} {...body} />}
    </Card>
  );
});

/** Unlike a single instance, a standby lacks the Lease without having restarted. */
function LeaseProblemNote({ problem, isBrief }: { readonly problem: LeaseProblem; readonly isBrief: boolean }) {
  const { t } = useTexts('controlPlanes');
  if (isBrief || problem === 'lostLease') return <LeaseStatus problem={problem} isBrief={isBrief} />;
  return <p className="failure-status__plain tone--wait">{t('noLease')}</p>;
}

function Standby() {
  const { t } = useTexts('controlPlanes');
  return (
    <p className="component__line" title={t('standbyHelp')}>
      <b className="tag">{t('standby')}</b>
    </p>
  );
}
