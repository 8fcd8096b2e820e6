import { AnimatePresence, useIsPresent } from 'framer-motion';
import { useMemo } from 'react';
import { legAt } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { type Store, useAppStore } from '../../state/index.ts';
import { useStageValue } from '../../kit/steps/useShownAction.ts';
import { pathOf } from '../components/WiresNode.tsx';
import { bottomOf, type Point, type Rect } from '../../kit/look/geometry.ts';
import { pointAlong, routeThrough, type Routes } from '../layout/route.ts';
import { faceOf, roomIn } from './face.ts';
import { Lane } from './paths.ts';
import { breakOf } from './pose.ts';
import { TravelerCard } from './TravelerCard.tsx';
import { travelersOf, travelUs, type Traveler } from '../../kit/steps/travelers.ts';
import { usePose } from './usePose.ts';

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
    <div className="travelers" aria-hidden="true">
      {scrubbing ? travelers : <AnimatePresence initial={false}>{travelers}</AnimatePresence>}
    </div>
  );
}

function TravelerView({ traveler, routes }: { readonly traveler: Traveler; readonly routes: Routes }) {
  const { t } = useTexts('mechanism');
  const store = useAppStore();
  const { trip, isLead, phase } = traveler;
  const face = faceOf(traveler, roomIn(routes.layout), t);
  const { width, height } = face;
  const server = legAt(trip, travelUs(store)) >= 2 ? trip.legs[2]!.to : trip.legs[0]!.to;
  const lane = useMemo(() => new Lane(routes, server, { width, height }), [routes, server, width, height]);
  const { ways, place } = usePose(traveler, lane);
  const isPresent = useIsPresent();
  const broken = (phase === 'failing' || phase === 'stopped') && breakOf(trip, lane);
  return (
    <>
      <svg ref={ways} className="travelers__ways" data-lead={isLead || undefined} width={1} height={1}>
        {isPresent && isLead && !broken && <path className="travelers__ahead" />}
        {isPresent && phase !== 'stopped' && <path className="travelers__trail" />}
        {isPresent && broken && <Break points={broken} lane={lane.rect} />}
      </svg>
      <div ref={place} className="travelers__place" data-lead={isLead || undefined}>
        <TravelerCard traveler={traveler} face={face} />
      </div>
    </>
  );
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
  const { x, y } = exit ? { x: exit.x, y: exit.y + 2 } : pointAlong(route, 1 - 7 / Math.max(7, route.lengths.at(-1)!));
  return (
    <g className="travelers__break">
      <path d={pathOf(exit ? points.slice(0, points.indexOf(exit) + 1) : points)} />
      <circle cx={x} cy={y} r={7} />
      <path className="travelers__cross" d={`M${x - 3} ${y - 3}l6 6m0 -6l-6 6`} />
    </g>
  );
}
