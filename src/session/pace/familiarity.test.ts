import { expect, it } from 'vitest';
import { Familiarity } from './familiarity.ts';

const run = (id: number, machine: string, method = 'RunPodSandbox') => ({
  id,
  from: `${machine}/kubelet`,
  to: `${machine}/containerd`,
  method,
});

it('the first of a sort has its time, those after it less and less, on whatever machine; each keeps its pace while it is under way', () => {
  const familiarity = new Familiarity();
  const look = (...messages: ReturnType<typeof run>[]): number[] => (
    familiarity.look('apply'),
    messages.map((message) => familiarity.haste(message))
  );
  expect(look(run(1, 'node-1'))).toEqual([1]);
  expect(look(run(1, 'node-1'), run(2, 'node-2'))).toEqual([1, 3]);
  expect(look(run(1, 'node-1'), run(2, 'node-2'), run(3, 'node-3'), run(4, 'node-1', 'StartContainer'))).toEqual([
    1, 3, 9, 1,
  ]);
  expect(look(run(5, 'node-1'), run(6, 'node-1'))).toEqual([12, 12]);
});

it('what another command begins is seen with fresh eyes', () => {
  const familiarity = new Familiarity();
  familiarity.look('apply');
  familiarity.haste(run(1, 'node-1'));
  familiarity.look('power-off');
  expect(familiarity.haste(run(2, 'node-1'))).toBe(1);
});
