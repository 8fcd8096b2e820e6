import { memo, type ComponentType } from 'react';
import { useStore } from 'zustand';
import { useLanguage } from '../../i18n/index.ts';
import { componentOf, wordsOf } from '../../kit/components/index.ts';
import { useAppStore, useConcealed } from '../../state/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { LeaseStatus, useLeaseProblem } from '../failures/AffectedStatus.tsx';
import { ComponentFailureStatus } from '../failures/ComponentFailureStatus.tsx';
import { useOutage } from '../../kit/failures/useOutage.ts';
import { phraseWidth, ROLE_HEIGHT, useHidesRoles, type BodyProps } from '../decisions/body.tsx';
import { ControllerBody } from '../decisions/ControllerBody.tsx';
import { EtcdWrite } from '../decisions/EtcdWrite.tsx';
import { SchedulerBody } from '../decisions/SchedulerBody.tsx';
import { DesiredState } from '../desired-state/DesiredState.tsx';
import { pendingHeightIn } from '../layout/layout.ts';
import { placeOf } from '../layout/route.ts';
import { textWidth } from '../../kit/look/text-width.ts';
import { Card, CARD_HEAD, ROOMY, sidesOf, TWO_LINES } from './Card.tsx';
import { useActorState } from './useActor.ts';
import { useActorVersion, VERSION_TAG_WIDTH, VersionTag } from './VersionTag.tsx';
import { Slot } from '../../feature-api/Slot.tsx';
import { NUMBER_WIDTH, useNumbersIn } from '../steps/StepNumbers.tsx';
import { usePlayedCards } from '../played-cards.ts';

export interface ComponentCardProps {
  readonly actor: string;
  readonly width: number;
  readonly height: number;
  /** See `ControlPlane.closed`. */
  readonly isClosed?: boolean | undefined;
}

/** From this height, a low card has two lines under its name. */
const WRAPS = 46;
/** A roomy card's padding above its name and under its body, together. */
const PADDING = 7;
/** The height in which etcd has room for its role and three lines. */
const WITH_ROLE = 72 + ROLE_HEIGHT;
/** The height of a card that has room for its name and a failure's status. */
const THREE_LINES = 50;
/** A low card of this width has etcd's name beside the desired state, which then gets the whole height. */
const BESIDE_WIDTH = 150;

/** From this height, a phone's card has two rows of workloads under its name. */
const TWO_ROWS = 67;

/** The components whose cards show their decisions. */
const bodies: Readonly<Partial<Record<string, ComponentType<BodyProps>>>> = {
  'kube-scheduler': SchedulerBody,
  'kube-controller-manager': ControllerBody,
};

/** Whether a card has room below its name for a sentence of about 60 characters. */
const fitsSentence = (width: number, height: number): boolean =>
  height >= ROOMY && Math.floor((height - CARD_HEAD) / 15) * (width - sidesOf(height)) >= 480;

export const ComponentCard = (props: ComponentCardProps) =>
  usePlayedCards()?.[placeOf(props.actor).component] ? (
    <Slot name="playedCard" {...props} />
  ) : (
    <WorkingCard {...props} />
  );

/** Whether a card has too little height for rows under its name. */
const isLow = ({ height, isClosed }: ComponentCardProps): boolean => height < (isClosed === undefined ? 80 : TWO_ROWS);

