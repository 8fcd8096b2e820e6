import { act, render, screen, waitFor } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, test } from 'vitest';
import { openCluster } from '../../../../tests/harness/cluster-tab.ts';
import { openStore } from '../../../../tests/harness/component.ts';
import { quietShop } from '../../../../tests/harness/quiet-shop.ts';
import { isRelated } from '../../kit/attachments/related.ts';
import { EtcdInside } from '../../kit/components/inside/EtcdInside.tsx';
import { DesiredState } from '../desired-state/DesiredState.tsx';
import { AttachmentsContext, useAttachments } from './useAttachments.ts';

function Attached() {
  const attachments = useAttachments();
  return (
    <AttachmentsContext value={attachments}>
      <DesiredState width={320} height={120} />
      {Object.entries(attachments.marks).map(([pod, mark]) => (
        <output key={pod}>{`${pod.split('/')[2]} ${mark!.text}`}</output>
      ))}
    </AttachmentsContext>
  );
}

/** Deploys `web` with one replica, with extra fields for its container and its pod. */
async function open(container: object = {}, pod: object = {}) {
  const tab = await openStore({ first: quietShop });
  tab.store.settings.getState().change({ motion: 'reduced' });
  const cluster = openCluster(tab);
  const labels = { app: 'web' };
  const containers = [{ name: 'web', image: 'nginx:1.27', ...container }];
  const spec = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers, ...pod } } };
  await cluster.apply(JSON.stringify({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' }, spec }));
  await cluster.wait(25);
  render(<Attached />);
  const field = (path: string) => cluster.kubectl(`get pods -l app=web -o jsonpath='{.items[0].${path}}'`);
  return { ...cluster, store: tab.store, field };
}

const line = (name: string) => screen.queryByRole('group', { name });
const says = (name: string, status: string) =>
  waitFor(() => expect(line(name)).toHaveAttribute('aria-description', status));
const marks = () => screen.queryAllByRole('status').map(({ textContent }) => textContent);

test('a missing Secret appears, and after a change each pod says which value it has, without showing it', async () => {
  const { kubectl, wait, field, store } = await open({ envFrom: [{ secretRef: { name: 'key' } }] });
  await says('Secret key', '✕ not found');
  await kubectl('create secret generic key --from-literal=WORD=sesame');
  await wait(30);
  await waitFor(() => expect(line('Secret key')).toBeNull());
  const old = await field('metadata.name');
  await kubectl(`patch secret key -p '{"stringData":{"WORD":"barley"}}'`);
  await wait(2);
  await kubectl('scale deployment web --replicas=2');
  await wait(20);
  await says('Secret key', '1 of 2 pods updated');
  expect(marks()).toContain(`${old} old value`);
  for (const [pod, state] of marks().map((mark) => mark.split(' '))) {
    expect(await kubectl(`exec ${pod} -- printenv WORD`)).toBe(state === 'old' ? 'sesame\n' : 'barley\n');
    expect(isRelated(store.world.object(`pods/default/${pod}`)!, 'secrets/default/key')).toBe(true);
  }
  expect(document.body.innerHTML).not.toMatch(/sesame|barley|c2VzYW1l|YmFybGV5/);
});

test("a mounted ConfigMap is marked as updated when the pod's file has changed", async () => {
  const { kubectl, wait, field } = await open(
    { volumeMounts: [{ name: 'files', mountPath: '/files' }] },
    { volumes: [{ name: 'files', configMap: { name: 'greeting' } }] },
  );
  await kubectl('create configmap greeting --from-literal=word=hello');
  await wait(60);
  await kubectl(`patch configmap greeting -p '{"data":{"word":"welcome"}}'`);
  const pod = await field('metadata.name');
  expect(await kubectl(`exec ${pod} -- cat /files/word`)).toBe('hello');
  await waitFor(() => expect(marks()).toEqual([`${pod} old file`]));
  await wait(100);
  expect(await kubectl(`exec ${pod} -- cat /files/word`)).toBe('welcome');
  await waitFor(() => expect(marks()).toEqual([`${pod} updated`]));
});

test('a guide step shows a claim with the node that its disk is attached to', async () => {
  const { apply, kubectl, wait, store } = await open(
    {},
    { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] },
  );
  await says('PVC data', '✕ not found');
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  await apply(JSON.stringify({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'data' }, spec }));
  await wait(60);
  await waitFor(() => expect(line('PVC data')).toBeNull());
  act(() => store.highlight.setState({ shown: ['pvc/data'] }));
  await says(
    'PVC data',
    `→ PV → disk, used on ${await kubectl(`get volumeattachments -o jsonpath='{.items[0].spec.nodeName}'`)}`,
  );
  expect(line('PVC data')).toHaveClass('is-highlighted');
  expect(marks()).toEqual([]);
});

