import type { ReactNode } from 'react';
import type { ChapterId } from '../course/chapters.ts';

export const pod = (x: number, y: number, size = 22, look = 'pod'): ReactNode => (
  <rect data-shape={look} x={x} y={y} width={size} height={size} rx={size / 3.5} />
);
const node = (x: number, y: number, look = 'node') => (
  <rect data-shape={look} x={x} y={y} width={60} height={48} rx={7} />
);

/** Each chapter's subject, in the shapes that the stage uses for it. */
const PICTURES: Readonly<Record<ChapterId, ReactNode>> = {
  architecture: (
    <>
      <path data-shape="wire" d="M40 20v24M110 20v24M180 20v24" />
      <rect data-shape="pod" x={10} y={8} width={200} height={16} rx={5} />
      {[10, 80, 150].map((x) => (
        <g key={x}>
          {node(x, 44)}
          {pod(x + 8, 57)}
        </g>
      ))}
    </>
  ),
  workloads: (
    <>
      {pod(11, 29, 42, 'missing')}
      {pod(63, 29, 42)}
      {pod(115, 29, 42, 'other')}
      {pod(167, 29, 42, 'starting')}
    </>
  ),
  scheduling: (
    <>
      <path data-shape="line" d="M11 8v84h58V8M81 8v84h58V8M151 8v84h58V8" />
      <rect data-shape="third" x={15} y={32} width={50} height={56} rx={10} />
      <rect data-shape="pod" x={15} y={12} width={50} height={18} rx={6} />
      <rect data-shape="pod" x={85} y={66} width={50} height={22} rx={7} />
      <rect data-shape="other" x={85} y={44} width={50} height={20} rx={6} />
      <rect data-shape="other" x={155} y={52} width={50} height={36} rx={10} />
    </>
  ),
  networking: (
    <>
      <path data-shape="wire" d="M48 50h134M124 50c30 0 28-30 58-30M124 50c30 0 28 30 58 30" />
      <circle data-shape="user" cx={28} cy={41} r={8} />
      <path data-shape="user" d="M13 66a15 15 0 0 1 30 0z" />
      <rect data-shape="service" x={70} y={37} width={54} height={26} rx={13} />
      {pod(182, 7, 26)}
      {pod(182, 37, 26)}
      {pod(182, 67, 26)}
    </>
  ),
  configuration: (
    <>
      <path data-shape="line" d="M54 50h110" />
      <path data-shape="node" d="M12 23h30l12 12v42H12zM42 23v12h12" />
      {pod(87, 27, 46, 'other')}
      <path data-shape="node" d="M164 32v36a23 10 0 0 0 46 0V32" />
      <ellipse data-shape="node" cx={187} cy={32} rx={23} ry={10} />
    </>
  ),
  operations: (
    <>
      {node(10, 18)}
      {pod(29, 31)}
      {node(80, 34, 'failed')}
      {pod(99, 47, 22, 'missing')}
      {node(150, 18)}
      {pod(169, 31)}
    </>
  ),
  outages: (
    <>
      <path data-shape="line" d="M8 90h204" />
      {[52, 36, 18, 0].map((degrees, at) => (
        <rect
          key={degrees}
          data-shape={degrees ? 'failed' : 'pod'}
          x={20 + at * 52}
          y={16}
          width={24}
          height={72}
          rx={6}
          transform={`rotate(${degrees * 0.8} ${44 + at * 52} 88)`}
        />
      ))}
    </>
  ),
};

export function ChapterPicture({ chapter }: { readonly chapter: ChapterId }) {
  return (
    <svg className="chapter-picture" viewBox="0 0 220 100" aria-hidden="true">
      {PICTURES[chapter]}
    </svg>
  );
}
