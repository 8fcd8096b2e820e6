import type { ReactNode } from 'react';
import { useTexts } from '../../../../app/i18n/index.ts';
import type { hour } from '../../text/en/hour.ts';
import { HOUR, type HourLesson } from '../course/paths.ts';
import { pod } from './ChapterPicture.tsx';

function Label({ x, y, name }: { readonly x: number; readonly y: number; readonly name: keyof typeof hour.picture }) {
  return <text {...{ x, y }}>{useTexts('hour').t(`picture.${name}`)}</text>;
}

const box = (x: number, y: number, width: number, height: number, look: string, rx = 9) => (
  <rect data-shape={look} {...{ x, y, width, height, rx }} />
);
const arrow = (x: number, y: number) => <path data-shape="wire" d={`M${x} ${y}h20m-5-5l5 5l-5 5`} />;
/** Covers the plain node of the first lesson. */
const node = (x: number, look = 'node') => box(x, 112, 110, 72, look);

/** What each lesson adds to the diagram of a cluster, in the shapes that the stage uses. */
const PARTS: Readonly<Record<HourLesson, ReactNode>> = {
  'the-house': (
    <>
      <path data-shape="line" d="M180 72v40M59 112V92h242v20" />
      {box(96, 4, 260, 68, 'plane')}
      <Label x={226} y={22} name="controlPlane" />
      {[4, 125, 246].map((x) => (
        <g key={x}>
          {node(x)}
          <Label x={x + 55} y={131} name="node" />
          {pod(x + 40, 143, 30)}
        </g>
      ))}
    </>
  ),
  'first-manifest': (
    <>
      <path data-shape="node" d="M18 6h24l12 12v34H18zM42 6v12h12M26 28h20M26 35h20M26 42h12" />
      {arrow(66, 32)}
      <Label x={38} y={69} name="manifest" />
    </>
  ),
  'say-it-once': (
    <>
      {box(104, 32, 140, 32, 'node')}
      <path data-shape="wire" d="M129 48a8 8 0 1 1-3-6m1-5v6h-6" />
      <Label x={187} y={53} name="reconciliation" />
    </>
  ),
  'pod-dies': (
    <>
      {node(4)}
      <Label x={59} y={131} name="selfHealing" />
      {pod(14, 143, 30, 'missing')}
      {arrow(49, 158)}
      {pod(74, 143, 30)}
    </>
  ),
  'names-stay': (
    <>
      <path data-shape="wire" d="M66 224h64M180 210v-13H89v-13M180 197h30v-13" />
      <circle data-shape="user" cx={48} cy={217} r={6} />
      <path data-shape="user" d="M37 236a11 11 0 0 1 22 0z" />
      {box(130, 210, 100, 28, 'service', 14)}
      <Label x={180} y={229} name="service" />
    </>
  ),
  deployment: (
    <>
      {node(125)}
      <Label x={180} y={131} name="rollingUpdate" />
      {pod(135, 143, 30)}
      {arrow(170, 158)}
      {pod(195, 143, 30, 'other')}
      <text data-shape="on-pod" y={163}>
        <tspan x={150}>v1</tspan>
        <tspan x={210}>v2</tspan>
      </text>
    </>
  ),
  'who-goes-where': (
    <>
      {box(252, 32, 96, 32, 'node')}
      <Label x={300} y={53} name="scheduling" />
    </>
  ),
  'node-dies': (
    <>
      {node(246, 'failed')}
      <Label x={301} y={131} name="nodeFailure" />
      {pod(286, 143, 30, 'missing')}
    </>
  ),
  'nine-steps': (
    <>
      {box(106, 80, 148, 24, 'plane', 12)}
      <Label x={180} y={97} name="nineSteps" />
    </>
  ),
};

interface HourPictureProps {
  /** The lessons whose parts are drawn. By default, all are. */
  readonly isShown?: (id: HourLesson) => boolean;
  /** The lesson whose part has just been added. */
  readonly added?: string;
}

/** A diagram of a cluster that grows with each lesson of the first hour. */
export function HourPicture({ isShown = () => true, added }: HourPictureProps) {
  return (
    <svg className="chapter-picture" viewBox="0 0 360 242" fontSize={13} aria-hidden="true">
      {/* The other parts are drawn on the first one. */}
      {HOUR.filter((id, index) => index === 0 || isShown(id)).map((id) => (
        <g key={id} className={id === added ? 'is-added' : undefined}>
          {PARTS[id]}
        </g>
      ))}
    </svg>
  );
}
