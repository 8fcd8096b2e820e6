import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { KINDS, podCodes, SEATS, type FleetBlock, type FleetNode, type PodFamily } from '../../../protocol/index.ts';
import { LargeCluster } from './large-cluster.ts';

const nodes: readonly FleetNode[] = [
  { name: 'node-1', zone: 'a' },
  { name: 'node-2', zone: 'b' },
  { name: 'node-3', zone: 'a' },
];
const families: readonly PodFamily[] = [
  { root: 'default/Deployment/web', next: 'web-1', cpuMillicores: 100, memoryBytes: 1_048_576 },
  { root: '', next: '', cpuMillicores: 0, memoryBytes: 0 },
];

interface Step {
  readonly atUs: number;
  readonly slot: number;
  readonly node: number;
  readonly code: number;
  readonly family: number;
}

/** Random changes to eight pods, in time order. A pod's position on any node equals its slot. */
const steps = fc
  .array(fc.record({ afterUs: fc.nat(4), slot: fc.nat(7), node: fc.nat(3), code: fc.nat(8), family: fc.nat(1) }), {
    maxLength: 80,
  })
  .map((list) => {
    let atUs = 0;
    const alive = new Set<number>();
    return list.flatMap(({ afterUs, ...step }): Step[] => {
      atUs += afterUs;
      if (step.code === podCodes.gone && !alive.delete(step.slot)) return [];
      if (step.code !== podCodes.gone) alive.add(step.slot);
      return [{ ...step, atUs }];
    });
  });

/** Encodes the steps as the simulation would, split into blocks according to `size`. */
function blocksOf(list: readonly Step[], size: number): FleetBlock[] {
  const blocks: FleetBlock[] = [];
  const alive = new Set<number>();
  let lives = 0;
  for (let from = 0; from === 0 || from < list.length; from += size) {
    const rows = list.slice(from, from + size);
    const births: string[] = [];
    for (const { slot, code } of rows) {
      if (code === podCodes.gone) alive.delete(slot);
      else if (!alive.has(slot)) {
        alive.add(slot);
        births.push(`default/pod-${lives++}`);
      }
    }
    blocks.push({
      whole: false,
      newNodes: from === 0 ? nodes : [],
      newFamilies: from === 0 ? families : [],
      births: births.join('\n'),
      pods: {
        atUs: rows.map(({ atUs }) => atUs),
        slot: rows.map(({ slot }) => slot),
        seat: rows.map(seatOf),
        kind: rows.map(({ family, code }) => (code === podCodes.gone ? 0 : family * KINDS + code)),
      },
      nodes: { atUs: [], node: [], state: [], cpu: [], memory: [] },
    });
  }
  return blocks;
}

const seatOf = ({ node, slot, code }: Step): number => (code === podCodes.gone || node === 0 ? 0 : node * SEATS + slot);

/** Reference implementation: the pods that exist at `us`, by name. */
function plain(list: readonly Step[], us: number): Record<string, string> {
  const found = new Map<number, { name: string; said: string }>();
  let lives = 0;
  for (const step of list) {
    const { slot, code, family } = step;
    const name = found.get(slot)?.name ?? (code === podCodes.gone ? '' : `default/pod-${lives++}`);
    if (step.atUs > us) break;
    if (code === podCodes.gone) found.delete(slot);
    else found.set(slot, { name, said: `${seatOf(step)} ${family} ${code}` });
  }
  return Object.fromEntries([...found.values()].map(({ name, said }) => [name, said]).sort());
}

function told(largeCluster: LargeCluster): Record<string, string> {
  const slots = largeCluster.findPods(() => true, Infinity);
  return Object.fromEntries(
    slots
      .map((slot) => {
        const { node, place } = largeCluster.seatOf(slot);
        return [
          largeCluster.podKey(slot).slice('pods/'.length),
          `${node * SEATS + place} ${families.indexOf(largeCluster.familyOf(slot)!)} ${largeCluster.codeOf(slot)}`,
        ];
      })
      .sort(),
  );
}

/** Checks that the columns used for drawing agree with the pods. */
function expectSeats(largeCluster: LargeCluster): void {
  const { seats } = largeCluster;
  for (let node = 1; node < largeCluster.nodes.length; node++) {
    const here = largeCluster.findPods(() => true, Infinity).filter((slot) => largeCluster.seatOf(slot).node === node);
    const places = Array.from({ length: seats.stride }, (_, place) => seats.slots[node * seats.stride + place]!).filter(
      (slot) => slot > 0,
    );
    expect(places.map((slot) => slot - 1).sort()).toEqual(here.sort());
    expect(seats.podsOn[node]).toBe(here.length);
    const asks = here
      .filter(
        (slot) => largeCluster.codeOf(slot) !== podCodes.succeeded && largeCluster.codeOf(slot) !== podCodes.failed,
      )
      .reduce((sum, slot) => sum + largeCluster.familyOf(slot)!.cpuMillicores, 0);
    expect(seats.cpuMillicores[node]).toBe(asks);
  }
}

describe('a fleet', () => {
  test('folded to any instants in any order it is what the changes up to there make', async () => {
    await fc.assert(
      fc.property(
        steps,
        fc.integer({ min: 1, max: 30 }),
        fc.array(fc.nat(200), { maxLength: 8 }),
        (list, size, visits) => {
          const largeCluster = new LargeCluster();
          largeCluster.take(blocksOf(list, size), true);
          expect(told(largeCluster)).toEqual(plain(list, Infinity));
          for (const us of visits) {
            largeCluster.seekTo(us);
            expect(told(largeCluster)).toEqual(plain(list, us));
            expectSeats(largeCluster);
          }
          largeCluster.seekTo(Infinity);
          expect(told(largeCluster)).toEqual(plain(list, Infinity));
        },
      ),
      { numRuns: 300 },
    );
  });

  test('what arrives while somebody looks back waits for them', async () => {
    await fc.assert(
      fc.property(steps, fc.integer({ min: 1, max: 20 }), fc.nat(100), (list, size, us) => {
        const largeCluster = new LargeCluster();
        const [first, ...later] = blocksOf(list, size);
        largeCluster.take([first!], true);
        largeCluster.seekTo(us);
        largeCluster.take(later, false);
        largeCluster.seekTo(us);
        expect(told(largeCluster)).toEqual(plain(list, us));
        largeCluster.truncate(us);
        largeCluster.seekTo(Infinity);
        expect(told(largeCluster)).toEqual(plain(list, us));
        expectSeats(largeCluster);
      }),
    );
  });

  test('a whole block takes the place of all before it', () => {
    const largeCluster = new LargeCluster();
    const list = [
      { atUs: 1, slot: 0, node: 1, code: podCodes.ready, family: 0 },
      { atUs: 2, slot: 1, node: 0, code: podCodes.pending, family: 1 },
    ];
    largeCluster.take(blocksOf(list, 9), true);
    expect([largeCluster.podCount, [...largeCluster.seats.waiting], largeCluster.seats.podsOn[1]]).toEqual([2, [1], 1]);
    largeCluster.take(
      blocksOf(list.slice(0, 1), 9).map((block) => ({ ...block, whole: true })),
      true,
    );
    expect([largeCluster.podCount, largeCluster.nodes.length, largeCluster.podKey(0)]).toEqual([
      1,
      4,
      'pods/default/pod-0',
    ]);
  });
});
