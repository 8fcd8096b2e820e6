import { expect, onTestFinished, test, vi } from 'vitest';
import { statusOf } from '../harness/status.ts';
import { messagesOf } from '../../src/app/i18n/index.ts';
import { workers } from '../../src/protocol/index.ts';
import { startCluster } from '../harness/random-cluster.ts';

async function open(...lines: string[]) {
  const cluster = await startCluster(workers({ count: 1, dns: true, ingress: true, metrics: true }));
  onTestFinished(() => cluster.close());
  for (const line of ['create deployment web --image=nginx:1.27', 'expose deployment web --port=80', ...lines])
    await cluster.kubectl(line);
  await cluster.wait(30);
  return { ...cluster, notes: async () => JSON.stringify((await statusOf(cluster.store)).status.notes?.blocks ?? []) };
}

test('a mistake is a note until requests run into it, and ends when it is corrected', async () => {
  const { store, run, wait, kubectl, notes } = await open('create ingress in --class=nginx --rule=/*=web:81');
  const sides = 'port `81` of the Service web, which has only `80`';
  expect(await notes()).toContain(sides);
  await run({ type: 'traffic', service: 'ingress-nginx/ingress-nginx-controller', requestsPerSecond: 5 });
  await wait(5);
  expect((await statusOf(store)).status).toMatchObject({
    text: expect.stringContaining(sides),
    notes: { blocks: [] },
    problem: { edit: 'ingresses/default/in' },
  });
  await kubectl(`patch service web --type=merge -p '{"spec":{"ports":[{"port":81,"targetPort":80}]}}'`);
  await wait(20);
  expect(await statusOf(store)).toMatchObject({ problems: [], status: { notes: { blocks: [] } } });
});

test('a lesson gets no notes', async () => {
  const { store, notes } = await open('autoscale deployment web --max=3');
  expect(await notes()).toContain('has no cpu request');
  vi.spyOn(store.activity, 'current', 'get').mockReturnValue({ kind: 'lesson', lesson: 'scale-out', isOwn: false });
  expect(await notes()).toBe('[]');
});

test("a taint is named without an assumption, because the nodes are the user's own", async () => {
  const { store } = await open('taint nodes --all gpu=yes:NoSchedule', 'run late --image=nginx:1.27');
  expect((await statusOf(store)).headline.text).toMatch(
    /has the taint `gpu=yes:NoSchedule`, and the pod has no matching toleration\.$/,
  );
});

test('each Korean text has the values and line markers of the English one', () => {
  const slotsOf = (texts: unknown): unknown =>
    typeof texts === 'string'
      ? new Set(texts.match(/\{\{\w+\}\}|§\d/g))
      : Object.fromEntries(
          Object.entries(texts as object).flatMap(([key, one]) => (key.endsWith('_one') ? [] : [[key, slotsOf(one)]])),
        );
  expect(slotsOf(messagesOf('diagnosis', 'ko'))).toEqual(slotsOf(messagesOf('diagnosis', 'en')));
});
