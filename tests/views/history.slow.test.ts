import { afterAll, expect, test } from 'vitest';
import { clockText, changeLanguage } from '../../src/app/i18n/index.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import { actionsOf } from '../../src/app/views/history/actions.ts';
import { arithmeticOf, decisionsOf } from '../../src/app/views/history/draw-autoscaler.ts';
import { type Calculation, readHistory } from '../../src/app/views/history/facts.ts';
import { historyFigure } from '../../src/app/views/history/layout.ts';
import { historyTexts } from '../../src/app/views/history/text/index.ts';
import { workers } from '../../src/protocol/scenarios/topology.ts';
import { fitEverywhere, itemsOf, rooms, textsOf } from '../harness/drawing.ts';
import { startCluster } from '../harness/random-cluster.ts';

await changeLanguage('en');
await historyTexts.load();
const { store, apply, kubectl, run, wait, close } = await startCluster(workers({ count: 2, metrics: true }));
afterAll(close);

const read = (subject: string, atUs = store.playback.getState().nowUs) =>
  readHistory({ ...snapshotOf(store), atUs, subjects: [subject] })!;

function draw(subject: string, atUs?: number) {
  const facts = read(subject, atUs);
  return fitEverywhere(historyFigure(store.world, facts, actionsOf(facts)));
}

test.each([
  [32, 32, 'stay at 5 (within the tolerance)'],
  [33, 20, 'stay at 5 (some pods have no metrics yet)'],
])('an HPA that measures %d and calculates with %d says why nothing changes', (measured, value, outcome) => {
  const five = { pods: 5, current: 5, recommended: 5, replicas: 5 };
  expect(arithmeticOf({ ...five, unit: 'percent', target: 30, measured, value } as Calculation)[1]).toBe(outcome);
});

test('an HPA that scales beyond its result says that it used an earlier one', () => {
  const counts = { pods: 6, current: 6, recommended: 6, replicas: 7, highest: 7 };
  expect(arithmeticOf({ ...counts, unit: 'percent', target: 20, measured: 41, value: 17 } as Calculation)).toEqual([
    '6 pods × 17% ÷ 20% = 5.1',
    'max(6 now, 7 earlier) → scale up to 7',
  ]);
});

test.each([
  [1, 'DesiredWithinRange', 'minReplicas'],
  [4, 'DesiredWithinRange', 'stabilization window'],
  [4, 'ScaleUpLimit', 'limited by its scaling policy'],
])('an HPA that stays at 2 instead of %d with the reason %s names the cause', (recommended, limit, cause) => {
  const counts = { pods: 2, current: 2, recommended, replicas: 2, limit };
  const calculation = { ...counts, unit: 'percent', target: 30, value: 15 * recommended } as Calculation;
  expect(arithmeticOf(calculation)[1]).toBe(`stay at 2 (${cause})`);
});

test('a scale-up in two steps has the arithmetic that asked for it', () => {
  const steps = [
    { pods: 3, current: 3, value: 42, recommended: 7, replicas: 6, limit: 'ScaleUpLimit' },
    { pods: 6, current: 6, value: 17, recommended: 6, replicas: 7, highest: 7 },
  ].map((one) => ({ ...one, unit: 'percent', target: 20 }) as Calculation);
  expect([...decisionsOf(steps)]).toEqual([[steps[0], ['3 pods × 42% ÷ 20% = 6.3', 'scale up to 6, then 7']]]);
});

