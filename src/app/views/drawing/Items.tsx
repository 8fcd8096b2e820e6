import { useContext, type CSSProperties, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { useAppStore } from '../../state/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { targetAttribute } from '../../kit/gestures/targets.ts';
import { useHover } from '../../kit/gestures/useHover.ts';
import { ColorsContext, cssColor, useWorkloadStyle, type Colors } from '../../kit/look/workload-colors.ts';
import { sizeOf } from './measure.ts';
import type { Item, PodItem, Point, Rect, ShapeItem, TextItem, ThingItem } from './model.ts';
import { cssPaint, line, outline, RADIUS, STROKE_WIDTH } from './paths.tsx';

/** An item, and the corner of the element that contains it. */
interface Placed<T> {
  readonly item: T;
  readonly origin: Point;
}

const place = ({ x, y, width, height }: Rect, origin: Point): CSSProperties => ({
  left: x - origin.x,
  top: y - origin.y,
  width,
  height,
});

interface ItemsProps {
  readonly items: readonly Item[];
  readonly origin: Point;
  /** A button's content isn't its label, so its text is generated content, as on the Cluster view's pods. */
  readonly isInButton?: boolean;
}

/** Renders a drawing's items. Pods and things are keyed by identity, so that they keep the focus and move smoothly. */
export function Items({ items, origin, isInButton = false }: ItemsProps): ReactNode {
  const colors = useContext(ColorsContext);
  const counts = new Map<string, number>();
  return items.map((item) => {
    const name = item.kind === 'pod' ? item.key : item.kind === 'thing' ? (item.target?.key ?? item.name) : item.kind;
    counts.set(name, (counts.get(name) ?? 0) + 1);
    const key = `${name} ${counts.get(name)}`;
    switch (item.kind) {
      case 'shape':
        return shape(key, { item, origin }, colors);
      case 'line':
        return (
          <svg
            key={key}
            className={item.isHalo ? 'picture__halo' : undefined}
            style={place({ x: 0, y: 0, width: 1, height: 1 }, origin)}
            aria-hidden="true"
          >
            {line(item, colors)}
          </svg>
        );
      case 'text':
        return text(key, { item, origin }, colors, isInButton);
      case 'icon':
        return <item.icon key={key} style={{ ...place(item, origin), color: cssPaint(item.paint, colors) }} />;
      case 'thing':
        return <Thing key={key} item={item} origin={origin} />;
      case 'pod':
        return <Pod key={key} item={item} origin={origin} />;
    }
  });
}

function shape(key: string, { item, origin }: Placed<ShapeItem>, colors: Colors): ReactNode {
  const path = outline(item, colors);
  if (path)
    return (
      <svg key={key} style={place(item, origin)} aria-hidden="true">
        {path}
      </svg>
    );
  const { fill, stroke, dashed, opacity, radius = RADIUS } = item;
  // A neutral border is a hairline.
  const strokeWidth = item.strokeWidth ?? (/edge|done/.test(stroke ?? '') ? 1 : STROKE_WIDTH);
  const style: CSSProperties = {
    ...place(item, origin),
    background: cssPaint(fill, colors, cssColor),
    border: stroke && `${strokeWidth}px ${dashed ? 'dashed' : 'solid'} ${cssPaint(stroke, colors)}`,
    borderRadius: item.outline === 'pill' ? item.height : radius,
    opacity,
  };
  return <i key={key} style={style} />;
}

function text(key: string, { item, origin }: Placed<TextItem>, colors: Colors, isGenerated: boolean): ReactNode {
  const style: CSSProperties = {
    ...place(item, origin),
    color: cssPaint(item.paint, colors),
    font: `${item.bold ? 600 : 400} ${sizeOf(item)}px/${item.height}px var(--font-${item.mono ? 'mono' : 'sans'})`,
    textDecoration: item.struck ? 'line-through' : undefined,
  };
  return (
    <span key={key} style={style} aria-hidden="true" data-text={isGenerated ? item.text : undefined}>
      {!isGenerated && item.text}
    </span>
  );
}

const useIsSelected = (key: string | undefined): boolean =>
  useStore(useAppStore().selection, ({ selected }) => key !== undefined && selected?.key === key);

function Thing({ item, origin }: Placed<ThingItem>) {
  const { name, description, target, onPress, isPressed } = item;
  const shared = {
    className: classNames(
      'picture__thing',
      useIsSelected(target?.key) && 'is-selected',
      useIsInStep(target?.key) && 'is-linked',
    ),
    style: place(item, origin),
    'aria-label': name,
    'aria-description': description,
    'data-part': item.part,
    'data-control': item.isControl,
    'data-no-tooltip': item.hasTooltip === false || undefined,
    children: <Items items={item.children} origin={item} isInButton={onPress !== undefined} />,
  };
  if (onPress) return <button type="button" aria-pressed={isPressed} onClick={onPress} {...shared} />;
  return <div role="group" tabIndex={0} {...(target && targetAttribute(target))} {...shared} />;
}

const useIsInStep = (key = ''): boolean =>
  useStore(useAppStore().highlight, ({ step = [] }) => key !== '' && step.includes(key));

/** Up to this width, the usual corners would make a pod a circle. */
const SMALL_POD = 24;

function Pod({ item, origin }: Placed<PodItem>) {
  const { key, state } = item;
  const isLinked = useStore(useAppStore().highlight, ({ hovered, step }) => hovered === key || step?.includes(key));
  const className = classNames(
    `drawn-pod drawn-pod--${state}`,
    item.width <= SMALL_POD && 'drawn-pod--small',
    item.isOpen && 'drawn-pod--open',
    useIsSelected(key) && 'is-selected',
    isLinked && 'is-linked',
  );
  return (
    <button
      type="button"
      className={className}
      style={{ ...place(item, origin), ...useWorkloadStyle(item.version) }}
      tabIndex={0}
      aria-label={item.name}
      aria-description={item.description}
      data-part={item.part}
      {...useHover(key)}
      {...targetAttribute({ kind: 'object', key })}
    >
      <Items items={item.children} origin={item} isInButton />
    </button>
  );
}
