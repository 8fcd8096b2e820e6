import type { MessageRecord } from '../../../protocol/index.ts';
import { useTexts, type Translate } from '../../i18n/index.ts';
import { type Store, useAppStore } from '../../state/index.ts';
import { pathOf } from '../components/WiresNode.tsx';
import { bottomOf, clamp, type Point } from '../../kit/look/geometry.ts';
import type { Routes } from '../layout/route.ts';
import { textWidth } from '../../kit/look/text-width.ts';
import { labelOf } from '../messages/message-label.ts';
import { Lane } from '../travel/paths.ts';
import { poseAt } from '../travel/pose.ts';
import { travelersOf, travelUs } from '../../kit/steps/travelers.ts';
import { arrowsOf } from './step-arrows.ts';
import { useStageValue } from '../../kit/steps/useShownAction.ts';

interface StepMessagesProps {
  readonly messages: readonly MessageRecord[];
  readonly routes: Routes;
}

function headOf(points: readonly Point[]): string {
  const [from, { x, y }] = [points.at(-2)!, points.at(-1)!];
  const [dx, dy] = [Math.sign(x - from.x) * 6, Math.sign(y - from.y) * 6];
  return pathOf([
    { x: x - dx - dy, y: y - dy + dx },
    { x, y },
    { x: x - dx + dy, y: y - dy - dx },
  ]);
}

const KINDS = [
  'Pod',
  'Node',
  'Deployment',
  'ReplicaSet',
  'StatefulSet',
  'DaemonSet',
  'Job',
  'Service',
  'EndpointSlice',
];

/** A watch event's method is its type and its resource, such as `MODIFIED pods`. */
function watchText({ method }: MessageRecord, t: Translate<'mechanism'>): string {
  const [type, resource = ''] = method.split(' ');
  const kind = KINDS.find((name) => `${name.toLowerCase()}s` === resource) ?? resource;
  return t(`watched.${type as 'ADDED' | 'MODIFIED' | 'DELETED'}`, { kind, defaultValue: method });
}

/** Half the width of a wide traveler, in stage pixels. */
const TRAVELER_REACH = 75;
/** On a narrower stage, in stage pixels, a row of labels beside a traveler would cover the actor's decision. */
const LEAST_WIDTH = 560;

/** The center of a row of labels that is `width` wide: near `x`, and beside a traveler that is in the lane. */
function besideTraveler(store: Store, routes: Routes, x: number, width: number): number {
  const { trip, delivery } = travelersOf(store)[0]!;
  const lane = new Lane(routes, trip.legs[0]!.to, { width: 0, height: 0 });
  const { at } = poseAt({ trip, delivery, lane, origin: undefined, target: undefined }, travelUs(store));
  const reach = width / 2 + TRAVELER_REACH;
  if (at.y > bottomOf(lane.rect) || Math.abs(at.x - x) > reach) return x;
  return at.x < routes.layout.width / 2 ? at.x + reach : at.x - reach;
}

/**
 * The messages of the selected step: what its actor heard through its watch, and what it wrote. A traveler's trail
 * takes the place of their arrows, and their labels then share a row.
 */
export function StepMessages({ messages, routes }: StepMessagesProps) {
  const { t } = useTexts('mechanism');
  const store = useAppStore();
  const hasTraveler = useStageValue((page) => page.stepView.moment !== undefined && travelersOf(page).length > 0);
  const arrows = arrowsOf(messages, routes, hasTraveler).map((arrow) => {
    const { message, about } = arrow;
    const text = message.kind === 'watch' ? watchText(message, t) : labelOf({ ...message, about }, t);
    return { ...arrow, text, width: textWidth(text, { bold: false }) + 20 };
  });
  const hasRoom = arrows.length > 0 && routes.layout.width >= LEAST_WIDTH;
  const rows = !hasTraveler ? arrows.map((arrow) => [arrow]) : hasRoom ? [arrows] : [];
  return (
    <>
      <svg className="step-messages" width={1} height={1} aria-hidden="true">
        {arrows.map(
          ({ points, message }) =>
            points.length > 1 &&
            !hasTraveler && (
              <g key={message.id} className={`step-messages__${message.kind}`}>
                <path d={pathOf(points)} />
                <path className="step-messages__head" d={headOf(points)} />
              </g>
            ),
        )}
      </svg>
      {rows.map((row) => {
        const { x, y } = row[0]!.labelAt;
        const width = Math.min(
          routes.layout.width,
          row.reduce((sum, label) => sum + label.width, 0),
        );
        const center = hasTraveler ? besideTraveler(store, routes, x, width) : x;
        const left = clamp(center, width / 2, routes.layout.width - width / 2);
        return (
          <span key={row[0]!.message.id} className="step-messages__row" style={{ left, top: y, maxWidth: width }}>
            {row.map(({ message, text }) => (
              <span key={message.id} className={`tag tone--wait step-messages__label step-messages__${message.kind}`}>
                {text}
              </span>
            ))}
          </span>
        );
      })}
    </>
  );
}
