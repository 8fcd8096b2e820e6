import type { Pod } from 'kubernetes-types/core/v1.d.ts';
import { describe, expect, it } from 'vitest';
import { type CommandResult, parseCommand, type SimulationCommand, workers } from '../../../protocol/index.ts';
import { STAND_IN_DIGEST } from '../../../protocol/behaviors/stand-in.ts';
import { Cluster } from '../cluster.ts';

const SECOND_US = 1_000_000;
const IMAGE = 'my-app:1.0';

function world() {
  const cluster = Cluster.create({ seed: 'stand-ins', topology: workers({ count: 1 }), freeze: true });
  const wait = (seconds: number) => cluster.runUntil(cluster.nowUs + seconds * SECOND_US);
  const run = (command: SimulationCommand, seconds = 0): CommandResult => {
    let result: CommandResult | undefined;
    cluster.execute(command, (answer) => (result = answer));
    wait(seconds);
    return result!;
  };
  const pod = (name = 'app') => cluster.object(`pods/default/${name}`) as Pod;
  const container = (name = 'app') => pod(name).status!.containerStatuses![0]!;
  const create = (fields: object, spec: object = {}, name = 'app') => {
    const containers = [{ name: 'app', image: IMAGE, ...fields }];
    const object = { apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: { containers, ...spec } };
    expect(run({ type: 'apply', manifest: JSON.stringify(object) }, 1).stderr).toBe('');
  };
  const kubectl = (line: string) => run({ type: 'kubectl', line }, 2);
  const warnings = () => cluster.objects('events').filter((event) => 'type' in event && event.type === 'Warning');
  wait(20);
  return { cluster, wait, run, pod, container, create, kubectl, warnings };
}

const probes = {
  httpGet: { httpGet: { path: '/healthz', port: 8081, host: 'localhost' } },
  tcpSocket: { tcpSocket: { port: 5432 } },
  grpc: { grpc: { port: 9555 } },
  exec: { exec: { command: ['cat', '/tmp/alive'] } },
};

