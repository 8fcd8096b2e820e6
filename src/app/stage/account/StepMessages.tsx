import type { MessageRecord } from '../../../protocol/index.ts';
import { useTexts, type Translate } from '../../i18n/index.ts';
import { pathOf } from '../components/WiresNode.tsx';
import { clamp, type Point } from '../layout/geometry.ts';
import { textWidth } from '../layout/names.ts';
import type { Routes } from '../layout/route.ts';
import { labelOf } from '../messages/message-label.ts';
import { arrowsOf } from './step-arrows.ts';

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

/** The messages of the selected step: what its actor heard through its watch, and what it wrote. */
export function StepMessages({ messages, routes }: StepMessagesProps) {
  const { t } = useTexts('mechanism');
  const arrows = arrowsOf(messages, routes);
  return (
    <>
      <svg className="step-messages" width={1} height={1} aria-hidden="true">
        {arrows.map(
          ({ points, message }) =>
            points.length > 1 && (
              <g key={message.id} className={`step-messages__${message.kind}`}>
                <path d={pathOf(points)} />
                <path className="step-messages__head" d={headOf(points)} />
              </g>
            ),
        )}
      </svg>
      {arrows.map(({ message, about, labelAt: { x, y } }) => {
        const text = message.kind === 'watch' ? watchText(message, t) : labelOf({ ...message, about }, t);
        const half = Math.min(textWidth(text, { bold: false }) + 16, routes.layout.width) / 2;
        return (
          <span
            key={message.id}
            className={`tag tone--wait step-messages__label step-messages__${message.kind}`}
            style={{ left: clamp(x, half, routes.layout.width - half), top: y, maxWidth: 2 * half }}
          >
            {text}
          </span>
        );
      })}
    </>
  );
}
