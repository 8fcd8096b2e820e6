import { expect, test } from 'vitest';
import { createCluster } from '../../src/library/index.ts';

const SLEEPS = { name: 'c', image: 'busybox', command: ['sleep', '1d'] };
const run = (...command: string[]) => ({ exec: { command } });

/** Starts the pod `p`, and lets `duration` pass. */
async function podAfter(duration: string, spec: object, kubernetesVersion = '1.37') {
  const manifests = JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'p' }, spec });
  const cluster = await createCluster({ nodes: 1, kubernetesVersion, manifests });
  await cluster.advance(duration);
  const out = async (line: string) => (await cluster.run(line)).stdout;
  return {
    out,
    status: async () => JSON.parse(await out('kubectl get pod p -o json')).status.containerStatuses[0],
    events: () => out('kubectl get events --field-selector reason=Unhealthy -o jsonpath={..message}'),
  };
}

test('a startup probe that fails waits for its next period', async () => {
  const command = ['sh', '-c', 'sleep 45; exec nginx -g "daemon off;"'];
  const startupProbe = { httpGet: { port: 80 }, periodSeconds: 30, failureThreshold: 2 };
  const pod = await podAfter('3m', { containers: [{ name: 'c', image: 'nginx:1.27', command, startupProbe }] });
  expect(await pod.status()).toMatchObject({ ready: true, restartCount: 0 });
});

test("a slow probe doesn't stretch its period", async () => {
  const livenessProbe = { ...run('sh', '-c', 'date +%s >> /runs; sleep 4'), timeoutSeconds: 5 };
  const pod = await podAfter('1m', { containers: [{ ...SLEEPS, livenessProbe }] });
  const [first, second] = (await pod.out('kubectl exec p -- cat /runs')).split('\n').map(Number);
  expect(second - first).toBe(10);
});

test.each([
  ['1.32', { httpGet: { port: 'web' } }, 'errored: strconv.Atoi: parsing "web": invalid syntax'],
  ['1.36', { tcpSocket: { port: 'web' } }, 'errored and resulted in unknown state: strconv.Atoi: parsing "web"'],
  ['1.37', { httpGet: { port: 'web' } }, 'errored and resulted in unknown state: port "web" not found'],
  ['1.32', run('missing'), 'errored: rpc error: code = Unknown desc = failed to exec in container'],
])("in v%s, a probe with %j can't be run and restarts nothing", async (version, livenessProbe, message) => {
  const pod = await podAfter('2m', { containers: [{ ...SLEEPS, livenessProbe }] }, version);
  expect(await pod.events()).toContain(`Liveness probe ${message}`);
  expect(await pod.status()).toMatchObject({ ready: true, restartCount: 0 });
});

test("an exec probe's command may refer to a variable", async () => {
  const container = { ...SLEEPS, env: [{ name: 'A', value: '/etc' }], readinessProbe: run('ls', '$(A)') };
  expect(await (await podAfter('30s', { containers: [container] })).status()).toMatchObject({ ready: true });
});

test("only a sidecar's liveness probe goes on while the pod terminates", async () => {
  const probed = (name: string) => ({ ...SLEEPS, name, livenessProbe: run('sh', '-c', `echo ${name}; [ ! -e /x ]`) });
  const initContainers = [{ ...probed('sidecar'), restartPolicy: 'Always' }];
  const pod = await podAfter('30s', { initContainers, containers: [probed('app')] });
  await pod.out('kubectl delete pod p --wait=false; for c in app sidecar; do kubectl exec p -c $c -- touch /x; done');
  await pod.out('sleep 20');
  expect(await pod.events()).toBe('Liveness probe failed: sidecar');
});

test("a new image doesn't inherit the restart backoff of the old one", async () => {
  const pod = await podAfter('6m', { containers: [{ ...SLEEPS, command: ['false'] }] });
  const { restartCount } = await pod.status();
  await pod.out('kubectl set image pod/p c=alpine; sleep 10');
  expect((await pod.status()).restartCount).toBeGreaterThan(restartCount);
});
