import { describe, expect, test } from 'vitest';
import { lastAction } from '../../../app/state/queries/actions.ts';
import { openShop } from '../../../../tests/harness/status.ts';
import { advance, answer, missesAt, NEW_ATTEMPT, scoreOf, showAnswer, type Attempt } from '../logic/attempt.ts';
import { chainOf, type Chain } from '../logic/chain.ts';
import { COMPONENTS, detailsOf, MANAGER, type Pick } from '../logic/picks.ts';
import { namesOf, ROUND_IDS, roundOf, sessionOf, type Round, type RoundId } from '../logic/rounds.ts';
import { eventText, feedbackText } from '../page/words.ts';

const SEEDS = [0, 1, 48_213, 999_998];

async function play(round: Round): Promise<Chain> {
  const tab = await openShop(sessionOf(round));
  const action = lastAction(tab.store.world)!;
  const chain = chainOf(action, tab.store.marks.between(action.atUs, Infinity));
  tab.close();
  return chain;
}

/** Every whole answer. */
const PICKS = COMPONENTS.flatMap((component): Pick[] =>
  detailsOf(component).length > 0 ? detailsOf(component).map((detail) => ({ component, detail })) : [{ component }],
);

/** Picks the component, and then its detail if that is asked for. */
function choose(chain: Chain, attempt: Attempt, { component, detail }: Pick): Attempt {
  const first = answer(chain, { ...attempt, component: undefined }, { component });
  return first.component && !first.latest ? answer(chain, first, { component, detail }) : first;
}

const nameOf = ({ component, detail }: Pick): string => detail ?? component;

/** A new pod's steps. `also` is accepted until it has started. */
const newPod = (also = '', atFirst = '', early = 'endpointslice') => [
  `replicaset: ${also} ${atFirst}`,
  `kube-scheduler: ${also}`,
  `start: containerd ${also}`,
  `report: start containerd nobody ${early}`,
];
const SERVICE = ['endpointslice: deployment replicaset', 'kube-proxy:'];
const OLD_POD = 'stop remove containerd kubectl endpointslice kube-proxy';

/** For each step, who acts, and what else is accepted. So is a status update while controllers run, and nothing else. */
const EXPECTED: Record<RoundId, readonly string[]> = {
  'scale-up': ['deployment:', ...newPod(), ...SERVICE],
  'deleted-pod': [...newPod(OLD_POD), ...SERVICE],
  'new-deployment': ['deployment:', ...newPod('', '', '')],
  rollout: [
    'deployment:',
    ...newPod(),
    'deployment: replicaset endpointslice kube-proxy',
    'replicaset: deployment endpointslice kube-proxy',
  ],
  drain: ['kubectl: node', ...newPod(`node ${OLD_POD}`), ...SERVICE],
  'lost-node': [
    'node: nobody',
    'eviction: node endpointslice kube-proxy nobody',
    ...newPod('endpointslice kube-proxy', 'nobody'),
    ...SERVICE,
  ],
  'no-scheduler': ['deployment:', 'replicaset:', 'nobody:'],
  'no-controllers': ['stop: containerd kubectl nobody', 'remove: containerd kubectl nobody', 'nobody:'],
  'unwatched-node': ['nobody:'],
};