/** A client of the API server: its name, its role and what it is doing. */
const WorkingCard = memo(function WorkingCard(props: ComponentCardProps) {
  const { actor, width, height, isClosed } = props;
  const component = componentOf(placeOf(actor).component)!;
  const { id, Aside } = component;
  const { role, short = id } = wordsOf(component, useLanguage());
  const state = useActorState(actor);
  const detailed = useStore(useAppStore().settings, ({ instruments }) => instruments);
  const outage = useOutage(actor);
  const failure = height >= TWO_LINES ? outage : undefined;
  const problem = useLeaseProblem(actor);
  const hasPending = useHasPending(id === 'kube-scheduler');
  const sharesHead = hasPending && pendingHeightIn(height, isClosed) === 0;
  const hasNumbers = useNumbersIn(actor).length > 0;
  const isStore = id === 'etcd';
  const isBeside = isStore && !failure && state === 'running' && isLow(props) && width >= BESIDE_WIDTH;
  const bodyHeight = isBeside ? height - 2 : height < TWO_LINES ? 0 : height - (height < ROOMY ? 19 : CARD_HEAD);
  const hasText = height >= TWO_LINES || width >= 200;
  const version = useActorVersion(actor);
  const innerWidth = width - sidesOf(height);
  const hasTag = version && !sharesHead && textWidth(short) + VERSION_TAG_WIDTH <= innerWidth;
  const asideWidth = failure?.untilUs && !problem ? 38 : hasTag ? VERSION_TAG_WIDTH : 0;
  const titleWidth = innerWidth - asideWidth - (hasNumbers && !isClosed ? NUMBER_WIDTH : 0);
  const title = textWidth(id) <= titleWidth + 4 && !sharesHead && (failure || state === 'running') ? id : short;
  const hasRole = bodyHeight >= WITH_ROLE;
  const numbersHeight = isClosed && hasNumbers ? NUMBER_WIDTH : 0;
  const isPuzzle = useHidesRoles();
  return (
    <Card
      subject={actor}
      title={title}
      purpose={isPuzzle ? '' : role}
      asideWidth={sharesHead ? width : asideWidth}
      state={state}
      explainsState={failure !== undefined}
      isAffected={problem !== undefined}
      width={width}
      height={height}
      isClosed={isClosed}
      icon={isBeside || sharesHead ? null : undefined}
      className={classNames(isBeside && 'component--beside', height >= WRAPS && 'component--wraps')}
      aside={
        <>
          {isStore && !isBeside && !hasRole && width >= 220 && <EtcdWrite actor={actor} role={role} narrow />}
          {!hasTag && detailed && Aside && !isBeside && width >= 300 && <Aside actor={actor} />}
          {hasTag && <VersionTag of={id} version={version} />}
        </>
      }
    >
      {failure && problem && <LeaseStatus problem={problem} isBrief={!fitsSentence(width, height)} />}
      {failure && !problem && <ComponentFailureStatus outage={failure} isBrief={height < THREE_LINES || isPuzzle} />}
      {!failure && isStore && !isBeside && hasRole && <EtcdWrite actor={actor} role={role} narrow={width < 280} />}
      {!failure && isStore && (
        <DesiredState
          isBeside={isBeside}
          spareHeight={isBeside || hasTag || detailed || height < ROOMY ? 0 : PADDING + (hasRole ? ROLE_HEIGHT : 0)}
          width={isBeside ? width - 40 : width}
          height={bodyHeight - numbersHeight - (hasRole && !isBeside ? ROLE_HEIGHT : 0)}
        />
      )}
      {!failure && !isStore && hasText && !(isClosed && hasPending) && (
        <Work
          {...{ actor, role, isClosed }}
          width={innerWidth}
          height={bodyHeight - numbersHeight}
          queueHeight={pendingHeightIn(height)}
        />
      )}
    </Card>
  );
});

/** A component's decisions, or else a line about what it does. */
export function Work(props: BodyProps) {
  const { actor } = props;
  const component = componentOf(placeOf(actor).component)!;
  const { id, Now } = component;
  const { shortRole = props.role } = wordsOf(component, useLanguage());
  const role = props.height < ROOMY && phraseWidth(props.role) > props.width ? shortRole : props.role;
  const state = useActorState(actor);
  // While decisions are concealed, the card's body would wrongly report a healthy state.
  const isConcealed = useConcealed();
  const Body = state === 'running' && !isConcealed ? bodies[id] : undefined;
  if (Body) return <Body {...props} />;
  return <p className="component__line">{Now && !isConcealed ? <Now actor={actor} role={role} /> : role}</p>;
}

/** Whether there are pods without a node, if that matters. A small scheduler card has them beside its name. */
const useHasPending = (matters: boolean): boolean =>
  useStore(useAppStore().world.podsByNode.cell(''), (keys) => matters && keys.length > 0);
