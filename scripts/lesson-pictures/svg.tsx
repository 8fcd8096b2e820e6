// Renders a `Drawing` as an SVG file. Boxes, text and pods are HTML in the page, so they have their SVG form here.
import type { ReactNode, SVGProps } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import type { Colors } from '../../src/app/kit/look/workload-colors.ts';
import { sizeOf } from '../../src/app/views/drawing/measure.ts';
import type { Drawing, Font, Item, PodItem, ShapeItem, Style } from '../../src/app/views/drawing/model.ts';
import { cssPaint, line, outline, RADIUS, svgStyle } from '../../src/app/views/drawing/paths.tsx';
import { bottomOf } from '../../src/app/views/drawing/sheet.ts';
import tokens from '../../src/app/ui/tokens.css?raw';
import { PICTURE_SIZE } from '../lesson-pages/pictures.ts';

const MARGIN = 20;

/** A token's color in the light theme, which comes first in the file. If it's made of others, that of the first one. */
function valueOf(name: string): string {
  const value = new RegExp(`${name}: (.+);`).exec(tokens)![1]!;
  const other = /--[\w-]+/.exec(value)?.[0];
  return other ? valueOf(other) : value;
}

const channelsOf = (hex: string): number[] => hex.match(/\w\w/g)!.map((channel) => parseInt(channel, 16));

function mix(_all: string, first: string, percent: string, second: string): string {
  const [from, share] = [channelsOf(second), Number(percent) / 100];
  const channels = channelsOf(first).map((to, at) => Math.round(from[at]! + (to - from[at]!) * share));
  return `#${Buffer.from(channels).toString('hex')}`;
}

const MIX = /color-mix\(in srgb, (#\w+) (\d+)%, (#\w+)\)/g;

/** Replaces CSS variables and `color-mix`, which resvg doesn't support. A tint is a mix of a mix. */
const withColors = (markup: string): string =>
  markup
    .replace(/var\((--[\w-]+)\)/g, (_all, name: string) => valueOf(name))
    .replace(MIX, mix)
    .replace(MIX, mix);

export const fontOf = (font: Font): SVGProps<SVGTextElement> => ({
  fontFamily: font.mono ? 'JetBrains Mono' : 'IBM Plex Sans KR',
  fontWeight: font.bold ? 600 : 400,
  fontSize: sizeOf(font),
  xmlSpace: 'preserve',
});

function shape(item: ShapeItem, colors: Colors): ReactNode {
  const { x, y, width, height, radius = RADIUS } = item;
  const path = outline(item, colors);
  if (path) return <g transform={`translate(${x} ${y})`}>{path}</g>;
  const rx = Math.min(item.outline === 'pill' ? Infinity : radius, width / 2, height / 2);
  return <rect {...{ x, y, width, height, rx }} style={svgStyle(item, colors)} />;
}

function pod({ x, y, width, height, state, version, isOpen, children }: PodItem, colors: Colors): ReactNode {
  const [isFilled, isBad] = [state === 'ok' && !isOpen, state === 'bad' && !isOpen];
  const isGone = state === 'dead' || state === 'gone';
  const workload = `workload:${version}` as const;
  const style: Style = {
    fill: isFilled ? workload : isBad ? 'bad-soft' : 'card',
    stroke: isGone ? 'done-fill' : isBad ? 'bad-fill' : workload,
    strokeWidth: 2,
    dashed: isGone || state === 'unreachable' || state === 'lost' || state === 'done',
  };
  const box = { x: x + 1, y: y + 1, width: Math.max(1, width - 2), height: Math.max(1, height - 2) };
  return (
    <g color={cssPaint(isFilled ? 'on-color' : isGone ? 'ink-soft' : 'ink', colors)}>
      {shape({ kind: 'shape', outline: 'box', radius: 7, ...box, ...style }, colors)}
      {items(children, colors)}
    </g>
  );
}

function element(item: Item, colors: Colors): ReactNode {
  const color = ('paint' in item && cssPaint(item.paint, colors)) || 'currentColor';
  switch (item.kind) {
    case 'shape':
      return shape(item, colors);
    case 'line':
      return !item.isHalo && line(item, colors);
    case 'text':
      return (
        <text
          x={item.x}
          y={item.y + item.height / 2 + sizeOf(item) * 0.36}
          {...fontOf(item)}
          fill={color}
          textDecoration={item.struck ? 'line-through' : 'none'}
        >
          {item.text}
        </text>
      );
    case 'icon':
      return <item.icon x={item.x} y={item.y} size={item.width} color={color} />;
    case 'thing':
      return items(item.children, colors);
    case 'pod':
      return pod(item, colors);
  }
}

const items = (all: readonly Item[], colors: Colors): ReactNode =>
  all.map((item, at) => <g key={at}>{element(item, colors)}</g>);

export const markupOf = (content: ReactNode): string =>
  renderToStaticMarkup(
    <svg xmlns="http://www.w3.org/2000/svg" {...PICTURE_SIZE}>
      {content}
    </svg>,
  );

/** An SVG of `PICTURE_SIZE` with the drawing magnified to fill it. */
export function svgOf({ width, items: all }: Drawing, colors: Colors): string {
  const height = Math.max(...all.map(bottomOf));
  const zoom = Math.min((PICTURE_SIZE.width - 2 * MARGIN) / width, (PICTURE_SIZE.height - 2 * MARGIN) / height);
  const corner = `${(PICTURE_SIZE.width - width * zoom) / 2} ${(PICTURE_SIZE.height - height * zoom) / 2}`;
  const markup = markupOf(
    <>
      <rect {...PICTURE_SIZE} fill="var(--ground)" />
      <g transform={`translate(${corner}) scale(${zoom})`} color="var(--ink)" strokeLinejoin="round">
        {items(all, colors)}
      </g>
    </>,
  );
  return withColors(markup);
}
