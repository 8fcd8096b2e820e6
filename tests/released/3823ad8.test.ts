import { expect, onTestFinished, test } from 'vitest';
import { loadTexts } from '../../src/app/i18n/index.ts';
import { divergenceText } from '../../src/app/shell/divergence-text.ts';
import { questionIn } from '../../src/features/classroom/page/poll/question-link.ts';
import { readProgress } from '../../src/features/lesson/page/progress/progress.ts';
import { arrive, sessionOf } from '../../src/app/shell/links/sessions.ts';
import { linkOptionsIn } from '../../src/app/shell/links/link-options.ts';
import { askedBy } from '../../src/app/state/session/link-request.ts';
import { memorySessions } from '../../src/app/state/session/index.ts';
import { decodeShareLink } from '../../src/app/state/session/share-link.ts';
import { createAppStore } from '../../src/app/state/index.ts';
import { catalog } from '../../src/features/lesson/page/course/catalog.ts';
import { foulOf } from '../../src/features/storm/logic/rules.ts';
import { CURRENT_REVISION, parseSessionFile, type SessionFile, stormDayOf } from '../../src/protocol/index.ts';
import { readScenarioText } from '../../src/protocol/scenarios/scenario-text.ts';
import '../harness/features.ts';
import { openRun } from '../harness/session-run.ts';
import { openTab, type TabOptions } from '../harness/tab.ts';
import { accepted, samplesOf } from './artefacts.ts';

const { textOf, jsonOf } = samplesOf('3823ad8');
type LinkName = 'present' | 'at' | 'slide' | 'ask' | 'start' | 'lesson' | 'story' | 'storm' | 'lessons';
const links = jsonOf<Readonly<Record<LinkName, string>>>('links.json');
const urlOf = (link: string): URL => new URL(link, 'https://course.example/');

const QUESTION = '누가 먼저 <img src=x onerror=alert(1)>?';
const CHOICES = ['The scheduler', '<u>Nobody</u>', 'kubelet'];
const SLIDES = [
  { name: 'Four <b>machines</b> 네 대', notes: 'Say <i>why</i> 왜' },
  { name: QUESTION, choices: CHOICES, right: 1, covered: true },
];

async function open(options: TabOptions) {
  const tab = await openTab(options, createAppStore);
  onTestFinished(() => tab.close());
  return tab;
}

/** Opens a link as the page does at startup. */
async function openLink(link: string) {
  const asked = askedBy(urlOf(link).hash);
  const tab = await open({ hash: asked.opens, named: sessionOf });
  await arrive(asked, null);
  return tab;
}

test.each([
  ['file', () => parseSessionFile(jsonOf('deck-session.json'))],
  ['share link', () => decodeShareLink(links.present)],
])("the session %s has the user's nodes, file, ConfigMap and slides", (_, read) => {
  const session = accepted(read());
  expect(session).toMatchObject({ playheadUs: 150_000_000, bookmarks: SLIDES });
  const { cluster, shell } = openRun(session);
  expect(cluster.objects('nodes')).toHaveLength(5);
  expect(shell('cat mine.txt; kubectl get configmap mine -o name')).toBe('안녕 mine\nconfigmap/mine\n');
});

test.each(['postgres', 'nfs'])('the data that the user stored in the %s session is still there', (name) => {
  const { probes, seen } = jsonOf<Record<'probes' | 'seen', string[]>>(`data-inside/${name}.seen.json`);
  const { shell } = openRun(accepted(parseSessionFile(jsonOf(`data-inside/${name}.json`))));
  expect(probes.map(shell)).toEqual(seen);
});

test('updating a copy keeps the original, and names what the current rules break', async () => {
  const { store, until } = await open({ saved: memorySessions(jsonOf<SessionFile>('data-inside/postgres.json')) });
  const notice = (wanted: string) => store.notices.getState().notices.findLast(({ key }) => key === wanted);
  const original = store.session.saved.present;
  await until(() => notice('earlier-rules') !== undefined);
  notice('earlier-rules')!.action!.run();
  await until(() => store.session.file.revision === CURRENT_REVISION && notice('earlier-rules') === undefined);
  await loadTexts('en');
  expect(divergenceText(notice('astray')!.divergence!)).toBe(
    'The first command that ended differently is “kubectl exec deploy/db -- psql -U postgres -c ' +
      `"create table notes (t text); insert into notes values ('week 3')"” at 00:01:38.000. ` +
      'Its exit code was 0 and is now 1. deployment/db was 1/1 and is now 0/1.',
  );
  expect(store.session.saved.present).not.toBe(original);
  expect(await store.session.saved.peek(original)).toMatchObject({ revision: 2 });

  notice('session-kept')!.action!.run();
  await until(() => notice('earlier-rules') !== undefined);
  expect(notice('astray')?.divergence?.hasSummary).not.toBe(true);
});

test("the offer to update doesn't stay on top of a slide", async () => {
  const { store, until } = await openLink(links.slide);
  await until(() => store.deck.state.getState().shown);
  expect(store.session.file.revision).toBeLessThan(CURRENT_REVISION);
  expect(store.notices.getState().notices.map(({ key }) => key)).not.toContain('earlier-rules');
});

