import { expect, test } from 'vitest';
import type { MarkRecord } from '../../../protocol/index.ts';
import { loadTexts } from '../../i18n/index.ts';
import { forClass } from './class-facts.ts';
import type { StatusFacts } from './facts.ts';
import { headlineOf } from './headline.ts';
import type { Recovery } from './recovery.ts';
import { timelineOf } from './timeline.ts';

await Promise.all([loadTexts('en'), loadTexts('ko')]);

const S = 1_000_000;
const base: StatusFacts = { cluster: 'other', nowUs: 500 * S, pods: { ready: 3, total: 3 }, users: 'none' };
const failure = (changes: Partial<Recovery>): { recovery: Recovery } => ({
  recovery: {
    node: 'node-2',
    cause: 'off',
    stage: 'unnoticed',
    startUs: 10 * S,
    graceUs: 50 * S,
    periodUs: 5 * S,
    remaining: 1,
    evicted: 0,
    unreplaced: [],
    replacements: [],
    ...changes,
  },
});
const tolerating = { stage: 'tolerating', notReadyUs: 60 * S, dueUs: 360 * S } as const;
const replacing: Partial<Recovery> = {
  stage: 'replacing',
  notReadyUs: 60 * S,
  remaining: 0,
  evicted: 1,
  evictedUs: 360 * S,
  tolerationUs: 300 * S,
  createdUs: 360 * S,
  scheduledUs: 360 * S,
  replacements: [{ name: 'shop-m3x8q', node: 'node-3' }],
};
const recovered: Partial<Recovery> = { ...replacing, stage: 'settled', readyUs: 362 * S };
const scheduler = {
  component: 'kube-scheduler',
  actor: 'control-plane/kube-scheduler',
  state: 'stopped',
  believed: 'leads',
  next: 'ends',
  waiting: 0,
} as const;
const mark = (kind: MarkRecord['kind'], method: string, about = '', params = {}): MarkRecord => ({
  id: 1,
  cause: 0,
  kind,
  actor: 'users/you',
  method,
  about,
  atUs: 499 * S,
  params,
});
const NOT_REPLACED = "node-2 is NotReady, but its pods aren't replaced yet.";
const REPLACED = 'Kubernetes replaced the pods from node-2 in 5 minutes 52 seconds.';
const drained = failure({ stage: 'settled', remaining: 0, failedRequests: 0 });
const retry = { atUs: 0, failed: 204, failedPreparing: 0, pending: false };
const unplaced = { ...replacing, replacements: [{ name: 'a', node: '' }] };

