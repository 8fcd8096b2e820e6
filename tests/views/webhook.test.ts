import { afterAll, expect, test } from 'vitest';
import { changeLanguage } from '../../src/app/i18n/index.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import { webhookFigure } from '../../src/app/views/webhook/draw.ts';
import { EXAMPLE } from '../../src/app/views/webhook/example.ts';
import { webhookFacts } from '../../src/app/views/webhook/facts.ts';
import { webhookTexts } from '../../src/app/views/webhook/text/index.ts';
import { workers } from '../../src/protocol/scenarios/topology.ts';
import { fitEverywhere } from '../harness/drawing.ts';
import { startCluster } from '../harness/random-cluster.ts';

await changeLanguage('en');
await webhookTexts.load();
const { store, kubectl, run, wait, close } = await startCluster(workers({ count: 2 }));
afterAll(close);

/** Checks the layout in both languages, and returns the English text equivalent. */
async function said(chosen?: string): Promise<string> {
  await changeLanguage('ko');
  fitEverywhere(webhookFigure(snapshotOf(store), chosen)!);
  await changeLanguage('en');
  return fitEverywhere(webhookFigure(snapshotOf(store), chosen)!).sentences.join('\n');
}

async function after(line: string, seconds = 10): Promise<string> {
  await kubectl(`kubectl ${line}`);
  await wait(seconds);
  return said();
}

const configure = (fields: object): Promise<string> =>
  after(
    `patch validatingwebhookconfiguration pod-policy -p '${JSON.stringify({ webhooks: [{ name: 'pods.example.com', ...fields }] })}'`,
    1,
  );

const isDeadlocked = (): boolean => webhookFacts(snapshotOf(store))!.isDeadlocked;

test('the example shows the dependency before any call', async () => {
  expect(webhookFigure(snapshotOf(store))).toBeUndefined();
  await run({ type: 'apply', manifest: EXAMPLE });
  await wait(20);
  expect(await said()).toMatch(/No recent call\nService pod-policy: 1 endpoint\n.*\n.*come from ReplicaSet pod-policy/);
});

test('an approved request is called stored only if it was', async () => {
  expect(await after('create deployment web --image=nginx:1.27')).toContain('ReplicaSet web: 1 of 1 pod, Stored');
  expect(await after('run one --image=nginx:1.27 --dry-run=server')).toContain('kubectl: CREATE pods, Allowed');
  expect(await after('run one --image=nginx:1.27')).toContain('kubectl: CREATE pods, Stored');
  expect(await after('run one --image=nginx:1.27')).toContain('kubectl: CREATE pods, Failed elsewhere');
});

test('an exempt request names the field that exempts it', async () => {
  expect(await after('scale deployment pod-policy --replicas=6')).toContain('6 pods, Call skipped by objectSelector');
  await configure({ matchConditions: [{ name: 'never', expression: 'false' }] });
  expect(await after('run two --image=nginx:1.27')).toContain('Call skipped by matchConditions');
  await configure({ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'production' } } });
  expect(await after('run three --image=nginx:1.27')).toContain('Call skipped by namespaceSelector');
  expect(await configure({ namespaceSelector: null, objectSelector: null, matchConditions: null })).not.toContain(
    'skipped',
  );
});

test("it's a deadlock only while the webhook's own pod is refused", async () => {
  await after('scale deployment pod-policy --replicas=0');
  expect(await after('scale deployment web --replicas=2')).toMatch(/web: 1 of 2 pods, Refused ×\d+/);
  expect(isDeadlocked()).toBe(false);
  expect(await after('scale deployment pod-policy --replicas=1')).toContain('1 pod missing: 2 nodes Ready');
  expect(isDeadlocked()).toBe(true);
  const { atUs } = snapshotOf(store);
  await configure({ failurePolicy: 'Ignore' });
  await wait(40);
  expect(await said()).toContain('pod-policy: 1 of 1 pod, Let in unchecked');
  expect(isDeadlocked()).toBe(false);
  store.seek(atUs);
  expect(isDeadlocked()).toBe(true);
  store.toPresent();
});

test('a call to a node without power waits, and then fails', async () => {
  const target: string = webhookFacts(snapshotOf(store))!.pods[0]!.object['spec'].nodeName;
  await run({ type: 'fault', fault: 'power-off', target });
  expect(await after('scale deployment web --replicas=3', 1)).toContain('Last call: Waiting up to 10 s');
  await wait(12);
  expect(await said()).toMatch(/Last call: No (response|route)/);
  await run({ type: 'fault', fault: 'power-on', target });
});

test('a missing Service, with many senders', async () => {
  await after('delete service pod-policy');
  for (let at = 0; at < 9; at++) await kubectl(`kubectl create deployment a-rather-long-name-${at} --image=nginx`);
  expect(await after('run four --image=nginx')).toContain("Service not found\nService pod-policy: Doesn't exist");
});

test('of several webhooks, one that refuses is shown unless another is chosen', async () => {
  const manifest = `apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: outside}
webhooks:
- name: defaults.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {url: 'https://hooks.example.com/mutate'}
  rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [configmaps, secrets]}]`;
  await run({ type: 'apply', manifest });
  await wait(1);
  const text = await after('create configmap settings');
  expect(text).toMatch(/^kubectl: CREATE configmaps, Refused\nAPI server, Mutating webhook/);
  expect(text).toContain('No such host\nURL: hooks.example.com/mutate');
  expect(await said('validatingwebhookconfigurations/pod-policy/pods.example.com')).toContain('Service pod-policy');
});
