import { expect, test } from 'vitest';
import { builtInLesson } from '../../../../tests/harness/lessons.ts';
import { parseSessionFile, type SimulationCommand } from '../../../protocol/index.ts';
import { isReady } from '../../../read-cluster/objects.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import '../../../session/preload.ts';
import { LessonCluster } from '../../lesson/logic/lesson-cluster.ts';
import { inputsOf } from '../logic/inputs.ts';
import {
  bind,
  commandOf,
  createPod,
  deletePod,
  evictPods,
  markNotReady,
  removeTaints,
  type Move,
} from '../logic/moves.ts';
import { playedRoles, switchCommands, type Role } from '../logic/roles.ts';

/** Three nodes with one shop pod each. The cart leaves no room on node-1. */
function playing(...roles: Role[]) {
  const cluster = new LessonCluster(builtInLesson('be-the-control-plane').session);
  const wait = (seconds: number) => cluster.advance(seconds * 1_000_000);
  const run = (command: SimulationCommand) => {
    const call = cluster.execute(command);
    wait(4);
    return call.result!;
  };
  const moment = () => [cluster.session.commands, cluster.nowUs, cluster.tables] as const;
  const change = (changed: Role[], isTaken: boolean) => {
    for (const command of switchCommands(changed, isTaken, ...moment())) run(command);
    wait(20);
  };
  change(roles, true);
  const inputs = () => inputsOf(cluster.tables);
  const shop = () => inputs().sets.find(({ name }) => name === 'shop')!;
  return {
    cluster,
    wait,
    run,
    inputs,
    shop,
    played: () => playedRoles(...moment()),
    handBack: (...changed: Role[]) => change(changed, false),
    kubectl: (line: string) => run({ type: 'kubectl', line }),
    make: (move: Move) => expect(run(commandOf(move))).toMatchObject({ exitCode: 0, stderr: '' }),
    node: (name: string) => inputs().nodes.find((node) => node.name === name)!,
    readyOn: () => shop().pods.filter(isReady).map(nodeNameOf).sort(),
    failedIn: (seconds: number) => {
      const { nowUs } = cluster;
      wait(seconds);
      return cluster.tallies(nowUs).reduce((sum, { failed }) => sum + failed, 0);
    },
  };
}

test('the scheduler: a full node refuses the pod, a dead one never starts it, and one with room runs it', () => {
  const { kubectl, make, inputs, node, run, readyOn, handBack } = playing('scheduler');
  const statuses = (name: string) =>
    node(name)
      .pods.filter((pod) => !isReady(pod))
      .map(({ pod }) => pod!.status);
  kubectl('scale deployment shop --replicas=6');
  run({ type: 'fault', fault: 'power-off', target: 'node-3' });
  for (const name of ['node-1', 'node-3', 'node-2']) make(bind(inputs().unscheduled[0]!, name));
  expect([statuses('node-1'), statuses('node-3')]).toEqual([['OutOfcpu'], ['Pending']]);
  expect(readyOn()).toEqual(['node-1', 'node-2', 'node-2', 'node-3']);
  expect(inputs().unscheduled).toHaveLength(1);
  handBack('scheduler');
  expect(inputs().unscheduled).toEqual([]);
});

test('the ReplicaSet controller: only the player corrects the count, until the role is handed back', () => {
  const { make, shop, readyOn, handBack } = playing('replicaset');
  make(deletePod(shop()));
  expect(shop().pods).toHaveLength(2);
  make(createPod(shop()));
  expect(readyOn()).toEqual(['node-1', 'node-2', 'node-3']);
  make(createPod(shop()));
  expect(shop().pods).toHaveLength(4);
  handBack('replicaset');
  expect(shop().pods).toHaveLength(3);
});

test('the node controller: marking a dead node ends the failures, and evicting gets its pod replaced', () => {
  const { cluster, run, wait, make, node, failedIn, readyOn } = playing('node');
  run({ type: 'fault', fault: 'power-off', target: 'node-2' });
  wait(70);
  expect(failedIn(5)).toBeGreaterThan(0);
  make(markNotReady(node('node-2'), cluster.nowUs));
  wait(10);
  expect([failedIn(5), readyOn()]).toEqual([0, ['node-1', 'node-3']]);
  make(evictPods(node('node-2'), cluster.nowUs));
  expect(readyOn()).toEqual(['node-1', 'node-3', 'node-3']);
  run({ type: 'fault', fault: 'power-on', target: 'node-2' });
  wait(60);
  make(removeTaints(node('node-2')));
  expect(node('node-2').taints).toEqual([]);
});

test('the node controller: evicting from a node that is only cut off fails requests', () => {
  const { cluster, run, make, node, failedIn, handBack } = playing('node');
  run({ type: 'fault', fault: 'cut', target: 'node-1' });
  expect(failedIn(15)).toBe(0);
  make(markNotReady(node('node-1'), cluster.nowUs));
  make(evictPods(node('node-1'), cluster.nowUs));
  expect(failedIn(5)).toBeGreaterThan(0);
  run({ type: 'fault', fault: 'heal', target: 'node-1' });
  handBack('node');
  expect(node('node-1').taints).toEqual([]);
});

test("a move has only its component's permissions", () => {
  const { run, shop } = playing('scheduler');
  const { stderr } = run(commandOf({ ...createPod(shop()), role: 'scheduler' }));
  expect(stderr).toContain('User "system:kube-scheduler" cannot create');
});

test('roles are handed back one by one, survive in a session, and are not started by a plain fault', () => {
  const { cluster, played, handBack, run } = playing('node', 'replicaset', 'scheduler');
  handBack('node', 'scheduler');
  run({ type: 'fault', fault: 'stop', target: 'kube-scheduler' });
  expect(played()).toEqual(['replicaset']);
  const saved = parseSessionFile(JSON.parse(JSON.stringify(cluster.session)));
  const at = (us: number) => saved.ok && playedRoles(saved.value.commands, us, cluster.tables);
  expect([at(39_000_000), at(Infinity)]).toEqual([[], ['replicaset']]);
});