describe('stand-ins', () => {
  it.each(Object.entries(probes))(
    'passes %s probes after its start-up time, and fails them when it hangs',
    (_, how) => {
      const { wait, run, container, create, warnings } = world();
      const before = warnings().length;
      run({ type: 'stand-in', images: [IMAGE], startupSeconds: 20 });
      const probe = { ...how, periodSeconds: 2, failureThreshold: 2 };
      create({ startupProbe: probe, livenessProbe: probe, readinessProbe: probe });
      wait(17);
      expect(container()).toMatchObject({ ready: false, restartCount: 0, state: { running: {} } });
      wait(10);
      expect(container()).toMatchObject({ ready: true, restartCount: 0 });
      expect(warnings()).toHaveLength(before);
      for (const restartCount of [1, 2]) {
        wait(100);
        run({ type: 'fault', fault: 'hang-container', target: 'default/app' }, 12);
        expect(container()).toMatchObject({ ready: false, restartCount });
        wait(30);
        expect(container()).toMatchObject({ ready: true, restartCount });
      }
    },
  );

  it('replaces containers that are in back-off or never become ready, within seconds', () => {
    const { wait, run, container, create } = world();
    const image = 'ghcr.io/acme/api:1';
    create({}, {}, 'pull');
    create({ imagePullPolicy: 'Never' }, {}, 'never');
    create({ image, livenessProbe: probes.exec }, {}, 'crash');
    create({ image, readinessProbe: probes.exec }, {}, 'unready');
    create({}, { initContainers: [{ name: 'wait', image: 'busybox', command: ['sh', '-c', 'exit 1'] }] }, 'init');
    create({}, { initContainers: [{ name: 'wait', image: 'nginx' }] }, 'stuck');
    const names = ['pull', 'never', 'crash', 'unready', 'init', 'stuck'];
    wait(600);
    expect(names.filter((name) => container(name).ready)).toEqual([]);
    run(
      { type: 'stand-in', images: [IMAGE, image, 'docker.io/library/busybox:latest', 'nginx'], startupSeconds: 0 },
      6,
    );
    expect(names.filter((name) => !container(name).ready)).toEqual([]);
    expect(names.filter((name) => !container(name).imageID.endsWith(STAND_IN_DIGEST))).toEqual([]);
  });

  it('runs whatever the container asks for, without the registry', () => {
    const { wait, run, pod, container, create, kubectl } = world();
    run({ type: 'fault', fault: 'stop', target: 'registry' });
    run({ type: 'stand-in', images: ['postgres:16'] });
    const fields = {
      image: 'postgres:16',
      imagePullPolicy: 'Always',
      command: ['/no/such/program'],
      resources: { limits: { memory: '4Mi' } },
      securityContext: { runAsNonRoot: true, readOnlyRootFilesystem: true },
      volumeMounts: [{ name: 'empty', mountPath: '/bin' }],
      lifecycle: { postStart: { httpGet: { port: 1 } }, preStop: { exec: { command: ['sh', '-c', 'sleep 5; stop'] } } },
    };
    create(fields, { imagePullSecrets: [{ name: 'missing' }], volumes: [{ name: 'empty', emptyDir: {} }] });
    wait(3);
    expect(container()).toMatchObject({ ready: true, restartCount: 0 });
    expect(kubectl('logs app').stdout).toBe(
      "This is a Kubeglass stand-in for postgres:16. The real program isn't running.\n",
    );
    expect(kubectl('exec app -- psql')).toMatchObject({
      exitCode: 1,
      stdout: expect.stringContaining('not the real program'),
    });
    run({ type: 'kubectl', line: 'delete pod app' }, 4);
    expect(container().state).toHaveProperty('running');
    wait(5);
    expect(pod()).toBeUndefined();
  });

  it('answers on any port once it has started', () => {
    const { wait, run, pod, create, kubectl } = world();
    create({ image: 'busybox', command: ['sleep', '3600'] }, {}, 'client');
    wait(10);
    run({ type: 'stand-in', images: [IMAGE], startupSeconds: 10 });
    create({ ports: [{ containerPort: 8080 }] });
    wait(3);
    const get = (port: number) => kubectl(`exec client -- wget -qO- ${pod().status!.podIP}:${port}`);
    expect(get(8080).stderr).toContain('refused');
    wait(10);
    for (const port of [8080, 1234]) expect(get(port).stdout).toBe('Kubeglass stand-in for my-app:1.0 on app\n');
  });

  it('completes as an init container or a task, and keeps running as a sidecar', () => {
    const { wait, run, pod, create } = world();
    run({ type: 'stand-in', images: [IMAGE] });
    const initContainers = [
      { name: 'migrate', image: IMAGE },
      { name: 'proxy', image: IMAGE, restartPolicy: 'Always' },
    ];
    create({}, { initContainers });
    create({}, { restartPolicy: 'Never' }, 'never');
    create({}, { restartPolicy: 'OnFailure' }, 'on-failure');
    wait(10);
    expect(['app', 'never', 'on-failure'].map((name) => pod(name).status!.phase)).toEqual([
      'Running',
      'Succeeded',
      'Succeeded',
    ]);
    expect(pod().status!.initContainerStatuses).toMatchObject([
      { state: { terminated: { exitCode: 0 } } },
      { state: { running: {} }, restartCount: 0 },
    ]);
  });

  it('uses a new start-up time at the next start, and fails to pull again when turned off', () => {
    const { cluster, wait, run, container, create } = world();
    run({ type: 'stand-in', images: [IMAGE] });
    create({ readinessProbe: { ...probes.tcpSocket, periodSeconds: 1 } });
    wait(10);
    run({ type: 'stand-in', images: [IMAGE], startupSeconds: 60 }, 10);
    expect(container()).toMatchObject({ ready: true, restartCount: 0 });
    expect(cluster.assembly.registry.inspect!()).toMatchObject({ standIns: { 'docker.io/library/my-app:1.0': 60 } });
    run({ type: 'fault', fault: 'crash-container', target: 'default/app' }, 55);
    expect(container()).toMatchObject({ ready: false, restartCount: 1 });
    wait(10);
    expect(container().ready).toBe(true);
    run({ type: 'stand-in', images: [IMAGE], off: true }, 40);
    expect(container().state!.waiting!.reason).toMatch(/ImagePull/);
  });

  it('has no effect on other images', () => {
    const { wait, run, container, create } = world();
    run({ type: 'stand-in', images: [IMAGE] });
    create({ image: 'my-app:1.1' });
    wait(20);
    expect(container().state!.waiting!.reason).toMatch(/ImagePull/);
  });

  it.each([
    [{ images: [] }, 'command.images'],
    [{ images: [''] }, 'command.images'],
    [{ images: [IMAGE], startupSeconds: -1 }, 'command.startupSeconds'],
  ])('refuses %j', (fields, field) => {
    expect(parseCommand({ type: 'stand-in', ...fields })).toMatchObject({ ok: false, refusal: { field } });
  });
});