const cases: readonly (readonly [name: string, facts: Partial<StatusFacts>, title: string, text: RegExp])[] = [
  [
    'the untouched shop',
    { cluster: 'demo', news: mark('command', 'kubectl apply -f -') },
    'What happens when a server dies?',
    /online shop/,
  ],
  ['no pods', { pods: { ready: 0, total: 0 } }, 'This cluster has no workloads running.', /Apply/],
  ['all pods Ready', {}, 'All 3 pods are Ready.', /Power off/],
  ['failing requests', { users: 'failing' }, 'Some requests are failing.', /^$/],
  ['a pod not Ready', { pods: { ready: 2, total: 3 } }, '2 of 3 pods are Ready.', /see why/],
  ['the past', { isPast: true }, "You're viewing the past, at 00:08:20.", /another future/],
  [
    'a failed command',
    { news: mark('command', 'kubectl get x'), commandFailed: true },
    'The command failed.',
    /terminal/,
  ],
  [
    'an unschedulable pod',
    {
      news: mark('why', 'kube-scheduler.failed', 'pods/default/big', {
        message: '0/3 nodes are available: 3 Insufficient cpu.',
      }),
    },
    'big is Pending because no node can run it.',
    /^$/,
  ],
  [
    'new traffic',
    { news: mark('command', 'traffic 12/s', 'services/default/shop') },
    'shop now gets 12 requests per second.',
    /^$/,
  ],
  ['a manifest', { news: mark('command', 'kubectl apply -f -') }, 'You applied a manifest.', /^$/],
  ['a typed command', { news: mark('command', 'kubectl get pods') }, 'You ran a command.', /^$/],
  ['a deletion', { news: mark('command', 'kubectl delete pod web -n shop') }, 'You asked to delete web.', /^$/],
  ['a dry run', { news: mark('command', 'kubectl delete pod web --dry-run=client') }, 'You ran a command.', /^$/],
  [
    'a routine reason',
    { news: mark('why', 'nodelifecycle.untainted', 'nodes/node-5') },
    'All 3 pods are Ready.',
    /Power off/,
  ],
  ['a decision', { news: mark('why', 'kubelet.node-ready', 'nodes/node-5') }, 'node-5 is Ready.', /^$/],
  ['a replacement that the scheduler has yet to see', failure(unplaced), 'Kubernetes starts a replacement.', /^$/],
  ['the first of two replacements', failure({ ...unplaced, evicted: 2 }), 'Kubernetes starts 2 replacements.', /^$/],
  ['an unnoticed failure', failure({}), "Kubernetes hasn't noticed yet.", /waits 50 seconds/],
  ['a NotReady node without users', failure(tolerating), NOT_REPLACED, /^The node might come back/],
  [
    'a NotReady node with served users',
    { ...failure(tolerating), users: 'served' },
    NOT_REPLACED,
    /^Requests are being answered/,
  ],
  [
    'a NotReady node that had the only pod',
    { ...failure(tolerating), users: 'down' },
    NOT_REPLACED,
    /^Every request to a Service is failing/,
  ],
  ['a shutdown', failure({ cause: 'shutdown', stage: 'stopping' }), 'node-2 is shutting down.', /terminates its pods/],
  ['a replacement', failure(replacing), 'Kubernetes starts a replacement.', /^$/],
  [
    'a replacement that fits nowhere',
    failure({ ...unplaced, isUnschedulable: true }),
    'The replacement is waiting for a node.',
    /^$/,
  ],
  ['a recovery without users', failure(recovered), REPLACED, /^$/],
  [
    'a recovery with users',
    failure({ ...recovered, failedRequests: 204 }),
    '204 requests failed.',
    /^Kubernetes replaced/,
  ],
  ['a drained node', drained, 'No requests failed.', /^node-2 is NotReady, and has no pods left to replace\.$/],
  [
    'a request in transit',
    { recovery: { ...drained.recovery!, failedRequests: 1, failingUs: drained.recovery!.startUs - 5_000 } },
    '1 request failed.',
    /passing through/,
  ],
  ['a successful attempt', { ...drained, retry }, 'You did it: no requests failed.', /Last time, 204 failed\.$/],
  [
    'an attempt that lost requests early',
    { ...drained, retry: { ...retry, failedPreparing: 2 } },
    '2 requests failed.',
    /Last time/,
  ],
  [
    'a pod without a controller',
    failure({ stage: 'settled', unreplaced: [{ name: 'web', isStateful: false }] }),
    "web from node-2 wasn't replaced.",
    /^No controller manages web\. .* Deployment\.$/,
  ],
  [
    "a StatefulSet's pod",
    failure({ stage: 'settled', unreplaced: [{ name: 'db-0', isStateful: true }] }),
    "db-0 from node-2 wasn't replaced.",
    /^A StatefulSet .* db-0 stopped\. .* out of service\.$/,
  ],
  [
    'a node that returned in time',
    { returned: { node: 'node-2', pods: 2 } },
    'node-2 is Ready again.',
    /2 pods weren't evicted/,
  ],
  [
    'an outage during a node failure',
    { ...failure({}), outage: scheduler },
    "New pods won't be scheduled.",
    /Lease is still valid/,
  ],
  [
    'an outage with waiting pods',
    { outage: { ...scheduler, waiting: 2 } },
    '2 pods are Pending because no scheduler is active.',
    /Lease/,
  ],
];