test('a session from 0.1.0 causes a warning only if it replays to a different state', async () => {
  const original = { ...jsonOf<SessionFile>('deck-session.json'), playheadUs: 20_000_000, bookmarks: [] };
  const session = { ...original, commands: original.commands.slice(0, 4), arrivesAt: undefined };
  const warnings = async (saved: SessionFile) => {
    const { store } = await open({ saved: memorySessions(saved) });
    return store.notices.getState().notices.filter(({ key }) => !['restored', 'earlier-rules'].includes(key));
  };
  const { store, until } = await open({ saved: memorySessions(session) });
  let signed: SessionFile | undefined;
  void store.session.signed().then((file) => (signed = file));
  await until(() => signed !== undefined);
  const same = { ...signed!, engine: original.engine };
  expect(await warnings(same)).toEqual([]);
  expect(await warnings({ ...same, arrivesAt: { ...same.arrivesAt!, stateHash: '00000000' } })).toMatchObject([
    { key: 'astray', params: { maker: ' (kubeglass 0.1.0)' } },
  ]);
});

test('a link to a time shows that time', async () => {
  const { store, until } = await openLink(links.at);
  await until(() => store.playback.getState().playheadUs !== null);
  expect(store.playback.getState().playheadUs).toBe(80_500_000);
  expect(store.world.byResource.keys('nodes')).toHaveLength(5);
});

test('a link to a slide shows its question with the answer covered', async () => {
  const { store, until } = await openLink(links.slide);
  await until(() => store.deck.state.getState().shown);
  expect(store.deck.state.getState()).toMatchObject({ at: 1, open: false });
  expect(store.deck.slides).toMatchObject(SLIDES);
});

test('a poll link has the question and its answers', () => {
  expect(questionIn(urlOf(links.ask).hash)).toMatchObject({ text: QUESTION, choices: CHOICES });
});

test('a link to a built-in cluster sets the time, language and theme', async () => {
  expect(linkOptionsIn(urlOf(links.start).search)).toEqual({ language: 'ko', theme: 'dark' });
  const { store, until } = await openLink(links.start);
  await until(() => store.playback.getState().nowUs >= 80_000_000);
  expect(store.playback.getState().nowUs).toBe(80_000_000);
  expect(store.world.byResource.keys('nodes')).toHaveLength(9);
});

test('links to a lesson, a story and a storm start them', async () => {
  const lesson = await openLink(links.lesson);
  await lesson.until(() => lesson.store.activity.current.kind === 'lesson');
  expect(lesson.store.activity.current.lesson).toBe('pod-dies');
  const { store, until } = await openLink(links.story);
  await until(() => store.storyPlayer.state.getState().story !== null);
  expect(store.storyPlayer.state.getState().story?.id).toBe('birth');
  expect(stormDayOf((await sessionOf(links.storm))!)).toBe('2026-12-25');
});

test("a shared storm result opens at the storm's end and still counts", () => {
  const session = accepted(decodeShareLink(new URL(textOf('storm-result.txt').trim().split('\n').at(-1)!).hash));
  expect(stormDayOf(session)).toBe('2026-12-25');
  expect(session.playheadUs).toBeGreaterThan(session.topology.storm!.toUs);
  const shop = openRun(session).shell(
    "kubectl get deployment shop -o jsonpath='{.spec.replicas} {.spec.template.spec.containers[*].image}'",
  );
  const [replicas, ...images] = shop.split(' ');
  expect(replicas).toBe('5');
  expect(foulOf(session, [images])).toBeUndefined();
});

test('a progress file is read, and every lesson ID is still known', () => {
  expect(readProgress(textOf('kubeglass-lessons.json'))).toMatchObject({
    finished: { 'pod-dies': { right: 2, of: 3 } },
  });
  expect(catalog.map(({ id }) => id)).toEqual(expect.arrayContaining(links.lessons.split(' ')));
});

/** Runs a scenario for 240 s and returns a terminal on it. */
function runScenario(name: string): (line: string) => string {
  const { session, unknown } = readScenarioText(textOf(name), { seed: name });
  expect(unknown).toBeUndefined();
  return openRun(session!, 240_000).shell;
}

test('the cloud scenario has its runtime, load balancer, Ingress, NetworkPolicy, Gateway and autoscaler', () => {
  const shell = runScenario('cloud.yaml');
  const curl = (target: string): string => `curl -s -m 3 -o /dev/null -w '%{http_code}' ${target}`;
  expect(shell('kubectl get node extra -o jsonpath={.status.nodeInfo.containerRuntimeVersion}')).toContain('cri-o');
  const requests = [
    curl('$(kubectl get service web -o jsonpath={.status.loadBalancer.ingress[0].ip})'),
    curl('node-1:30080'),
    `kubectl exec deploy/web -- ${curl('web')}`,
    `kubectl exec deploy/web -- ${curl('hidden')}`,
  ];
  expect(requests.map(shell)).toEqual(['200', '200', '200', '000']);
  expect(shell('kubectl get gatewayclass -o name')).toContain('/nginx');
  expect(shell('kubectl get leases -n kube-system -o name')).toContain('/cluster-autoscaler');
});

test('the kubeadm scenario ends with two Ready nodes', () => {
  expect(runScenario('bare.yaml')("kubectl get nodes | grep -c ' Ready'")).toBe('2\n');
});
