import { useReactFlow } from '@xyflow/react';
import { AnimatePresence, domAnimation, LazyMotion, m, useIsPresent, useMotionValue } from 'framer-motion';
import { Box, Trash2 } from 'lucide-react';
import { useLayoutEffect, useMemo, useRef, type CSSProperties } from 'react';
import { carriesPod, legAt } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../registry/components/use-app-store.ts';
import { isPast, type Store } from '../../state/index.ts';
import { nameOf } from '../account/names.ts';
import { useStageValue } from '../account/useShownAction.ts';
import { classNames } from '../class-names.ts';
import { pathOf } from '../components/WiresNode.tsx';
import { bottomOf, type Point, type Rect } from '../layout/geometry.ts';
import { pointAlong, routeThrough, type Routes } from '../layout/route.ts';
import { cssColor, colorFor } from '../workload-colors.ts';
import { faceOf, roomIn, type Face } from './face.ts';
import { Lane } from './paths.ts';
import { breakOf, poseAt, type Journey } from './pose.ts';
import { travelersOf, travelUs, type Traveler } from './travelers.ts';

const ENTER = { type: 'spring', visualDuration: 0.2, bounce: 0.35 } as const;
const EXIT = { type: 'spring', visualDuration: 0.12, bounce: 0 } as const;

/** Changes when a traveler comes or goes, looks different, or learns more of its way. */
const signatureOf = (store: Store): string =>
  travelersOf(store)
    .map(({ id, count, isLead, phase, trip }) =>
      [
        id,
        count,
        isLead,
        phase,
        trip.legs.length,
        trip.deliveries.length,
        trip.failure?.atUs,
        legAt(trip, travelUs(store)),
      ].join(),
    )
    .join(' ');

/** The things that are on their way through the API server, each with its trail. */
export function Travelers({ routes }: { readonly routes: Routes }) {
  const store = useAppStore();
  useStageValue(signatureOf);
  const { scrubbing } = store.playback.getState();
  const travelers = travelersOf(store).map((traveler) => (
    <TravelerView key={traveler.id} traveler={traveler} routes={routes} />
  ));
  return (
    <LazyMotion features={domAnimation} strict>
      <div className="travelers" aria-hidden="true">
        {scrubbing ? travelers : <AnimatePresence initial={false}>{travelers}</AnimatePresence>}
      </div>
    </LazyMotion>
  );
}

function TravelerView({ traveler, routes }: { readonly traveler: Traveler; readonly routes: Routes }) {
  const { t } = useTexts('mechanism');
  const store = useAppStore();
  const { trip, delivery, isLead, phase } = traveler;
  const face = faceOf(traveler, roomIn(routes.layout), t);
  const { width, height } = face;
  const server = legAt(trip, travelUs(store)) >= 2 ? trip.legs[2]!.to : trip.legs[0]!.to;
  const lane = useMemo(() => new Lane(routes, server, { width, height }), [routes, server, width, height]);
  const { ref, x, y, trail, ahead } = usePose(traveler, lane);
  const isPresent = useIsPresent();
  const { playback } = store;
  const isAnimated = !playback.getState().scrubbing && !(isPast(playback.getState()) && phase === 'stopped');
  const broken =
    (phase === 'failing' || phase === 'stopped') &&
    breakOf({ trip, delivery, lane, origin: undefined, target: undefined });
  const color = face.version === undefined ? undefined : cssColor(colorFor(store.world, face.version));
  return (
    <>
      <svg ref={ref} className="travelers__ways" width={1} height={1}>
        {isPresent && isLead && <Author routes={routes} actor={trip.legs[0]!.from} />}
        {isPresent && isLead && !broken && <m.path className="travelers__ahead" d={ahead} />}
        {isPresent && isLead && <m.path className="travelers__trail" d={trail} />}
        {isPresent && broken && <Break points={broken} lane={lane.rect} />}
      </svg>
      <m.div
        className={classNames(
          'traveler',
          `traveler--${face.shape}`,
          `traveler--${phase}`,
          face.isSmall && 'traveler--small',
          !isLead && 'traveler--minor',
          traveler.count > 1 && 'traveler--group',
        )}
        data-traveler={phase === 'stopped' ? undefined : phase === 'unnamed' ? face.title : nameOf(trip.key)}
        style={{
          x,
          y,
          width,
          height,
          left: -width / 2,
          top: -height / 2,
          ...({ '--workload': color } as CSSProperties),
        }}
        initial={isAnimated && { scale: 0.5, opacity: 0.4 }}
        animate={{ scale: 1, opacity: 1, transition: ENTER }}
        exit={{ scale: 0.8, opacity: 0, transition: EXIT }}
      >
        <FaceText face={face} />
      </m.div>
    </>
  );
}