test('an HPA shows its arithmetic, and the window that it waits for before it scales down', async () => {
  await kubectl('kubectl create deployment shop --image=registry.k8s.io/hpa-example');
  await kubectl('kubectl set resources deployment shop --requests=cpu=100m');
  await kubectl('kubectl expose deployment shop --port=80');
  await wait(45);
  await run({ type: 'traffic', service: 'shop', requestsPerSecond: 5 });
  await wait(45);
  await kubectl('kubectl autoscale deployment shop --cpu-percent=50 --max=8');
  await kubectl(`kubectl patch hpa shop -p '{"spec":{"behavior":{"scaleDown":{"stabilizationWindowSeconds":90}}}}'`);
  await wait(60);
  const HPA = 'horizontalpodautoscalers/default/shop';
  expect(textsOf(draw(HPA))).toContainEqual(expect.stringMatching(/^1 pod × 12\d% ÷ 50% = 2\.\d+$/));
  expect(textsOf(draw(HPA))).toContain('→ scale up to 3');
  // The chart has the formula's numbers, also where those aren't the measured ones.
  const facts = read(HPA);
  const calculations = facts.autoscaler!.calculations.map((one) => ({ ...one, measured: 999 }));
  const other = fitEverywhere(
    historyFigure(store.world, { ...facts, autoscaler: { ...facts.autoscaler!, calculations } }, actionsOf(facts)),
  );
  expect(itemsOf(other, 'line')).toEqual(itemsOf(draw(HPA), 'line'));
  await run({ type: 'traffic', service: 'shop', requestsPerSecond: 0 });
  await wait(60);
  expect(draw(HPA).sentences.join()).toMatch(/max\([01] now, 3 earlier\) → stay at 3/);
  expect(textsOf(draw(HPA))).toContainEqual(expect.stringMatching(/^Scale-down waits .* more$/));
  await wait(120);
  expect(textsOf(draw(HPA))).toContain('→ scale down to 1');
  await kubectl('kubectl delete hpa,deployment shop');
});

test('a rolling update shows both revisions and its bounds, and the past shows only what had happened', async () => {
  const WEB = 'deployments/default/web';
  await kubectl('kubectl create deployment web --image=nginx:1.27 --replicas=4');
  await wait(45);
  const beforeUs = store.playback.getState().nowUs;
  await kubectl('kubectl set image deployment/web nginx=nginx:1.28');
  await wait(20);
  expect(textsOf(draw(WEB))).toEqual(
    expect.arrayContaining([
      'Revision 2 · nginx:1.28',
      'Revision 2',
      'At most 5 pods',
      'At least 3 ready',
      '4 of 4 ready',
    ]),
  );
  expect(textsOf(draw(WEB)).filter((text) => text.includes('nginx:1.28'))).toHaveLength(1);
  // The chart has the colors of the legend and the bars.
  const fills = itemsOf(draw(WEB), 'line').map(({ fill }) => fill);
  expect(fills).toEqual(expect.arrayContaining(read(WEB).versions.map((version) => `workload:${version}`)));
  const states = itemsOf(draw(WEB), 'pod').map(({ state }) => state);
  expect(states.join()).toBe('gone,gone,gone,gone,ok,ok,ok,ok');
  // In a low room, the newest pods stay and the others are counted.
  const low = fitEverywhere(historyFigure(store.world, read(WEB)), { ...rooms.laptopWithTerminal, height: 160 });
  expect(itemsOf(low, 'pod').map(({ state }) => state)).toEqual(['ok', 'ok', 'ok']);
  expect(low.omitted).toEqual({ pods: 5, details: 1 });
  expect(read(WEB, beforeUs).lifelines!.map(({ isGone }) => isGone)).toEqual([false, false, false, false]);
  await wait(100);
  expect(itemsOf(draw(WEB), 'pod')).toHaveLength(8);
});

test("a Job's back-off doubles until it reaches its limit", async () => {
  const spec = `{restartPolicy: Never, containers: [{name: a, image: busybox, command: [sh, -c, 'sleep 3; exit 2']}]}`;
  await apply(
    `---\n{apiVersion: batch/v1, kind: Job, metadata: {name: report}, spec: {backoffLimit: 2, template: {spec: ${spec}}}}`,
  );
  await wait(55);
  const drawing = draw('jobs/default/report');
  expect(drawing.sentences.join().match(/Waits \d+ s/g)).toEqual(['Waits 10 s', 'Waits 20 s']);
  expect(textsOf(drawing).filter((text) => text === 'Error, exit code 2')).toHaveLength(3);
  expect(textsOf(drawing)).toContain('Failed: BackoffLimitExceeded');
});

