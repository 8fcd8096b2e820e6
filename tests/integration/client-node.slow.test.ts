import { PassThrough } from 'node:stream';
import {
  AppsV1Api,
  CoreV1Api,
  Exec,
  KubeConfig,
  Log,
  makeInformer,
  PatchStrategy,
  setHeaderOptions,
  type V1Pod,
  Watch,
} from '@kubernetes/client-node';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { kubeconfigFor } from '../../src/hosts/node/kubeconfig.ts';
import { parseServeOptions } from '../../src/hosts/node/options.ts';
import { type RunningServer, startServer } from '../../src/hosts/node/server.ts';

const crashes: unknown[] = [];
const config = new KubeConfig();
let server: RunningServer;
let core: CoreV1Api;

beforeAll(async () => {
  server = await startServer(parseServeOptions(['--headless', '--port', '0', '--nodes', '2', '--speed', '10'])!, {
    onCrash: (error) => crashes.push(error),
  });
  config.loadFromString(kubeconfigFor(server.url));
  core = config.makeApiClient(CoreV1Api);
});

afterAll(async () => {
  await server.close();
  expect(crashes).toEqual([]);
});

const namespace = 'default';
const pod = (name: string, command?: string[]): V1Pod => ({
  metadata: { name, labels: { app: 'client' } },
  spec: { containers: [{ name: 'c', image: 'busybox', ...(command ? { command } : {}) }] },
});
const running = (name: string): Promise<void> =>
  expect
    .poll(async () => (await core.readNamespacedPodStatus({ name, namespace })).status?.phase, { timeout: 120_000 })
    .toBe('Running');

describe('the official JavaScript client', () => {
  test('lists, creates, patches, reads and deletes', async () => {
    expect((await core.listNode()).items.map(({ metadata }) => metadata?.name)).toEqual(['node-0', 'node-1']);
    const created = await core.createNamespacedConfigMap({
      namespace,
      body: { metadata: { generateName: 'made-' }, data: { a: '1' } },
    });
    const name = created.metadata!.name!;
    expect(name).toMatch(/^made-/);
    const patched = await core.patchNamespacedConfigMap(
      { name, namespace, body: [{ op: 'add', path: '/data/b', value: '2' }] },
      setHeaderOptions('Content-Type', PatchStrategy.JsonPatch),
    );
    expect(patched.data).toEqual({ a: '1', b: '2' });
    await core.deleteNamespacedConfigMap({ name, namespace });
    await expect(core.readNamespacedConfigMap({ name, namespace })).rejects.toMatchObject({ code: 404 });
  });

  test('keeps an informer up to date', async () => {
    const apps = config.makeApiClient(AppsV1Api);
    const seen: string[] = [];
    const informer = makeInformer(
      config,
      '/api/v1/namespaces/default/pods',
      () => core.listNamespacedPod({ namespace, labelSelector: 'app=informed' }),
      'app=informed',
    );
    informer.on('add', ({ metadata }) => void seen.push(`+${metadata?.labels?.app}`));
    informer.on('delete', ({ metadata }) => void seen.push(`-${metadata?.labels?.app}`));
    await informer.start();
    const labels = { app: 'informed' };
    await apps.createNamespacedDeployment({
      namespace,
      body: {
        metadata: { name: 'informed' },
        spec: {
          replicas: 2,
          selector: { matchLabels: labels },
          template: { metadata: { labels }, spec: { containers: [{ name: 'c', image: 'nginx' }] } },
        },
      },
    });
    await expect.poll(() => seen).toEqual(['+informed', '+informed']);
    await apps.deleteNamespacedDeployment({ name: 'informed', namespace });
    await expect.poll(() => seen, { timeout: 120_000 }).toEqual(['+informed', '+informed', '-informed', '-informed']);
    await informer.stop();
  });

  test('watches', async () => {
    const seen: string[] = [];
    const request = await new Watch(config).watch(
      '/api/v1/namespaces/default/configmaps',
      { fieldSelector: 'metadata.name=watched' },
      (type) => void seen.push(type),
      () => undefined,
    );
    await core.createNamespacedConfigMap({ namespace, body: { metadata: { name: 'watched' } } });
    await core.deleteNamespacedConfigMap({ name: 'watched', namespace });
    await expect.poll(() => seen).toEqual(['ADDED', 'DELETED']);
    request.abort();
  });

  test('runs commands in containers', async () => {
    await core.createNamespacedPod({ namespace, body: pod('exec', ['sleep', '3600']) });
    await running('exec');
    const [out, input] = [new PassThrough(), new PassThrough()];
    let text = '';
    out.on('data', (data: Buffer) => (text += data.toString()));
    const status = await new Promise<unknown>((resolve, reject) => {
      new Exec(config).exec(namespace, 'exec', 'c', ['sh'], out, null, input, false, resolve).catch(reject);
      input.write('echo from $HOSTNAME\nexit 7\n');
    });
    expect(text).toBe('from exec\n');
    expect(status).toMatchObject({ status: 'Failure', details: { causes: [{ reason: 'ExitCode', message: '7' }] } });
  });

  test('reads and follows logs', async () => {
    await core.createNamespacedPod({
      namespace,
      body: pod('log', ['sh', '-c', 'i=0; while true; do i=$((i+1)); echo line $i; sleep 1; done']),
    });
    await running('log');
    await expect
      .poll(() => core.readNamespacedPodLog({ name: 'log', namespace, container: 'c', tailLines: 1 }))
      .toMatch(/^line \d+\n$/);
    const stream = new PassThrough();
    let text = '';
    stream.on('data', (data: Buffer) => (text += data.toString()));
    // The client reports its own abort as an error of the stream that it pipes from.
    stream.on('pipe', (source) => source.on('error', ({ name }) => expect(name).toBe('AbortError')));
    const request = await new Log(config).log(namespace, 'log', 'c', stream, { follow: true });
    await expect.poll(() => text.split('\n').length).toBeGreaterThan(4);
    expect(text).toMatch(/^line 1\nline 2\n/);
    request.abort();
  });
});
