import { useContext } from 'react';
import { useStore } from 'zustand';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../state/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { pathOf } from '../components/WiresNode.tsx';
import { centerOf, type Point } from '../../kit/look/geometry.ts';
import type { Layout } from '../layout/layout.ts';
import { LABELED_SERVICE } from '../layout/traffic.ts';
import { TrafficContext } from './backends.ts';
import { endpointPaths } from './request-paths.ts';
import type { DrawnCall } from './useCalls.ts';
import './call-lines.css';

/** A call runs this far beside the trunk that brings its pod's requests, and under its branch, in pixels. */
const [BESIDE, UNDER] = [3, 8];

/**
 * Labels the Service that a call asks, or the caller's if that one is missing. Lines from the calling pods would tangle
 * with their own wires, so they are drawn only for a selection, or where nothing else shows the failure.
 */
export function CallLines({ layout, calls }: { readonly layout: Layout; readonly calls: readonly DrawnCall[] }) {
  const { t } = useTexts('stage');
  const { backends, ports } = useContext(TrafficContext);
  const known = useStore(ports);
  const hasSelection = useStore(useAppStore().selection, ({ selected }) => Boolean(selected));
  const labeled = new Set<string>();
  return calls.map(({ from, service, host, pods, fails }) => {
    const callers = backends.filter(({ pod }) => pods.includes(pod));
    const key = service ?? callers[0]?.service ?? '';
    const card = layout.services.get(key);
    if (!card) return null;
    const end: Point = { x: centerOf(card).x, y: card.y };
    const routes = endpointPaths(layout, callers, known).map(({ line, inside }) => {
      const [way, socket] = [[...line.slice(2), ...inside.slice(0, -1)], inside.at(-1)!];
      const side = socket.x > inside[0]!.x ? BESIDE : -BESIDE;
      const shifted = [...way.map(({ x, y }) => ({ x: x + side, y })), socket].map(({ x, y }) => ({
        x,
        y: y === socket.y && inside.length > 1 ? y + UNDER : y,
      }));
      return pathOf([end, { x: end.x, y: line[1]!.y }, ...(layout.hasRows ? [...way, socket] : shifted)]);
    });
    const names = { from: splitObjectKey(from).name, to: service ? splitObjectKey(service).name : host };
    const text = t(fails ? 'service.callFails' : 'service.called', names);
    const hasLabel = card.width >= LABELED_SERVICE && !labeled.has(key) && labeled.add(key);
    const isTold = card.width >= LABELED_SERVICE || backends.some((one) => one.service === key && one.dead);
    const hasLines = service && routes.length > 0 && (hasSelection || !(isTold || layout.hasRows));
    return (
      <div key={`${from} ${host}`} className={classNames('call', fails && 'call--fails')} role="img" aria-label={text}>
        <svg className="wires" width={1} height={1}>
          {hasLines && [...new Set(routes)].map((d) => <path key={d} d={d} />)}
          {hasLines && <polygon points="-6,-6 6,-6 0,3" transform={`translate(${end.x} ${end.y})`} />}
        </svg>
        {hasLabel && <b style={{ left: end.x, top: centerOf(card).y, maxWidth: card.width - 190 }}>{text}</b>}
      </div>
    );
  });
}
