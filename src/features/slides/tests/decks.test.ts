import { readFileSync } from 'node:fs';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import type { LoadedLesson } from '../../lesson/page/course/load.ts';
import { slidesOfLesson } from '../page/of-lesson.ts';
import { loadTexts } from '../../../app/i18n/index.ts';
import { insertSlides } from '../page/edit.ts';
import { outagesOf } from '../../../read-cluster/outage.ts';
import { viewUs } from '../../../app/state/index.ts';
import { withClusters } from '../../../app/state/activities/slide-clusters.ts';
import { clusterOf } from '../logic/read.ts';
import { deckFile } from '../logic/write.ts';
import { readLesson } from '../../lesson/logic/read.ts';
import { freshSession, workers, type OwnBookmark, type SessionFile } from '../../../protocol/index.ts';
import { parseSessionFile } from '../../../protocol/sessions/session-file.ts';
import { audienceSlide } from '../../../protocol/teaching/slide-audience.ts';
import { connectConcurrently, openTab, type Tab } from '../../../../tests/harness/tab.ts';
import { arrowsOf } from '../page/arrows.ts';
import '../../../../tests/harness/features.ts';
import { replayed } from '../../../../tests/harness/wait.ts';

const S = 1_000_000;
const talk: SessionFile = {
  ...freshSession('talk', workers({ count: 1, hollow: true })),
  commands: [{ atUs: 45 * S, command: { type: 'kubectl', line: 'create namespace later' } }],
  playheadUs: 60 * S,
  bookmarks: [40, 50].map((seconds) => ({ atUs: seconds * S, name: `At ${seconds} s` })),
};

const LESSON = `---
kubeglass: 1
id: teams
title: Teams
scenario: {nodes: 1}
---
## Create a namespace

Run this:

\`\`\`sh run
kubectl create namespace team
\`\`\`

\`\`\`yaml step
check: [{get: namespace/team}]
notes: Ask who uses **namespaces**.
\`\`\`

## What happens to the node?

\`\`\`yaml step
id: guess
predict: true
values: {node: {get: nodes, pick: last}}
choices: [{text: Nothing, why: It stops.}, {text: It loses power, correct: true, why: Someone unplugs it.}]
\`\`\`

## {{node}} is off

\`\`\`yaml step
reveal: guess
show: ['node/{{node}}']
setup: {fault: power-off, target: node-1}
wait: [{machine: node-1, powered: false}]
\`\`\`
`;

beforeAll(() => loadTexts());

async function open(first: SessionFile): Promise<Tab> {
  const tab = await openTab({ first, connect: connectConcurrently });
  onTestFinished(() => tab.close());
  return tab;
}

async function finish<T>({ until }: Tab, work: Promise<T>): Promise<T> {
  let done = false;
  return (await Promise.all([work.finally(() => (done = true)), until(() => done)]))[0];
}

function made(tab: Tab, source: string, signal = new AbortController().signal) {
  const read = readLesson(source);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const lesson: LoadedLesson = { ...read.value, key: 'own', translation: undefined };
  return finish(tab, slidesOfLesson(tab.store, lesson, { language: 'en', signal }));
}

/** Shows a slide, and returns what is on the stage. */
async function show(tab: Tab, index: number) {
  const { deck, world, playback } = tab.store;
  await finish(tab, deck.show(index));
  expect(deck.state.getState()).toMatchObject({ at: index, shown: true });
  expect(viewUs(playback.getState())).toBe(deck.slides[index]!.atUs);
  const namespaces = ['live', 'later', 'team'].filter((name) => world.tables.objects.has(`namespaces/${name}`));
  return [...namespaces, ...(world.tables.machines.get('node-1')!.powered ? [] : ['off'])];
}

test('a lesson becomes slides without touching the open cluster, and its prediction is answered by the reveal step', async () => {
  const tab = await open(talk);
  const { slides, stuckAt } = await made(tab, LESSON);
  expect([stuckAt, tab.store.session.file.commands]).toEqual([
    undefined,
    talk.commands.map((entry) => ({ ...entry, exitCode: 0 })),
  ]);
  expect(slides).toMatchObject([
    { text: 'Run this:\n\n```sh run\nkubectl create namespace team\n```', notes: 'Ask who uses **namespaces**.' },
    { predict: 'guess', right: 1 },
    { name: 'node-1 is off', reveal: 'guess', show: ['node/node-1'] },
  ]);
  expect(JSON.stringify(audienceSlide(slides, 1, true))).not.toMatch(/right|unplugs|It stops/);
  expect(audienceSlide(slides, 2, true)!.revealed).toMatchObject({
    right: 1,
    why: 'Someone unplugs it.',
    whyNot: ['It stops.', ''],
  });
});

