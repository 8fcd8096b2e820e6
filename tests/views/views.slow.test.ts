import { describe } from 'vitest';
import { testEveryView } from './every-view.ts';

describe.each([
  { seed: 3, nodes: 2, workloads: 13 },
  { seed: 4, nodes: 7, workloads: 8 },
  { seed: 5, nodes: 12, workloads: 30 },
])('$nodes nodes and $workloads workloads', testEveryView);