test('a CronJob shows its runs and the next one, and every button has a command that works', async () => {
  const BACKUP = 'cronjobs/default/backup';
  await kubectl(`kubectl create cronjob backup --image=busybox --schedule='* * * * *' -- true`);
  await wait(120);
  expect(read(BACKUP).ticks.map(({ outcome }) => outcome)).toEqual(['started', 'started', 'due']);
  expect(itemsOf(draw(BACKUP), 'pod')).toHaveLength(2);
  for (const { description } of [BACKUP, 'deployments/default/web'].flatMap((key) => actionsOf(read(key))))
    expect(await run({ type: 'kubectl', line: description! })).toMatchObject({ exitCode: 0 });
});

test('the buttons that scale a workload stand around its replica count', () => {
  const drawing = draw('deployments/default/web');
  const { replicas } = read('deployments/default/web').workload.object['spec'];
  const [down, up] = ['down', 'up'].map((way) =>
    itemsOf(drawing, 'thing').find(({ name }) => name === `Scale web ${way}`)!,
  );
  const texts = itemsOf(drawing, 'text').filter(({ y }) => y >= up!.y && y < up!.y + up!.height);
  texts.sort((a, b) => a.x - b.x);
  expect(texts.findLast(({ x }) => x < down!.x)?.text).toBe('Replicas');
  expect(texts.find(({ x }) => x > down!.x && x < up!.x)?.text).toBe(String(replicas));
});

test("the users' strip has the color of the version that answered, and counts the failures in sight", async () => {
  const WEB = 'deployments/default/web';
  const strip = () => itemsOf(draw(WEB), 'thing').find(({ name }) => name === 'Users')!;
  const colors = () => itemsOf({ items: strip().children }, 'line').map(({ fill }) => fill);
  await kubectl('kubectl expose deployment web --port=80');
  await wait(60);
  await run({ type: 'traffic', service: 'web', requestsPerSecond: 4 });
  await wait(10);
  expect(strip().description).toBe('4 requests per second, 0 failed in the last minute');
  const color = `workload:${itemsOf(draw(WEB), 'pod').at(-1)!.version}`;
  expect(colors()).toEqual([color]);
  await kubectl('kubectl scale deployment web --replicas=0');
  await wait(10);
  expect(colors()).toEqual([color, 'bad-fill']);
  const failed = store.tallies.between(read(WEB).range.fromUs, Infinity).reduce((sum, one) => sum + one.failed, 0);
  expect(textsOf(draw(WEB))).toContain(`${failed} failed`);
  expect(textsOf(draw(WEB))).toContain(`Users since ${clockText(read(WEB).range.fromUs)}`);
  // It would answer a question about a lost pod's waits.
  const usersIn = (shown: string[]) => readHistory({ ...snapshotOf(store), subjects: [WEB], shown })!.users;
  expect(usersIn(['deployment/web'])).toBeDefined();
  expect(usersIn(['deployment/web', 'history/unnoticed'])).toBeUndefined();
});

test('many deleted pods share one row, which opens', async () => {
  await kubectl('kubectl create deployment many --image=nginx --replicas=20');
  await wait(40);
  await kubectl('kubectl scale deployment many --replicas=1');
  await wait(20);
  const rows = (isOpen: boolean): string[] =>
    itemsOf(fitEverywhere(historyFigure(store.world, read('deployments/default/many'), [], { isOpen })), 'thing')
      .map(({ name }) => name)
      .filter((name) => /^Life of|deleted$/.test(name));
  expect(rows(false)).toEqual(['19 deleted', expect.stringMatching(/^Life of many-/)]);
  expect(rows(true)).toHaveLength(21);
});

test('rows that are too thin for text still name their pods', async () => {
  await kubectl('kubectl create deployment thin --image=nginx --replicas=30');
  await wait(40);
  const figure = historyFigure(store.world, read('deployments/default/thin'));
  const drawing = fitEverywhere(figure, rooms.projector);
  const suffixes = itemsOf(drawing, 'pod').map(({ name }) => name.slice(-5));
  expect(suffixes).toHaveLength(30);
  expect(textsOf(drawing)).toEqual(expect.arrayContaining(suffixes));
  await kubectl('kubectl delete deployment thin');
  await wait(20);
});

