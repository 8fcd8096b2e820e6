import type { Node, NodeProps } from '@xyflow/react';
import { Database } from 'lucide-react';
import { memo, type ComponentType } from 'react';
import { useStore } from 'zustand';
import { useLanguage } from '../../i18n/index.ts';
import { componentOf, wordsOf } from '../../registry/components/index.ts';
import { useAppStore } from '../../registry/components/use-app-store.ts';
import { useConcealed } from '../../state/index.ts';
import { classNames } from '../class-names.ts';
import { ComponentFailureStatus } from '../failures/ComponentFailureStatus.tsx';
import { useOutage } from '../failures/useOutage.ts';
import type { BodyProps } from '../decisions/body.tsx';
import { ControllerBody } from '../decisions/ControllerBody.tsx';
import { EtcdWrite } from '../decisions/EtcdWrite.tsx';
import { SchedulerBody } from '../decisions/SchedulerBody.tsx';
import { DesiredState } from '../desired-state/DesiredState.tsx';
import { PENDING_MIN_CARD } from '../layout/layout.ts';
import { placeOf } from '../layout/route.ts';
import { Card, Crown, ROOMY, TWO_LINES } from './Card.tsx';
import { useActorState } from './useActor.ts';
import { useActorVersion, VERSION_TAG_WIDTH, VersionTag } from './VersionTag.tsx';

export interface ComponentCardProps {
  readonly actor: string;
  readonly width: number;
  readonly height: number;
  /** Whether there are several instances, one of which is the leader. */
  readonly replicated?: boolean;
}

/** The width of a character in a card's title, in pixels. */
const CHARACTER_WIDTH = 7.5;

/** The height of a card that has room for its name and a failure's status. */
const THREE_LINES = 50;
/** A low card of this width has etcd's name beside the desired state, which then gets the whole height. */
const BESIDE_WIDTH = 150;

/** The components whose cards show their decisions. */
const bodies: Readonly<Partial<Record<string, ComponentType<BodyProps>>>> = {
  'kube-scheduler': SchedulerBody,
  'kube-controller-manager': ControllerBody,
};

/** A client of the API server: its name, its role and what it is doing. */
export const ComponentCard = memo(function ComponentCard({ actor, width, height, replicated }: ComponentCardProps) {
  const component = componentOf(placeOf(actor).component)!;
  const { id, Now, Aside } = component;
  const { role, short = id } = wordsOf(component, useLanguage());
  const state = useActorState(actor);
  const leads = useLeads(actor);
  const detailed = useStore(useAppStore().settings, ({ instruments }) => instruments);
  const outage = useOutage(actor);
  const failure = !replicated && height >= THREE_LINES ? outage : undefined;
  const elected = replicated ? leads : undefined;
  // While decisions are concealed, the card's body would wrongly report a healthy state.
  const isConcealed = useConcealed();
  const Body = state === 'running' && !isConcealed ? bodies[id] : undefined;
  const sharesHead = useHasPending(id === 'kube-scheduler' && !replicated && height < PENDING_MIN_CARD);
  const isStore = id === 'etcd';
  const isBeside = isStore && !failure && state === 'running' && height < 80 && width >= BESIDE_WIDTH;
  const bodyHeight = isBeside ? height - 2 : height < TWO_LINES ? 0 : height - (height < ROOMY ? 19 : 31);
  const hasText = height >= TWO_LINES || width >= 200;
  const version = useActorVersion(actor);
  const hasTag = version && !sharesHead && short.length * CHARACTER_WIDTH + 22 + VERSION_TAG_WIDTH <= width;
  const besideTitle = (failure ? 60 : 22) + (hasTag ? VERSION_TAG_WIDTH : 0);
  return (
    <Card
      subject={actor}
      title={id.length * CHARACTER_WIDTH + besideTitle <= width && !sharesHead ? id : short}
      state={component.always ? 'running' : state}
      explainsState={failure !== undefined}
      width={width}
      height={height}
      icon={isStore && <Database size={isBeside ? 20 : 14} aria-hidden="true" />}
      className={classNames(
        elected !== undefined && (elected ? 'card--leader' : 'card--standby'),
        isBeside && 'card--beside',
      )}
      aside={
        <>
          {elected && <Crown />}
          {!elected && isStore && !isBeside && <EtcdWrite role={role} narrow={width < 310} />}
          {!elected && !hasTag && detailed && Aside && !isBeside && width >= 300 && <Aside actor={actor} />}
          {hasTag && <VersionTag of={id} version={version} />}
        </>
      }
    >
      {failure && <ComponentFailureStatus outage={failure} />}
      {!failure && isStore && <DesiredState width={isBeside ? width - 46 : width} height={bodyHeight} />}
      {!failure &&
        !isStore &&
        hasText &&
        !replicated &&
        (Body ? (
          <Body role={role} height={bodyHeight} />
        ) : (
          <p className="card__line">{Now && !isConcealed ? <Now actor={actor} role={role} /> : role}</p>
        ))}
    </Card>
  );
});

/** A component outside the control plane's frame. */
export const ComponentNode = ({ data }: NodeProps<Node<Omit<ComponentCardProps, never>>>) => (
  <ComponentCard {...data} />
);

/** Whether there are pods without a node, if that matters. A small scheduler card has them beside its name. */
const useHasPending = (matters: boolean): boolean =>
  useStore(useAppStore().world.podsByNode.cell(''), (keys) => matters && keys.length > 0);

/** Whether an instance holds the leader Lease. Undefined if the component has no leader election. */
const useLeads = (actor: string): boolean | undefined =>
  useStore(useAppStore().world.cell('actors', actor), (record) => {
    const { inspection } = record ?? {};
    return inspection && 'leader' in inspection ? inspection.leader === true : undefined;
  });