test('inserted slides bring their cluster, and each slide shows its own moment in any order', async () => {
  const tab = await open(talk);
  const { store } = tab;
  const { present } = store.session.saved;
  await insertSlides(store, 1, (await made(tab, LESSON)).slides);
  expect(await show(tab, 1)).toEqual([]);
  await finish(tab, store.act({ type: 'kubectl', line: 'create namespace live' }));
  expect(store.deck.state.getState()).toMatchObject({ at: 1, shown: true });
  expect(await show(tab, 2)).toEqual(['team']);
  expect(await show(tab, 4)).toEqual(['later']);
  expect(await show(tab, 3)).toEqual(['team', 'off']);
  expect(await show(tab, 0)).toEqual([]);
  expect(store.session.saved.present).toBe(present);
  expect(store.deck.slides.filter(({ cluster }) => cluster)).toHaveLength(3);
  expect(parseSessionFile(store.session.file)).toMatchObject({ ok: true });
  expect(store.notices.getState().notices.map(({ key }) => key)).toContain('cluster-kept');
});

test('a session that was saved after a live command still shows each slide’s moment', async () => {
  const tab = await open(talk);
  await show(tab, 0);
  await finish(tab, tab.store.act({ type: 'kubectl', line: 'create namespace live' }));
  const reloaded = await open(JSON.parse(JSON.stringify({ ...tab.store.session.file, futures: [] })) as SessionFile);
  expect(await show(reloaded, 1)).toEqual(['later']);
});

test.each([
  ['kubectl get nodes', true],
  ['kubectl create namespace live', false],
])('after `%s` on a slide, the clock is paused: %s', async (line, isPaused) => {
  const tab = await open(talk);
  const { store } = tab;
  await show(tab, 0);
  await finish(tab, replayed(store.branches.forkHere()));
  store.runInNewBranch();
  await finish(tab, store.act({ type: 'terminal', terminal: 'page', input: `${line}\n` }));
  await tab.until(() => store.transcript.getState().records.at(-1)?.kind === 'prompt');
  await tab.until(() => store.playback.getState().clock.paused || store.playback.getState().nowUs > 50 * S);
  expect(store.playback.getState().clock.paused).toBe(isPaused);
});

test('a slide that is replayed to show a message reports no outage in a healthy cluster', async () => {
  const tab = await open({ ...talk, bookmarks: [{ atUs: 20 * S, name: 'A message', message: 1 }] });
  await show(tab, 0);
  expect(outagesOf(tab.store.world, 20 * S, { renewDeadlineUs: 10 * S })).toEqual([]);
});

test('quick clicker presses all count, and a question takes one press to reveal unless it is a prediction', async () => {
  const choices = ['One', 'Two'];
  const extras = [{ choices, predict: 'a' }, { reveal: 'a' }, { choices }, {}];
  const tab = await open({ ...talk, bookmarks: extras.map((extra) => ({ atUs: 40 * S, name: 'Slide', ...extra })) });
  await finish(tab, Promise.all([1, 2, 3, 4].map(() => tab.store.deck.walk(1))));
  expect(tab.store.deck.state.getState()).toMatchObject({ at: 2, open: true });
});

test('a lesson that gets stuck gives the slides up to there, and making slides can be canceled', async () => {
  const tab = await open(talk);
  const stuck = await made(tab, LESSON.replace('powered: false}]', 'powered: false}]\nverify: [{get: pod/none}]'));
  expect([stuck.slides.length, stuck.stuckAt]).toEqual([2, 2]);
  await expect(made(tab, LESSON, AbortSignal.abort())).rejects.toThrow(/abort/);
});