test.each(cases)('the headline for %s', (_, changes, title, text) => {
  const facts = { ...base, ...changes };
  const headline = headlineOf(facts, 'en');
  expect(headline.title).toBe(title);
  expect(headline.text ?? '').toMatch(text);
  const korean = JSON.stringify([headlineOf(facts, 'ko'), timelineOf(facts, 'ko')]);
  expect(korean).toMatch(/[가-힣]/);
  expect(korean).not.toMatch(/\{\{|\(가\)|\(를\)|\(는\)|second|minute|undefined/);
});

const lines = (changes: Partial<StatusFacts>): string[] =>
  timelineOf({ ...base, ...changes }, 'en').flatMap((block) =>
    block.kind === 'timeline' ? block.entries.map(({ time, text, state }) => `${state} ${time} ${text}`) : [],
  );

test('the recovery steps list what has happened, and only the next thing that will', () => {
  expect(lines(failure(tolerating))).toEqual([
    'done 0:00 node-2 loses power and stops sending heartbeats.',
    'current 0:50 The node controller marks it `NotReady`.',
    'upcoming next At 5:50, the toleration will expire and its pod will be evicted.',
  ]);
  expect(lines(failure({ ...replacing, failedRequests: 9, failingUs: 10.2 * S }))).toEqual([
    'done 0:00 node-2 loses power and stops sending heartbeats. Requests start to fail.',
    'done 0:50 The node controller marks it `NotReady`. Services stop using its pods.',
    "done 5:50 After 5 minutes, its pod's toleration expires and the pod is evicted (deleted).",
    'current 5:50 The ReplicaSet controller creates a new pod. The scheduler picks node-3.',
    'upcoming next The new pod will start and become Ready.',
  ]);
});

test('the steps say when requests start to fail, and in which seconds the node will be NotReady', () => {
  expect(lines(failure({ ...tolerating, cause: 'kubelet', failedRequests: 9, failingUs: 61 * S })).slice(0, 2)).toEqual(
    [
      'done 0:00 The kubelet on node-2 stops sending heartbeats.',
      'current 0:50 The node controller marks it `NotReady`. Services stop using its pods. Requests start to fail.',
    ],
  );
  const unnoticed = failure({ dueUs: 51 * S });
  expect(headlineOf({ ...base, ...unnoticed }, 'en').text).toMatch(/waits 50 seconds .* 9 seconds before/);
  expect(lines(unnoticed).at(-1)).toContain('Between 0:41 and 0:46');
});

test("a step's time stays the same when the exact time replaces a timestamp", () => {
  expect(lines(failure({ ...tolerating, notReadyUs: 60.9 * S }))).toEqual(lines(failure(tolerating)));
});

test('the steps of an outage say when the wait ends', () => {
  expect(lines({ outage: { ...scheduler, startUs: 490 * S, untilUs: 503 * S } })).toEqual([
    'done 0:00 The process stops.',
    'current now Waiting for the Lease to expire.',
    'upcoming 0:13 There will be no leader until you fix the failure.',
  ]);
});

test("a class's status doesn't show what other students wrote", () => {
  const title = (news: MarkRecord, own = 'default') => headlineOf(forClass({ ...base, news }, own), 'en').title;
  const pending = mark('why', 'kube-scheduler.failed', 'pods/student-ana/rude', { message: '' });
  expect(title(pending)).not.toContain('rude');
  expect(title(pending, 'student-ana')).toContain('rude');
  expect(title(mark('command', 'kubectl run rude --image=nginx'))).not.toContain('rude');
  expect(title(mark('fault', 'power-off', 'node-1'))).toContain('node-1');
  const lost = failure({ stage: 'settled', unreplaced: [{ name: 'rude', isStateful: true }] });
  expect(JSON.stringify(headlineOf(forClass({ ...base, ...lost }, 'default'), 'en'))).not.toContain('rude');
  const facts = forClass({ ...base, ...failure(replacing), wait: [0, 'eviction', 'pods/student-ana/rude'] }, 'default');
  expect(JSON.stringify([facts.wait, timelineOf(facts, 'en')])).not.toMatch(/rude|shop-m3x8q/);
});