test('a failing readiness probe appears, and a passing one only on selection, with the IP of a selected pod', async () => {
  const { field, store } = await open({
    readinessProbe: { httpGet: { path: '/healthz', port: 80 }, periodSeconds: 2 },
    livenessProbe: { tcpSocket: { port: 80 } },
  });
  await says('readinessProbe GET /healthz', '✕ 1 of 1 fail');
  expect(line('livenessProbe TCP 80')).toBeNull();
  const key = `pods/default/${await field('metadata.name')}`;
  act(() => store.selection.getState().select({ kind: 'object', key }));
  expect(line('livenessProbe TCP 80')).not.toHaveAttribute('aria-description');
  expect(line('Selector app=web')).toBeInTheDocument();
  expect(line(`Pod IP ${await field('status.podIP')}`)).toBeInTheDocument();
});

test('a PodDisruptionBudget appears when it blocks an eviction', async () => {
  const { kubectl, wait, field } = await open();
  await kubectl('create pdb web --selector=app=web --min-available=1');
  await wait(5);
  expect(line('PDB web')).toBeNull();
  await kubectl(`drain ${await field('spec.nodeName')} --ignore-daemonsets --timeout=3s`);
  await says('PDB web', '✕ blocks an eviction');
});

test('in a challenge, a blocking PodDisruptionBudget appears only if the step names it', async () => {
  const { kubectl, wait, field, store } = await open();
  await kubectl('create pdb web --selector=app=web --min-available=1');
  await wait(5);
  await kubectl(`drain ${await field('spec.nodeName')} --ignore-daemonsets --timeout=3s`);
  await says('PDB web', '✕ blocks an eviction');
  act(() => store.concealment.set({ seed: store.playback.getState().seed, fromUs: 0 }));
  act(() => store.selection.getState().select({ kind: 'object', key: 'deployments/default/web' }));
  expect(line('PDB web')).toBeNull();
  expect(line('Selector app=web')).toBeNull();
  expect(marks()).toEqual([]);
  act(() => store.highlight.setState({ shown: ['pdb'] }));
  await says('PDB web', 'disruptions allowed: 0');
});

test('a failed liveness probe is marked until the container has restarted', async () => {
  const { kubectl, wait, field } = await open(
    {
      command: ['sh', '-c', 'touch /tmp/ok; sleep 9999'],
      livenessProbe: { exec: { command: ['cat', '/tmp/ok'] }, periodSeconds: 1, failureThreshold: 1 },
    },
    { terminationGracePeriodSeconds: 5 },
  );
  await kubectl(`exec ${await field('metadata.name')} -- rm /tmp/ok`);
  await wait(2);
  await says('livenessProbe exec', '✕ 1 of 1 fail');
  await wait(8);
  expect(await field('status.containerStatuses[0].restartCount')).toBe('1');
  await waitFor(() => expect(line('livenessProbe exec')).toBeNull());
  expect(marks()).toEqual([]);
});

test("etcd's keys have the revisions that kubectl reports, and can be filtered and selected", async () => {
  const { kubectl, store } = await open();
  render(<EtcdInside actor="control-plane/etcd" />);
  expect(screen.getByText(/^Showing 50 of \d+ keys/)).toBeInTheDocument();
  await userEvent.type(screen.getByRole('searchbox', { name: 'Filter keys' }), 'specs/default/shop');
  const key = screen.getByRole('button', { name: '/registry/services/specs/default/shop' });
  const revision = await kubectl(`get service shop -o jsonpath='{.metadata.resourceVersion}'`);
  expect(key.closest('tr')!.lastChild!.textContent).toBe(revision);
  await userEvent.click(key);
  expect(store.selection.getState().selected?.key).toBe('services/default/shop');
});

test("a Service that is only a question's choice gets no line under its workload", async () => {
  const { kubectl, store, wait } = await open();
  await kubectl('expose deployment web --port=80');
  await wait(30);
  act(() => store.highlight.setState({ shown: ['service/web'] }));
  await waitFor(() => expect(screen.getByText(/app=web/)).toBeInTheDocument());
  act(() => store.highlight.setState({ offered: ['service/web'] }));
  await waitFor(() => expect(screen.queryByText(/app=web/)).toBeNull());
});
