import { expect, test } from 'vitest';
import { fluidStyle } from './fluid.ts';

const axis = (variable: string, sizes: number[], widthAt: (size: number) => number) => ({
  variable,
  samples: sizes.map((size) => ({ size, styles: new Map([['card', { width: `${widthAt(size)}px`, top: '4px' }]]) })),
});

test('a length gets one ramp for each straight piece, and other values stay', () => {
  const across = axis('--w', [100, 201, 300, 400], (size) => Math.min(150, Math.floor(size / 2)));
  const down = axis('--h', [10, 20, 30], (size) => 80 + size);
  expect(fluidStyle({ key: 'card', style: { width: '100px', top: '4px', color: 'red' } }, [across, down])).toEqual([
    'width:calc(1px*(0.5*clamp(100,var(--w),300) + 1*clamp(10,var(--h),30) + -20))',
    'top:4px',
    'color:red',
  ]);
});
