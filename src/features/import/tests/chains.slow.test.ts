import { expect, onTestFinished, test } from 'vitest';
import { createAppStore } from '../../../app/state/index.ts';
import { runImport } from '../logic/index.ts';
import type { ImportResult } from '../logic/types.ts';
import { openCluster } from '../../../../tests/harness/cluster-tab.ts';
import { statusOf } from '../../../../tests/harness/status.ts';
import { openTab } from '../../../../tests/harness/tab.ts';
import { threeTier } from '../../../../tests/harness/three-tier.ts';

async function open(text: string) {
  const { session } = runImport([{ path: 'app.yaml', text }], { runsApp: true }) as ImportResult;
  const tab = await openTab({ first: session }, createAppStore);
  onTestFinished(() => tab.close());
  const cluster = openCluster(tab);
  /** The leading problem. It must stay the same for a while. */
  const lead = async () => {
    const seen = [];
    for (let turn = 0; turn < 8; turn++) {
      seen.push((await statusOf(tab.store)).problems[0]);
      await cluster.wait(1.3);
    }
    expect([...new Set(seen.map((one) => one?.title))]).toEqual([seen[0]?.title]);
    return seen[0];
  };
  return { ...cluster, lead };
}

const headless = (text: string): string => text.replace('  selector: {app: db}', '  clusterIP: None\n$&');

test.each([
  ['a cluster IP', threeTier('database')],
  ['a headless Service', headless(threeTier('database'))],
])('a crashing database behind %s is followed from the users to its log', async (_, text) => {
  expect(await (await open(text)).lead()).toMatchObject({
    title: 'Every request fails, because db keeps crashing.',
    text: expect.stringMatching(
      /^web calls api, and api calls db\. db-0 keeps crashing\. The data directory .* The call to db is a guess, from `DATABASE_URL`/,
    ),
    logLine: expect.stringMatching(/^initdb: error: .* exists but is not empty\n.*lost\+found/),
    edit: 'statefulsets/notes/db',
  });
});

test('a wrong Service port is named, and the explanation ends with it', async () => {
  const { lead, kubectl, wait } = await open(threeTier('port'));
  expect(await lead()).toMatchObject({
    title: "Every request fails, because the ports of api don't match.",
    text: expect.stringContaining('to port `3000`, but its pods declare only `8080`'),
    edit: 'services/notes/api',
  });
  await kubectl(`patch service api -n notes -p '{"spec":{"ports":[{"port":8080,"targetPort":8080}]}}'`);
  await wait(20);
  expect(await lead()).toBeUndefined();
});

test('a NetworkPolicy that blocks DNS is named', async () => {
  expect(await (await open(threeTier('dns'))).lead()).toMatchObject({
    title: 'Every request fails, because a NetworkPolicy blocks DNS for api.',
    edit: expect.stringMatching(/^networkpolicies\/notes\//),
  });
});

test("a guess that no user's request reaches is explained too", async () => {
  const { lead, kubectl, wait } = await open(threeTier().replace(/proxy_pass [^;]*/, 'return 200'));
  await kubectl('scale deploy redis -n notes --replicas=0');
  await wait(20);
  expect((await lead())?.title).toBe('A call from api fails, because redis has no pods.');
});

test("a crash on a Secret's replaced value isn't blamed on the app", async () => {
  const { lead } = await open(`
apiVersion: v1
kind: Secret
metadata: {name: site}
stringData: {default.conf: 'server { listen 80; }'}
---
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  volumes: [{name: site, secret: {secretName: site}}]
  containers: [{name: web, image: nginx, volumeMounts: [{name: site, mountPath: /etc/nginx/conf.d}]}]`);
  expect(await lead()).toMatchObject({ title: 'The cause may be a limit of Kubeglass.', isOwnLimit: true });
});

test('after the database is fixed, the guide says how to replace its stuck pod', async () => {
  const { lead, kubectl, wait } = await open(threeTier('database'));
  await kubectl('set env statefulset/db -n notes PGDATA=/var/lib/postgresql/data/pgdata');
  await wait(20);
  const { command } = (await lead())!;
  expect(command).toBe('kubectl delete pod db-0 -n notes');
  await kubectl(command);
  await wait(60);
  expect(await lead()).toBeUndefined();
});
