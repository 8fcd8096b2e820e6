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
  expect(look(run(5, 'node-1'), run(6, 'node-1'))).toEqual([27, 27]);
});

it('a later command races through known messages, but follows its own packets again', () => {
  const familiarity = new Familiarity();
  const packet = (id: number) => ({ id, kind: 'packet', from: 'users/linux', to: 'node-1/linux', method: 'GET /' });
  familiarity.look('apply');
  for (const id of [1, 2, 3, 4]) [run(id, 'node-1'), packet(10 + id)].map((message) => familiarity.haste(message));
  familiarity.look('scale');
  expect([run(5, 'node-1'), packet(15)].map((message) => familiarity.haste(message))).toEqual([27, 1]);
});