test('a deck survives being saved as a lesson file, whatever its slides hold', async () => {
  const tab = await open(talk);
  const odd: OwnBookmark[] = [
    {
      atUs: 1,
      name: 'Desired **and** `actual`',
      text: 'A {{value}}\n\n```sh run\nls\n```',
      notes: '```\ncode\n```\n---',
    },
    { atUs: 2, name: 'C#', text: '## Heading\n\n```open', panel: 'causes', tempo: 0.1, covered: true },
    { atUs: 3, name: '', selected: { kind: 'actor', key: 'node-1/kubelet', view: 'why' }, show: ['etcd'] },
    { atUs: 3, name: 'A view', view: 'capacity', subject: 'pods/default/web' },
    {
      atUs: 3,
      name: 'A slider',
      slider: { label: 'Pods', object: 'deployment/web', field: 'spec.replicas', min: 1, max: 4 },
    },
    { atUs: 4, name: 'A story', story: { id: 'birth', about: 'pods/default/web', step: 2 }, message: 7 },
  ];
  const poll = { atUs: 5, name: 'A poll', choices: ['No', '3', 'a: b'] };
  await insertSlides(tab.store, 1, [...odd, ...(await made(tab, LESSON)).slides]);
  await insertSlides(tab.store, tab.store.deck.slides.length, [poll]);
  const { slides } = tab.store.deck;
  const { slides: read } = await made(tab, deckFile(slides, clusterOf(talk), 'en'));
  expect(read).toEqual(withClusters(slides));
});

test('a released deck survives too, and steps that are added to its file get a moment', async () => {
  const tab = await open(talk);
  const released = parseSessionFile(JSON.parse(readFileSync('tests/released/3823ad8/deck-session.json', 'utf8')));
  if (!released.ok) throw new Error('unreadable');
  const cluster = clusterOf(released.value);
  const { slides } = await made(tab, deckFile(released.value.bookmarks!, cluster, 'en'));
  expect(slides).toEqual(released.value.bookmarks!.map((slide) => ({ ...slide, cluster })));

  const file = deckFile(talk.bookmarks!, clusterOf(talk), 'en').replace('## At 50', '## Added\n\nText\n\n## At 50');
  const task = LESSON.slice(LESSON.indexOf('## Create'), LESSON.indexOf('## What'));
  const edited = (await made(tab, `${file}\n${task}## Done`)).slides;
  expect(edited[1]).toMatchObject({ name: 'Added', text: 'Text', atUs: 40 * S });
  await insertSlides(tab.store, 0, edited);
  expect(await show(tab, 4)).toEqual(['later', 'team']);
});

test("slides carry their lesson's images, also in a file where two images had the same name", async () => {
  const tab = await open(talk);
  const [one, other] = ['AAAA', 'BBBB'].map((data) => `data:image/png;base64,${data}`) as [string, string];
  const pictured = (url: string) =>
    `${LESSON.slice(0, LESSON.indexOf('##'))}## Map\n\n![A map](map.png)\n\n## Plain\n\nText\n\n[map.png]: ${url}\n`;
  const slides = [...(await made(tab, pictured(one))).slides, ...(await made(tab, pictured(other))).slides];
  expect(slides.map(({ images }) => images)).toEqual([{ 'map.png': one }, undefined, { 'map.png': other }, undefined]);
  expect(parseSessionFile({ ...talk, bookmarks: slides })).toMatchObject({ value: { bookmarks: slides } });
  const remote = { ...slides[0]!, images: { 'map.png': 'https://example.com/map.png' } };
  expect(parseSessionFile({ ...talk, bookmarks: [remote] }).ok).toBe(false);
  const { slides: read } = await made(tab, deckFile(slides, clusterOf(talk), 'en'));
  expect([read[0]!.images, read[2]!.images]).toEqual([{ 'map.png': one }, { 'slide-3-map.png': other }]);
});

test('a diagram gets back the arrows whose messages the page has lost', async () => {
  const command = { type: 'kubectl', line: 'run hello --image=nginx:1.27' } as const;
  const slide: OwnBookmark = { atUs: 42 * S, name: 'Running', view: 'creation', show: ['pod/hello'] };
  const tab = await open({
    ...freshSession('arrows', workers({ count: 1 })),
    commands: [{ atUs: 30 * S, command }],
    playheadUs: 200 * S,
    bookmarks: [{ ...slide, atUs: 30.1 * S }, slide],
  });
  // A replay this short keeps them all, which a long one doesn't.
  tab.store.messages.truncate(30 * S);
  await show(tab, 0);
  const arrows = arrowsOf(tab.store, slide);
  expect(arrows).toHaveLength(6);
  tab.store.messages.truncate(arrows[1]!.sentUs);
  await show(tab, 1);
  expect(arrowsOf(tab.store, slide)).toHaveLength(9);
});
