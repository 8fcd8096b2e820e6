import { describe } from 'vitest';
import { testEveryView } from './every-view.ts';

describe.each([
  { seed: 1, nodes: 1, workloads: 1 },
  { seed: 2, nodes: 3, workloads: 4 },
])('$nodes nodes and $workloads workloads', testEveryView);