function FaceText({ face: { shape, title, suffix, note, isSmall } }: { readonly face: Face }) {
  const Icon = shape === 'deletion' ? Trash2 : shape === 'outline' || shape === 'solid' ? Box : undefined;
  return (
    <>
      {title && (
        <span className="traveler__title">
          {Icon && <Icon size={isSmall ? 12 : 15} />}
          <b>{title}</b>
          {suffix && <span className="traveler__suffix">{suffix}</span>}
        </span>
      )}
      {note && <span className="traveler__note">{note}</span>}
    </>
  );
}

/** Outlines the card of the component that sent the traveler. */
function Author({ routes, actor }: { readonly routes: Routes; readonly actor: string }) {
  const card = routes.cardOf(actor);
  return card && <rect className="travelers__author" {...card} rx={Math.min(9, card.height / 2)} />;
}

/** The part of the way that a message couldn't take, with a cross where it fails. */
function Break({ points, lane }: { readonly points: readonly Point[]; readonly lane: Rect }) {
  if (points.length < 2) return null;
  const route = routeThrough(points);
  // A node's wire has a label in its middle, so the cross is where it leaves the lane.
  const exit =
    points.at(-1)!.y > bottomOf(lane) && points[0]!.y < bottomOf(lane)
      ? points.findLast(({ y }) => y === bottomOf(lane))
      : undefined;
  const { x, y } = exit ? { x: exit.x, y: exit.y + 4 } : pointAlong(route, 1 - 7 / Math.max(7, route.lengths.at(-1)!));
  return (
    <g className="travelers__break">
      <path d={pathOf(exit ? points.slice(0, points.indexOf(exit) + 1) : points)} />
      <circle cx={x} cy={y} r={7} />
      <path className="travelers__cross" d={`M${x - 3} ${y - 3}l6 6m0 -6l-6 6`} />
    </g>
  );
}

/** Feeds the traveler's position at the time being viewed into motion values, without rendering. */
function usePose({ trip, delivery }: Traveler, lane: Lane) {
  const store = useAppStore();
  const { screenToFlowPosition } = useReactFlow();
  const ref = useRef<SVGSVGElement>(null);
  const [x, y, trail, ahead] = [useMotionValue(0), useMotionValue(0), useMotionValue(''), useMotionValue('')];
  /** The last known places, which stay when their elements are gone. */
  const places = useRef<Pick<Journey, 'origin' | 'target'>>({ origin: undefined, target: undefined });
  const isPresent = useIsPresent();
  useLayoutEffect(() => {
    if (!isPresent) return undefined;
    const find = (target: string): Point | undefined => {
      const element = ref.current
        ?.closest('.react-flow')
        ?.querySelector(`[data-target="${CSS.escape(target)}"]:not(.slot)`);
      const box = element?.getBoundingClientRect();
      return box && box.width > 0
        ? screenToFlowPosition({ x: box.x + box.width / 2, y: box.y + box.height / 2 })
        : undefined;
    };
    const update = (): void => {
      const us = travelUs(store);
      const [leg, { from }] = [legAt(trip, us), trip.legs[0]!];
      const isBinding = trip.cargo.type === 'binding';
      if (leg === 0 && (isBinding || from.endsWith('/kubelet')))
        places.current = { ...places.current, origin: find(isBinding ? `object ${trip.key}` : `actor ${from}`) };
      const isAtPod = carriesPod(trip) && !delivery?.to.endsWith('/kube-controller-manager');
      if (delivery && (isAtPod || delivery.to.endsWith('/kube-proxy')))
        places.current = { ...places.current, target: find(isAtPod ? `object ${trip.key}` : `actor ${delivery.to}`) };
      const pose = poseAt({ trip, delivery, lane, ...places.current }, us);
      x.set(pose.at.x);
      y.set(pose.at.y);
      trail.set(pathOf(pose.trail));
      ahead.set(pathOf(pose.ahead));
    };
    update();
    return store.playback.subscribe(update);
  }, [store, trip, delivery, lane, isPresent, screenToFlowPosition, x, y, trail, ahead]);
  return { ref, x, y, trail, ahead };
}
