import type { Node, NodeProps } from '@xyflow/react';
import { Split } from 'lucide-react';
import { memo, useContext, type KeyboardEvent, type MouseEvent, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { useInspection } from '../../kit/components/use-inspection.ts';
import { useAppStore } from '../../state/index.ts';
import { lazy } from '../../ui/lazy.tsx';
import { FOLDED_BAR } from '../steps/numbers.ts';
import { NUMBER_WIDTH, StepNumbers, useNumbersIn } from '../steps/StepNumbers.tsx';
import { classNames } from '../../ui/class-names.ts';
import { LatestDecision } from '../decisions/LatestDecision.tsx';
import { useIsEtcdDown } from '../../kit/failures/useOutage.ts';
import { lookCloser } from '../../kit/gestures/actions.ts';
import { useInteractions } from '../interactions/interactions-context.ts';
import { targetAttribute } from '../../kit/gestures/targets.ts';
import { actorOf, isEtcd, isExternalEtcd, parseCardId } from '../layout/control-plane.ts';
import { type Rect, rightOf, styleOf } from '../../kit/look/geometry.ts';
import type { Layout } from '../layout/layout.ts';
import { placeOf } from '../layout/route.ts';
import { InvolvedContext } from '../involved.ts';
import { FoldContext } from '../useFold.ts';
import { useHidden } from '../useHidden.ts';
import { ApiServerBar } from './ApiServerBar.tsx';
import { ComponentCard } from './ComponentCard.tsx';
import { ControlPlaneHeader } from './ControlPlaneHeader.tsx';
import { Grip } from './Grip.tsx';
import { OffCard } from './OffCard.tsx';
import { useActorState, useIsHighlighted, useSelected } from './useActor.ts';

const loadReplicated = () => import('./replicated.ts');
const EtcdGroup = lazy(async () => (await loadReplicated()).EtcdGroup);
const EtcdMemberCard = lazy(async () => (await loadReplicated()).EtcdMemberCard);
const ReplicaCard = lazy(async () => (await loadReplicated()).ReplicaCard);
const ServerLinks = lazy(async () => (await loadReplicated()).ServerLinks);
const Quorum = lazy(async () => (await loadReplicated()).Quorum);

const BALANCER = 'outside/load-balancer';

/** The control plane: a frame with its components, or one bar with its latest decision. */
export const ControlPlaneNode = memo(function ControlPlaneNode({
  data: { layout, keys },
}: NodeProps<Node<{ readonly layout: Layout; readonly keys: string }>>) {
  const { t } = useTexts('stage');
  const { folded, frame, notch, title, servers, machines, pending } = layout;
  const numbers = Math.min(useNumbersIn(FOLDED_BAR).length, Math.floor(frame.width / 150)) * NUMBER_WIDTH;
  const isEmpty = useIsEmpty(layout);
  const off = useStore(useAppStore().world.poweredOff.cell(''));
  const isOff = servers.length === 1 && off.includes(servers[0]!.machine);
  const setFold = useContext(FoldContext);
  const { readOnly } = useInteractions();
  const named = useStore(useAppStore().highlight, ({ shown }) => shown.includes('control-plane'));
  const openView = (): void => {
    if (!readOnly) lookCloser({ kind: 'actor', key: `${servers[0]!.machine}/kube-apiserver` });
  };
  const toggle = ({ detail }: MouseEvent): void => {
    setFold(folded ? 'open' : 'folded');
    if (detail === 1) onSecondClick(openView);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.target !== event.currentTarget || (event.key !== 'Enter' && event.key !== ' ')) return;
    event.preventDefault();
    if (event.key === 'Enter') openView();
    else setFold(folded ? 'open' : 'folded');
  };
  return (
    <div
      className={classNames(
        'control-plane',
        folded && 'control-plane--folded',
        isOff && 'control-plane--off',
        (layout.subject ?? layout.cloud?.band) && 'control-plane--continued',
      )}
      role="group"
      aria-label={t('controlPlane')}
      aria-description={t('fold.keys')}
      tabIndex={0}
      onKeyDown={onKeyDown}
    >
      <div
        className={classNames('control-plane__frame', folded && 'control-plane__ground', named && 'is-named')}
        style={styleOf(frame)}
        data-part={isEmpty ? undefined : 'control-plane'}
        {...(folded ? { onClick: toggle } : { onDoubleClick: openView })}
      >
        {notch && <Ground frame={frame} notch={notch} isEmpty={isEmpty} />}
        {folded && !isOff && (
          <LatestDecision left={rightOf(title)} pendingWidth={pending.width} right={numbers + 12}>
            {servers.length > 1 && <Quorum width={frame.width - title.width - numbers - 20} hasName />}
          </LatestDecision>
        )}
        {!isOff && <StepNumbers header={FOLDED_BAR} room={numbers} />}
      </div>
      {machines.map((rect, index) => (
        <div key={rect.x} className={outlineClass(off.includes(servers[index]!.machine))} style={styleOf(rect)} />
      ))}
      <ControlPlaneHeader layout={layout} keys={keys} onToggle={toggle} />
      {/* What the user is working with must not fold away. */}
      <div onClickCapture={() => setFold('open')}>{!folded && <Components layout={layout} off={off} />}</div>
    </div>
  );
});

