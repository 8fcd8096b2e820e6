import { expect, test } from 'vitest';
import { NodeWorld } from '../../../../../tests/harness/node-world.ts';

const busybox = (name: string, script: string, more: object = {}) => ({
  name,
  image: 'busybox',
  imagePullPolicy: 'IfNotPresent',
  command: ['sh', '-c', script],
  ...more,
});
/** A shell handles a signal during `wait`, but not while a foreground command runs. */
const stopsAfter = (seconds: number): string => `trap 'exit 0' TERM; sleep ${seconds} & wait`;

test('a container that is killed for its liveness again and again ends in the same back-off as one that fails by itself', () => {
  const world = new NodeWorld();
  world.run(3);
  world.pod('a', {
    terminationGracePeriodSeconds: 1,
    containers: [
      busybox('c', stopsAfter(3600), {
        livenessProbe: { exec: { command: ['false'] }, periodSeconds: 1, failureThreshold: 1 },
      }),
    ],
  });
  world.run(120);
  const events = world.api.eventsAbout('a');
  expect(events).toContainEqual(
    expect.stringMatching(/^Normal Killing: Container c failed liveness probe, will be restarted \(x\d+\)$/),
  );
  expect(events).toContainEqual(
    expect.stringMatching(/^Warning BackOff: Back-off restarting failed container c in pod a_default\(uid-a\)/),
  );
  expect(
    world.api.history('a').some((status) => status.containerStatuses?.[0].state.waiting?.reason === 'CrashLoopBackOff'),
  ).toBe(true);
});

test('at the end all containers are told at once; sidecars live until the others have ended, the first of them longest', () => {
  const world = new NodeWorld();
  world.run(3);
  const sidecar = (name: string) => busybox(name, stopsAfter(3600), { restartPolicy: 'Always' });
  world.pod('a', {
    initContainers: [sidecar('first'), sidecar('second')],
    containers: [
      busybox('main', stopsAfter(3600), {
        lifecycle: { preStop: { exec: { command: ['sleep', '5'] } } },
      }),
    ],
  });
  world.run(30);
  world.api.deletePod('a');
  world.run(4);
  expect(world.api.eventsAbout('a').filter((event) => event.includes('Killing'))).toEqual(
    expect.arrayContaining(['main', 'first', 'second'].map((name) => `Normal Killing: Stopping container ${name}`)),
  );
  expect(world.inspect('containerd').running).toBe(3);
  world.run(6);
  const last = world.api.history('a').at(-1);
  const endOf = (name: string): string =>
    [...last.containerStatuses, ...last.initContainerStatuses].find((status: { name: string }) => status.name === name)
      .state.terminated.finishedAt;
  expect(endOf('main') <= endOf('second') && endOf('second') <= endOf('first')).toBe(true);
});

test('an init container that fails is tried again with back-off while the sidecar before it stays; with Never the pod has failed', () => {
  const world = new NodeWorld();
  world.run(3);
  const init = [busybox('side', 'sleep 3600', { restartPolicy: 'Always' }), busybox('setup', 'exit 3')];
  world.pod('again', { initContainers: init, containers: [busybox('main', 'sleep 3600')] });
  world.pod('never', { restartPolicy: 'Never', initContainers: init, containers: [busybox('main', 'sleep 3600')] });
  world.run(60);
  const [side, setup] = world.status('again').initContainerStatuses;
  expect(side).toMatchObject({ restartCount: 0, started: true, state: { running: {} } });
  expect(setup.restartCount).toBeGreaterThan(1);
  expect(world.status('again').phase).toBe('Pending');
  expect(world.status('never').phase).toBe('Failed');
});

test('a hook that asks over HTTP ends the container when nobody answers', () => {
  const world = new NodeWorld();
  world.run(3);
  world.pod('a', {
    terminationGracePeriodSeconds: 1,
    containers: [busybox('c', 'sleep 3600', { lifecycle: { postStart: { httpGet: { port: 81, path: '/' } } } })],
  });
  world.run(10);
  expect(world.api.eventsAbout('a')).toEqual(
    expect.arrayContaining([
      expect.stringMatching(/^Warning FailedPostStartHook: PostStartHook failed/),
      expect.stringMatching(/^Normal Killing: FailedPostStartHook/),
    ]),
  );
});
