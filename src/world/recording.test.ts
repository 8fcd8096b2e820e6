import { expect, test } from 'vitest';
import type { MachineRecord, WireChange } from '../protocol/index.ts';
import { World } from './world.ts';
import { recordingOf } from './recording.ts';

function power(atUs: number, powered: boolean): WireChange {
  return { atUs, table: 'machines', key: 'a', span: 0, after: { name: 'a', role: 'worker', zone: '', powered } };
}

const read = (world: World, untilUs = Infinity): string[] =>
  recordingOf(world)
    .versions<MachineRecord>('machines', 'a', untilUs)
    .map(({ atUs, record }) => `${atUs} ${record?.powered}`);

test('each change is read once, even if it arrives later with the same time', () => {
  const world = new World();
  world.append([power(0, true), power(5, false)], true);
  expect(read(world)).toEqual(['0 true', '5 false']);
  world.append([power(5, true)], true);
  expect(read(world)).toEqual(['0 true', '5 false', '5 true']);
  expect(read(world, 4)).toEqual(['0 true']);
});

test('another future replaces the one that was read', () => {
  const world = new World();
  world.append([power(0, true), power(5, false)], true);
  read(world);
  world.truncate(3);
  world.append([power(5, true), power(9, false)], true);
  expect(read(world)).toEqual(['0 true', '5 true', '9 false']);
});

test('a record that is older than the remembered history starts where that does', () => {
  const world = new World();
  world.append([power(1, true), power(9, false)], true, 4);
  expect(read(world)).toEqual(['4 true', '9 false']);
});
