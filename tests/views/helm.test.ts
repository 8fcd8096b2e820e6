import { afterAll, expect, test } from 'vitest';
import { changeLanguage } from '../../src/app/i18n/index.ts';
import { drawAll } from '../../src/app/views/drawing/fit.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import { helmFigure, type HelmOptions } from '../../src/app/views/helm/draw.ts';
import { chartIn } from '../../src/app/views/helm/releases.ts';
import { helmTexts } from '../../src/app/views/helm/text/index.ts';
import { workers } from '../../src/protocol/scenarios/topology.ts';
import { defectsOf, fitEverywhere, rooms } from '../harness/drawing.ts';
import { startCluster } from '../harness/random-cluster.ts';

await changeLanguage('en');
await helmTexts.load();
const { store, run, wait, close } = await startCluster(workers({ count: 2 }));
afterAll(close);

async function type(line: string): Promise<void> {
  await run({ type: 'terminal', terminal: '1', input: `${line}\n` });
  await wait(40);
}

/** Checks the picture in every room and language, and returns its text equivalent. */
async function said(options?: HelmOptions): Promise<string> {
  const figure = helmFigure(snapshotOf(store), options)!;
  for (const language of ['ko', 'en'] as const) {
    await changeLanguage(language);
    fitEverywhere(figure);
  }
  const all = drawAll(figure, rooms.phone);
  expect([all.omitted, defectsOf(all)]).toEqual([{}, []]);
  return all.sentences.join('\n');
}

test('a chart is drawn before it is installed, and a damaged release is skipped', async () => {
  await type('kubectl create secret generic damaged --type=helm.sh/release.v1 --from-literal=release=nothing');
  expect(helmFigure(snapshotOf(store))).toBeUndefined();
  await type('helm create web');
  const chart = chartIn((await store.session.ask({ about: 'files' })).files);
  expect(await said({ chart })).toMatch(/replicaCount: 1[^]*Not rendered yet[^]*helm install web ~\/web/);
});

test("a value that isn't given again falls back to its default", async () => {
  await type('helm install web web --set replicaCount=3');
  await type('helm upgrade web web --set image.tag=1.28');
  const text = await said();
  expect(text).toContain('image.tag: 1.28; replicaCount: 3 (not given)');
  expect(text).toMatch(/Rendered manifest.*image: "nginx:1.28".*replicas: 1/);
  expect(text.match(/, deleted/g)).toHaveLength(3);
  expect(await said({ revision: 1 })).toMatch(/Manifest of revision 1.*replicas: 3/);
});

test("--reuse-values doesn't change the chart's defaults", async () => {
  await type('helm rollback web 1; helm upgrade web web --reuse-values --set image.tag=1.27');
  expect(await said()).toMatch(/replicaCount: 1 \(overridden\)[^]*Revision 3: superseded.*Rollback to 1/);
});

test('kubectl scale differs from the manifest, and makes the next upgrade fail', async () => {
  await type('kubectl scale deployment web --replicas=14');
  expect(await said()).toContain('web has replicas: 14, but the manifest says 3');
  await type('helm upgrade web web');
  expect(await said()).toMatch(/Revision 5: failed.*conflict/);
  await type('helm upgrade web web --force-conflicts');
  expect(await said({ revision: 1 })).not.toContain('but the manifest');
});

test("a line that wasn't rendered isn't made up", async () => {
  await type('helm install auto web --set autoscaling.enabled=true,replicaCount=7');
  expect(await said()).not.toContain('replicas: 7');
});

test("a misspelled value is marked, and doesn't stand for its revision", async () => {
  await type('helm install typo web --set replicaCont=4');
  expect(await said()).toContain('replicaCont: 4 (unused)');
  expect(await said()).not.toMatch(/Revision 1: .*replicaCont/);
});

test("credentials and the values of Secrets aren't drawn", async () => {
  const secret = String.raw`apiVersion: v1\nkind: Secret\nmetadata: {name: s}\ndata:\n  a: {{ b64enc .Values.word }}\n`;
  await type(`printf '${secret}' > web/templates/s.yaml`);
  await type('helm install own web --set word=tulip1,url=pg://a:tulip2@db,env[0].value=tulip3');
  expect(await said()).toContain('word: ••••');
  expect(await said()).not.toMatch(/tulip|dHVsaX/);
  await type('helm install cache redis --repo https://charts.bitnami.com/bitnami --set auth.password=tulip4');
  expect(await said()).toContain('auth.password: ••••');
  expect(await said()).not.toMatch(/tulip|dHVsaX/);
});

test.each(['deployments/default/web', 'secrets/default/sh.helm.release.v1.web.v1'])('%s selects its release', (key) => {
  expect(helmFigure({ ...snapshotOf(store), subjects: [key] })!.subject).toBe('default/web');
});
