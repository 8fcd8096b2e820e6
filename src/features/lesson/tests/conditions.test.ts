import { load } from 'js-yaml';
import { beforeAll, expect, test } from 'vitest';
import { Learner } from '../logic/check/learner.ts';
import { evaluate } from '../logic/conditions/evaluate.ts';
import type { Test } from '../logic/schema.ts';
import { sliderCommand, sliderMove, sliderValue } from '../logic/slider.ts';
import { lessonFrom, webLesson } from '../../../../tests/harness/lessons.ts';

const lesson = lessonFrom(webLesson(['Start', 'id: start'], ['End']));
const newLearner = (): Learner => {
  const created = new Learner(lesson, () => undefined);
  created.next();
  return created;
};

let learner: Learner;
beforeAll(() => {
  learner = newLearner();
  for (const action of [
    'k expose deployment web --port=80',
    'kubectl run broken --image=nginx:1.277',
    { sleep: '3s' },
    { traffic: 'default/web', requestsPerSecond: 2 },
    { sleep: '15s' },
    { fault: 'cut', target: 'node-2' },
    { fault: 'stop', target: 'kube-scheduler' },
  ] as const)
    learner.perform(action);
});

function holds(condition: string): boolean {
  const startUs = lesson.session.playheadUs;
  const times = { startUs, fromUs: startUs, waitUs: startUs, reachedUs: () => startUs };
  return evaluate(load(condition) as Test, { ...times, view: learner.cluster, values: { name: 'web' } }, new Map())
    .holds;
}

// Each condition is true, and false with the other value.
test.each([
  ['{get: deploy/X}', 'web', 'api'],
  ["{get: 'Deployment/{{name}}', jsonpath: '{.spec.replicas}', equals: X}", '2', '3'],
  ["{get: pods, selector: app=web, jsonpath: '{.items[*].status.phase}', matches: X}", 'Running Running', 'Pending'],
  ["{get: deploy/web, jsonpath: '{..requests.cpu}', atLeast: X}", '0.1', '101m'],
  ["{get: deploy/web, jsonpath: '{.status.unavailableReplicas}', atMost: X}", '0', '-1'],
  ['{get: pods, ready: true, count: X}', '2', '3'],
  ["{get: pods, count: 'X'}", '>= 3', '> 3'],
  ['{get: pod/web-*, node: X}', 'node-1', 'node-9'],
  ['{get: pods, status: X}', 'ErrImagePull|ImagePullBackOff', 'Completed'],
  ['{get: pods, namespace: X, exists: false}', 'other', 'default'],
  ['{get: pods, where: "self.metadata.name == \'X\'"}', 'broken', 'fixed'],
  ['{get: deploy/web, cel: X}', 'self.spec.replicas + 1 == 3', 'self.spec.missing == 1'],
  ['{cel: "pods.size() == X && services.exists(s, s.metadata.name == values.name)"}', '3', '4'],
  ['{users: web, answered: 100%, for: X}', '10s', '30s'],
  ['{users: web, X: 50%}', 'answered', 'failed'],
  ['{machine: node-1, powered: X}', 'true', 'false'],
  ['{link: X, cut: true}', 'node-2', 'node-1'],
  ['{process: kube-scheduler, state: X}', 'stopped', 'running'],
  ['{event: Failed, about: X}', 'pod/broken', 'pod/web-*'],
  ['{decision: kube-scheduler.bound, about: X}', 'pod/broken', 'pod/web-*'],
  ['{fault: cut, about: X}', 'node-2', 'node-1'],
  ['{message: {method: create pods, from: X}}', 'kubectl', 'kubelet'],
  ['{command: ^kubectl expose, output: X}', 'service/web exposed', 'pod/broken created'],
  ['{after: X}', '18s', '1m'],
  ['{any: [{get: pod/none}, {not: {get: X}}]}', 'pod/none', 'pod/broken'],
  ['{all: [{get: pods}, {get: X}]}', 'svc/web', 'ingress'],
])('%s holds for %s and not for %s', (condition, yes, no) => {
  expect([holds(condition.replace('X', yes)), holds(condition.replace('X', no))]).toEqual([true, false]);
});

test('conditions leave no trace in the cluster', () => {
  const [checked, unchecked] = [learner, newLearner()].map(({ cluster }) => cluster);
  const traceOf = () => JSON.stringify([checked!.session, checked!.messages(0).length, checked!.marks(0).length]);
  const before = traceOf();
  expect(holds('{all: [{get: pods}, {users: web, answered: 1%}, {cel: "nodes.size() > 0"}]}')).toBe(true);
  expect(traceOf()).toBe(before);
  expect(unchecked!.session.commands).toEqual(lesson.session.commands);
});

test('a slider reads and sets a quantity in its own unit', () => {
  const own = newLearner();
  const field = 'spec.template.spec.containers[0].resources.requests.cpu';
  const slider = { label: 'CPU', object: 'deployment/web', field, min: 100, max: 2_000, unit: 'm' } as const;
  expect(sliderValue(slider, own.cluster)).toBe(100);
  expect(own.perform(sliderCommand(slider, 1_000))?.exitCode).toBe(0);
  expect(sliderValue(slider, own.cluster)).toBe(1_000);
});

test("a slider's `afterEach` runs in a shell, after the change", () => {
  const { cluster } = newLearner();
  const afterEach = 'sleep 1 && kubectl get deployment web -o jsonpath={.spec.replicas}';
  const slider = { label: 'Replicas', object: 'deployment/web', field: 'spec.replicas', min: 0, max: 9, afterEach };
  const result = cluster.finish(cluster.execute(sliderMove(slider, 7)), 5_000_000);
  expect(result).toMatchObject({ exitCode: 0, stdout: expect.stringMatching(/scaled\s+7\s*$/) });
});