const UNWRITTEN = /\{\{|undefined|NaN|\([가를는와으]\)|\b(step|blocked|roles|idle|picks|remarks|arguable)\.\w/;

test('every round has its expected steps', () => {
  expect(Object.keys(EXPECTED).toSorted()).toEqual(ROUND_IDS.toSorted());
});

describe.each(ROUND_IDS)('%s', (id) => {
  test.each(SEEDS)('is played with right, concurrent and wrong picks, with the seed %d', async (seed) => {
    const chain = await play({ id, seed });
    expect(chain.links.slice(1).map(nameOf)).toEqual(EXPECTED[id].map((line) => line.split(':')[0]));
    let attempt = advance(NEW_ATTEMPT);
    for (const line of EXPECTED[id]) {
      const [before, link] = [attempt, chain.links[attempt.at]!];
      const outcomes = PICKS.map((pick) => ({ pick, after: choose(chain, before, pick) }));
      const right = outcomes.filter(({ after }) => after.at > before.at);
      expect(right.map(({ pick }) => pick)).toEqual([{ component: link.component, detail: link.detail }]);
      const also = [
        ...(line.match(/(?<= )\S+/g) ?? []),
        ...(chain.action.wait?.obstacle === MANAGER ? [] : ['status']),
      ];
      const accepted = outcomes.filter(({ after }) => after.latest?.aside).map(({ pick }) => nameOf(pick));
      expect(accepted.sort(), line).toEqual([...new Set(also)].sort());
      for (const { after } of outcomes.filter((outcome) => !right.includes(outcome))) {
        expect(missesAt(after, before.at)).toHaveLength(after.latest!.aside ? 0 : 1);
        expect(feedbackText(chain, after.latest!, 'en')).not.toMatch(UNWRITTEN);
        expect(feedbackText(chain, after.latest!, 'ko')).not.toMatch(UNWRITTEN);
      }
      for (const language of ['en', 'ko'] as const) expect(eventText(chain, link, language)).not.toMatch(UNWRITTEN);
      attempt = right[0]!.after;
    }
    expect(scoreOf(chain, attempt)).toEqual({ right: EXPECTED[id].length, of: EXPECTED[id].length });
    // The stage only ever plays forward.
    const times = chain.links.map(({ atUs }) => atUs);
    expect(times).toEqual(times.toSorted((one, other) => one - other));
  });
});

test('a lost node is explained in the words of “What happened”', async () => {
  const chain = await play({ id: 'lost-node', seed: 1 });
  expect(chain.links.map((link) => eventText(chain, link, 'en').replace(/\*|-\w{5}`|`/g, ''))).toEqual([
    'node-2 loses power',
    'Node controller marks it NotReady',
    'Taint eviction controller evicts blog',
    'ReplicaSet controller creates blog',
    'Scheduler picks node-1',
    'kubelet starts the new pod',
    'kubelet reports the new pod as Ready',
    'EndpointSlice controller adds the new pod to Service blog',
    'kube-proxy updates its routing rules',
  ]);
});

test.each([
  [
    'lost-node',
    2,
    { component: MANAGER, detail: 'replicaset' },
    "A pod on a failed node still counts until it's deleted.",
  ],
  ['lost-node', 3, { component: 'kubelet/node-2' }, 'But node-2 has no power.'],
  ['lost-node', 5, { component: MANAGER, detail: 'replicaset' }, 'No ReplicaSet has too few or too many right now.'],
  [
    'drain',
    1,
    { component: MANAGER, detail: 'eviction' },
    'A cordon only adds a `NoSchedule` taint, which evicts nothing.',
  ],
  ['scale-up', 3, { component: 'kubelet/node-1' }, "The new pod isn't assigned to a node yet."],
  ['scale-up', 4, { component: 'kubelet/node-1' }, 'The new pod is assigned to the other node.'],
  ['no-scheduler', 3, { component: 'kube-scheduler' }, "But it's stopped."],
] as const)('in %s at step %d, %j is told why not', async (id, at, pick, reason) => {
  const chain = await play({ id, seed: 1 });
  expect(feedbackText(chain, choose(chain, { ...NEW_ATTEMPT, at }, pick).latest!, 'en')).toContain(reason);
});

test('only wrong picks and answers that were shown lower the score', async () => {
  const chain = await play({ id: 'no-controllers', seed: 1 });
  const picks: Pick[] = [
    { component: 'containerd' },
    { component: 'kubelet/node-2', detail: 'stop' },
    { component: 'kubelet/node-2', detail: 'report' },
    { component: 'kubelet/node-2', detail: 'remove' },
  ];
  const attempt = picks.reduce((before, pick) => choose(chain, before, pick), advance(NEW_ATTEMPT));
  expect(scoreOf(chain, attempt)).toEqual({ right: 2, of: 3 });
  expect(scoreOf(chain, showAnswer(attempt))).toEqual({ right: 1, of: 3 });
});

test('the seed varies the names and the nodes, and a session names its round', () => {
  const all = SEEDS.map((seed) => namesOf({ id: 'drain', seed }));
  expect([new Set(all.map(({ app }) => app)).size > 1, new Set(all.map(({ node }) => node)).size]).toEqual([true, 2]);
  expect(roundOf(sessionOf({ id: 'drain', seed: 7 }))).toEqual({ id: 'drain', seed: 7 });
  expect(roundOf({ seed: 'shop' })).toBeUndefined();
});