const outlineClass = (isOff: boolean) => classNames('control-plane__machine', isOff && 'control-plane__machine--off');

/** The radius of the notch's corner, in pixels. */
const CORNER = 10;

/** The frame's shape, as boxes with even corners, which the static picture can stretch and an export can draw. */
function Ground({ frame, notch, isEmpty }: { readonly frame: Rect; readonly notch: Rect; readonly isEmpty: boolean }) {
  const { t } = useTexts('stage');
  const upper = { ...frame, height: notch.y };
  const corner = { x: notch.width - CORNER, y: notch.y - 1, width: CORNER + 1, height: CORNER + 1 };
  return (
    <>
      <i className="control-plane__ground" style={styleOf(upper)} />
      <i
        className="control-plane__ground"
        style={styleOf({ ...frame, x: notch.width, width: frame.width - notch.width })}
      />
      <i className="control-plane__ground control-plane__ground--seam" style={styleOf(upper)} />
      <i className="control-plane__corner" style={styleOf(corner)} />
      {/* As a question's answer, this leaves out kubectl, which can be another. */}
      {isEmpty && (
        <p className="control-plane__purpose" style={styleOf(upper)} data-part="control-plane">
          {t('controlPlanePurpose')}
        </p>
      )}
    </>
  );
}

/** Whether a step hides everything in the open frame. */
function useIsEmpty({ folded, cards, servers }: Layout): boolean {
  const actors = ['kube-apiserver', ...cards.keys()].filter((id) => id !== 'kubectl').map((id) => actorOf(id, servers));
  return actors.every(useHidden()) && !folded;
}

/** Runs `action` if the next click completes a double-click. The first one has changed what is under the pointer. */
function onSecondClick(action: () => void): void {
  const listener = (event: globalThis.MouseEvent): void => {
    if (event.detail !== 2) return;
    event.stopPropagation();
    action();
  };
  addEventListener('click', listener, { capture: true, once: true });
}

/** `off` has the names of the machines without power. */
function Components({ layout, off }: { readonly layout: Layout; readonly off: readonly string[] }) {
  const { cards, servers, balancer, etcdGroup } = layout;
  const replicated = servers.length > 1;
  const inside = [...cards].filter(([id]) => !['kubectl', 'control-plane'].includes(parseCardId(id).process));
  return (
    <>
      {etcdGroup && <EtcdGroup group={etcdGroup} />}
      {replicated && <ServerLinks layout={layout} />}
      {inside.map(([id, rect]) => {
        const actor = actorOf(id, servers);
        const Powered = etcdGroup && isEtcd(id) ? EtcdMemberCard : replicated ? ReplicaCard : ComponentCard;
        const View = !isExternalEtcd(id) && off.includes(placeOf(actor).machine) ? OffCard : Powered;
        return (
          <Actor key={id} id={actor} label={replicated && !isExternalEtcd(id) ? actor : id} rect={rect}>
            <View actor={actor} width={rect.width} height={rect.height} isClosed={layout.closed?.includes(id)} />
          </Actor>
        );
      })}
      {servers.map((server) => {
        const actor = `${server.machine}/kube-apiserver`;
        return (
          <Actor key={actor} id={actor} label={replicated ? actor : 'kube-apiserver'} rect={server.rect}>
            <ApiServerBar server={server} replicated={replicated} />
          </Actor>
        );
      })}
      {balancer && (
        <Actor id={BALANCER} label="load-balancer" rect={balancer}>
          <LoadBalancer />
        </Actor>
      )}
    </>
  );
}

interface ActorProps {
  readonly id: string;
  readonly label: string;
  readonly rect: Rect;
  readonly children: ReactNode;
}

/** Positions a component in the frame as a focusable group. It fades while a guide step is about something else. */
export function Actor({ id, label, rect, children }: ActorProps) {
  const faded = useStore(
    useAppStore().storyPlayer.state,
    ({ scene }) => scene !== null && !scene.subjects.includes(id),
  );
  const named = useIsHighlighted(id);
  const isRunning = useActorState(id) === 'running';
  const involved = useContext(InvolvedContext).includes(id);
  if (useHidden()(id)) return null;
  return (
    <div
      className={classNames('control-plane__actor nopan', named ? 'is-named' : faded && !involved && 'is-faded')}
      style={styleOf(rect)}
      role="group"
      aria-label={label}
      aria-keyshortcuts="Enter P Shift+F10"
      tabIndex={0}
      {...targetAttribute({ kind: 'actor', key: id })}
    >
      {children}
      {isRunning && id !== BALANCER && <Grip hint="grip" />}
    </div>
  );
}

function LoadBalancer() {
  const { t } = useTexts('stage');
  const { servers = [] } = useInspection(BALANCER, 'load-balancer') ?? {};
  const up = servers.filter((server) => server.up).length;
  const isEtcdDown = useIsEtcdDown();
  return (
    <div className={classNames('card balancer', useSelected(BALANCER) && 'is-selected')}>
      <Split size={15} aria-hidden="true" />
      <b>{t('balancer')}</b>
      <span className={up < servers.length || isEtcdDown ? 'tone--bad' : undefined}>
        {t(isEtcdDown ? 'balancerNoQuorum' : 'balancerUp', { up, of: servers.length })}
      </span>
    </div>
  );
}