test("a pod's outcome is written after its run", async () => {
  const spec = `{restartPolicy: Never, containers: [{name: a, image: busybox, command: [sleep, '20']}]}`;
  await apply(
    `---\n{apiVersion: batch/v1, kind: Job, metadata: {name: steps}, spec: {completions: 6, template: {spec: ${spec}}}}`,
  );
  await wait(140);
  const labels = itemsOf(draw('jobs/default/steps'), 'text').filter(({ text }) => text === 'Completed');
  const xs = labels.sort((a, b) => a.y - b.y).map(({ x }) => x);
  expect(xs.length).toBeGreaterThanOrEqual(5);
  expect(xs).toEqual(xs.toSorted((a, b) => a - b));
});

test('a step that names ReplicaSets sees a rollback renumber one', async () => {
  await kubectl('kubectl create deployment blog --image=nginx:1.27');
  for (const line of ['set image deployment/blog nginx=nginx:1.277', 'rollout undo deployment/blog']) {
    await wait(10);
    await kubectl(`kubectl ${line}`);
  }
  await wait(5);
  const facts = readHistory({ ...snapshotOf(store), subjects: ['deployments/default/blog'], shown: ['replicaset'] })!;
  const texts = textsOf(fitEverywhere(historyFigure(store.world, facts)));
  expect(texts).toEqual(expect.arrayContaining(['Revision 3, was 1', 'nginx:1.277', '0 pods']));
});

test('a pod that was deleted before a rollback keeps the revision that it had', async () => {
  await kubectl('kubectl create deployment wiki --image=nginx:1.27 --replicas=4');
  for (const line of ['set image deployment/wiki nginx=nginx:1.277', 'rollout undo deployment/wiki']) {
    await wait(10);
    await kubectl(`kubectl ${line}`);
  }
  await wait(5);
  const lives = read('deployments/default/wiki').lifelines!.map(({ revisions }) => revisions.join('>'));
  expect(lives.sort()).toEqual(['1', '1>3', '1>3', '1>3', '2', '2', '3']);
  expect(draw('deployments/default/wiki').sentences.filter((one) => one.includes(': Revision 1,'))).toHaveLength(1);
});

test('an HPA without a request draws the fraction that it cannot calculate', async () => {
  await kubectl('kubectl autoscale deployment blog --cpu-percent=50 --max=3');
  await wait(90);
  expect(textsOf(draw('deployments/default/blog'))).toEqual(expect.arrayContaining(['no cpu request', '= <unknown>']));
});

test('a Job that was created again has only its own pods', async () => {
  for (const line of [
    'create job again --image=busybox -- false',
    'delete job again',
    'create job again --image=busybox -- true',
  ]) {
    await kubectl(`kubectl ${line}`);
    await wait(15);
  }
  expect(read('jobs/default/again').lifelines!.map(({ result }) => result?.isSuccess)).toEqual([true]);
});

test("a lost pod's bar has the seconds of its toleration, without the wait for the taint", async () => {
  const toleration = `{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 70}`;
  const spec = `{nodeSelector: {kubernetes.io/hostname: node-2}, tolerations: [${toleration}], containers: [{name: a, image: nginx}]}`;
  const template = `{metadata: {labels: {app: lost}}, spec: ${spec}}`;
  await apply(`apiVersion: apps/v1
kind: Deployment
metadata: {name: lost}
spec: {selector: {matchLabels: {app: lost}}, template: ${template}}`);
  await wait(10);
  await run({ type: 'fault', fault: 'power-off', target: 'node-2' });
  await wait(140);
  const drawing = draw('deployments/default/lost');
  const waits = itemsOf(drawing, 'thing').filter(({ name }) => name.startsWith('Node has no power'));
  expect(waits.map(({ part, description }) => [part, description])).toEqual([
    ['history/unnoticed', expect.stringMatching(/^Unnoticed for \d+ s$/)],
    [undefined, 'Not ready for 5 s'],
    ['history/tolerated', 'Tolerated for 70 s'],
  ]);
  expect(textsOf(drawing).join()).toContain('Tolerated for 70 s');
  // A choice's outline follows its bar, so it stays clear of the captions.
  const caption = itemsOf(drawing, 'text').find(({ text }) => text.startsWith('Terminating '))!;
  expect(caption.y).toBeGreaterThanOrEqual(waits[0]!.y + waits[0]!.height + 5);
});
