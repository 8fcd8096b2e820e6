import { afterAll, beforeAll, expect, test } from 'vitest';
import type { CommandResult } from '../../src/protocol/commands/commands.ts';
import { workers } from '../../src/protocol/scenarios/topology.ts';
import type { HttpAnswer, ProgramMain } from '../../src/simulation/contracts/programs.ts';
import { Cluster } from '../../src/simulation/cluster/cluster.ts';
import { families } from '../../src/simulation/userland/images/families.ts';
import type { Family, Image } from '../../src/simulation/userland/images/image.ts';

const SECOND = 1_000_000;
const wrong = (): never => (undefined as unknown as () => never)();

/** An image that throws from each kind of code: a program's main function and its request handlers. */
const broken: Image = {
  entrypoint: ['serve'],
  programs: {
    *serve({ io }): ProgramMain {
      io.listen({ ports: [80], http: wrong, talk: wrong });
      io.listen({
        ports: [81],
        *http(): Generator<number, HttpAnswer> {
          yield 1_000;
          return wrong();
        },
      });
      for (;;) yield SECOND;
    },
    *fall(): ProgramMain {
      yield 1_000;
      return wrong();
    },
  },
};

const catalogue = families as Map<string, Family>;
beforeAll(() => void catalogue.set('broken', () => broken));
afterAll(() => void catalogue.delete('broken'));

function clusterWith(freeze: boolean) {
  const cluster = Cluster.create({ seed: 'mistakes', topology: workers({ count: 1 }), freeze });
  const run = (seconds: number): boolean => cluster.runUntil(cluster.nowUs + seconds * SECOND);
  const type = (input: string): string => {
    let result: CommandResult | undefined;
    cluster.execute({ type: 'terminal', terminal: 'page', input: `${input}\n` }, (answer) => (result = answer));
    run(20);
    return result!.stdout + result!.stderr;
  };
  run(30);
  type('kubectl run wrong --image=broken/broken; kubectl run box --image=curlimages/curl -- sleep 3600');
  type('kubectl run fallen --image=broken/broken --restart=Never --command -- fall');
  return { cluster, run, type };
}

test('a program whose own code is wrong ends alone, as by a segmentation fault, and the page can say whose mistake it was', () => {
  const { cluster, type } = clusterWith(false);
  expect(type(`kubectl get pod fallen -o jsonpath='{.status.containerStatuses[0].state.terminated.exitCode}'`)).toBe(
    '139',
  );
  expect(type('kubectl logs fallen')).toBe('Segmentation fault\n');
  expect(type('kubectl exec wrong -- sh -c "fall; echo \\$?; fall | cat; (fall) & wait; echo on" 2>&1')).toBe(
    'Segmentation fault\n139\nSegmentation fault\nSegmentation fault\non\n',
  );
  expect(cluster.engine.trace.about(new Set(['pods/default/fallen']))).toContainEqual(
    expect.objectContaining({ method: 'container.own-mistake' }),
  );
});

test('a server whose own code is wrong ends the connection without an answer', () => {
  const { type } = clusterWith(false);
  const ip = type(`kubectl get pod wrong -o jsonpath='{.status.podIP}'`);
  for (const port of [80, 81])
    expect(type(`kubectl exec box -- curl -s -S ${ip}:${port}`)).toContain('curl: (52) Empty reply from server');
  expect(type(`kubectl exec box -- curl -s -S telnet://${ip}:80; echo on`)).toContain('on\n');
});

test('in tests and development such a mistake stops the run, so that somebody mends it', () => {
  expect(() => clusterWith(true)).toThrow(/not a function.*seed mistakes/);
});
