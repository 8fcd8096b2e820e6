import { describe, expect, test } from 'vitest';
import { openNode } from '../harness/busy-node.ts';

const script =
  (image: string, command: string[]) =>
  (text: string, resources = {}) => ({ image, command: [...command, text], resources });
const sh = script('polinux/stress', ['sh', '-c']);
const python = script('python:3.12', ['python', '-u', '-c']);
const node = script('node:22', ['node', '-e']);
const stress = (args: string, resources = {}) => ({ image: 'polinux/stress', args: args.split(' '), resources });
const requests = (cpu: string) => ({ requests: { cpu } });
const once = { restartPolicy: 'Never' };
/** Within 3%. */
const about = (value: number) => expect.toSatisfy((actual: number) => Math.abs(actual - value) <= 0.03 * value);
const secondsOf = ({ startedAt, finishedAt }: Record<string, string>) =>
  (Date.parse(finishedAt!) - Date.parse(startedAt!)) / 1_000;

describe('a CPU request', () => {
  test('protects a pod from neighbors without one, which share the rest and never get nothing', () => {
    const { pod, wait, top } = openNode();
    pod('reserved', [stress('--cpu 3', requests('3'))]);
    for (const name of 'abc') pod(name, [stress('--cpu 4')]);
    wait(90);
    expect(['reserved', ...'abc'].map((name) => top(name).cpu)).toEqual([3_000, 333, 333, 333].map(about));
    pod('more', [stress('--cpu 4', requests('500m'))]);
    wait(90);
    expect([top('reserved').cpu, top('a').cpu]).toEqual([about(3_000), expect.closeTo(9, -0.5)]);
  });

  test('is a weight for any program, a limit caps it, and a resize changes it', () => {
    const { pod, wait, top, shell } = openNode();
    pod('loops', [sh('for i in 1 2 3 4; do (while true; do :; done) & done; wait', requests('500m'))]);
    pod('double', [stress('-c 8', requests('1'))]);
    pod('capped', [stress('-c 2', { limits: { cpu: '1' } })]);
    wait(90);
    expect(['loops', 'double', 'capped'].map((name) => top(name).cpu)).toEqual([1_000, 2_000, 1_000].map(about));
    shell(
      `kubectl patch pod loops --subresource resize -p '{"spec":{"containers":[{"name":"c0","resources":{"requests":{"cpu":"1"}}}]}}'`,
    );
    wait(60);
    expect([top('loops').cpu, top('double').cpu]).toEqual([1_500, 1_500].map(about));
  });

  test("keeps a server's probes passing on a node that is full", () => {
    const { pod, wait, status } = openNode();
    const server = { image: 'registry.k8s.io/hpa-example', readinessProbe: { httpGet: { port: 80 } } };
    pod('with', [{ ...server, resources: requests('200m') }]);
    pod('without', [server]);
    wait(60);
    pod('hog', [stress('-c 8', requests('3'))]);
    pod('other', [stress('-c 8')]);
    wait(90);
    expect([status('with').ready, status('without').ready]).toEqual([true, false]);
  });

  test('a pod-level limit is shared by its containers', () => {
    const { pod, wait, top } = openNode();
    pod('pair', [stress('-c 1'), stress('-c 1')], { resources: { limits: { cpu: '600m' } } });
    wait(70);
    expect(top('pair').cpu).toEqual(about(600));
  });
});

describe('a memory limit', () => {
  test('kills its own container, and no neighbor', () => {
    const { pod, wait, status, shell } = openNode();
    pod('neighbor', [{ image: 'nginx' }]);
    pod('large', [stress('--vm 1 --vm-bytes 7000M --vm-hang 0')]);
    wait(40);
    const limited = { limits: { memory: '200Mi', cpu: '1' } };
    pod('capped', [stress('--vm 1 --vm-bytes 10G --vm-hang 0', limited)], once);
    pod(
      'server',
      [{ image: 'elasticsearch:8.15.0', env: [{ name: 'discovery.type', value: 'single-node' }], resources: limited }],
      once,
    );
    wait(120);
    expect(['capped', 'server'].map((name) => status(name).state.terminated.reason)).toEqual([
      'OOMKilled',
      'OOMKilled',
    ]);
    expect([status('neighbor').restartCount, status('large').restartCount]).toEqual([0, 0]);
    expect(shell('kubectl get events')).not.toContain('SystemOOM');
  });

  test('that is too small for runc stops the sandbox, or only its own container', () => {
    const { pod, wait, status, shell } = openNode();
    pod('typo', [{ image: 'nginx', resources: { limits: { memory: '512m' } } }]);
    pod('half', [{ image: 'nginx', resources: { limits: { memory: '128' } } }, sh('sleep 999')], once);
    wait(60);
    expect([status('typo').state.waiting.reason, shell('kubectl logs typo')]).toEqual(['ContainerCreating', '']);
    expect(shell('kubectl get events')).toMatch(/FailedCreatePodSandBox +pod\/typo .*memory limit too low/);
    expect(status('half').state.terminated.reason).toBe('StartError');
  });
});

describe('a CPU limit', () => {
  test('slows a start until the liveness probe kills it, and a larger limit or a startup probe cures that', () => {
    const { pod, wait, status } = openNode();
    const tcpSocket = { port: 8080 };
    const jenkins = (cpu: string) => ({
      image: 'jenkins/jenkins:lts',
      resources: { limits: { cpu } },
      readinessProbe: { tcpSocket },
      livenessProbe: { tcpSocket, initialDelaySeconds: 30 },
    });
    pod('small', [jenkins('20m')]);
    pod('large', [jenkins('2')]);
    pod('patient', [{ ...jenkins('20m'), startupProbe: { tcpSocket, failureThreshold: 90 } }]);
    wait(850);
    expect(status('small')).toMatchObject({
      ready: false,
      restartCount: expect.toSatisfy((count: number) => count > 4),
    });
    for (const name of ['large', 'patient']) expect(status(name)).toMatchObject({ ready: true, restartCount: 0 });
  });

  test("slows a Job's computing in proportion", () => {
    const { pod, wait, status } = openNode();
    pod(
      'pi',
      [
        {
          image: 'perl:5.34.0',
          command: ['perl', '-Mbignum=bpi', '-wle', 'print bpi(2000)'],
          resources: { limits: { cpu: '100m' } },
        },
      ],
      once,
    );
    pod('sum', [python('for i in range(100000): x = i', { limits: { cpu: '10m' } })], once);
    wait(180);
    expect(['pi', 'sum'].map((name) => secondsOf(status(name).state.terminated))).toEqual([46, 40].map(about));
  });
});

describe('usage follows the work', () => {
  test.each([
    ['Python', python('import time\nkept = []\nwhile True:\n  kept.append("x" * 5000000)\n  time.sleep(1)'), 19],
    [
      'a Python function',
      python(
        'import time\ndef make(): return "x" * 500000\ndef main():\n  kept = []\n  while True:\n    kept.append(make())\n    time.sleep(0.1)\nmain()',
      ),
      19,
    ],
    ['Node.js', node('const kept = []; setInterval(() => kept.push("x".repeat(5000000)), 1000)'), 13],
    [
      '10 MiB steps',
      python('import time\na = []\nwhile True:\n  a.append(" " * 10 * 1024 * 1024)\n  time.sleep(1)'),
      9,
    ],
    ['one Python string', python('x = " " * 200 * 1024 * 1024'), 0],
    ['one Node.js string', node('const x = " ".repeat(2e8)'), 0],
    ["dd's buffer", sh('dd if=/dev/zero of=/dev/null bs=200M'), 0],
    ['an installed stress-ng', { ...sh('apk add stress-ng; stress-ng --vm 2 --vm-bytes 150M'), image: 'alpine' }, 1],
    [
      'vish/stress',
      { image: 'vish/stress', args: '-mem-total 150Mi -mem-alloc-size 10Mi -mem-alloc-sleep 1s'.split(' ') },
      9,
    ],
  ])('too much memory in %s ends at the limit', (_, container, seconds) => {
    const { pod, wait, status } = openNode();
    pod('leak', [{ ...container, resources: { limits: { memory: '100Mi' } } }], once);
    wait(120);
    const { terminated } = status('leak').state;
    expect([terminated.reason, secondsOf(terminated)]).toEqual(['OOMKilled', expect.closeTo(seconds, -0.5)]);
  });

  test("memory that is freed, or only referred to, isn't held", () => {
    const { pod, wait, top } = openNode();
    pod('freed', [
      python('import time\nx = ["x" * 5242880 for i in range(10)]\ntime.sleep(100)\nx = None\ntime.sleep(999)'),
    ]);
    pod('shared', [python('import time\nx = ["x" * 1048576] * 500\ntime.sleep(999)')]);
    wait(90);
    expect([top('freed').memory, top('shared').memory]).toEqual([59, 10]);
    wait(90);
    expect(top('freed').memory).toBe(9);
  });

  test('an endless loop uses one CPU', () => {
    const { pod, wait, top } = openNode();
    pod('a', [python('while True: pass')]);
    pod('b', [node('while (true) {}')]);
    pod('c', [sh('dd if=/dev/zero of=/dev/null')]);
    wait(120);
    expect([...'abc'].map((name) => top(name).cpu)).toEqual([1_000, 1_000, 1_000].map(about));
  });

  test('stress under a shell uses what it is told to, for as long as it runs', () => {
    const { pod, wait, top } = openNode();
    pod('s', [
      sh(
        'stress -m 1 --vm-bytes 50M --vm-hang 0 & timeout 80 stress -c 1 & stress --vm=2 --vm-bytes=100M -t 80s; wait',
      ),
    ]);
    wait(75);
    expect(top('s')).toEqual({ cpu: about(3_000), memory: 251 });
    wait(60);
    // `kubectl top` rounds up, so a little more than 1m reads as 2m.
    expect(top('s')).toEqual({ cpu: 2, memory: 51 });
  });

  test("a server's memory grows with its load, and shrinks again", () => {
    const { pod, wait, top, shell, answer } = openNode();
    pod('web', [{ image: 'nginx' }]);
    shell('kubectl expose pod web --port 80');
    const under = (requestsPerSecond: number) => (
      answer({ type: 'traffic', service: 'web', requestsPerSecond }),
      wait(70),
      top('web')
    );
    expect([under(5_000), under(0)]).toEqual([
      { cpu: about(500), memory: 25 },
      { cpu: 1, memory: 4 },
    ]);
  });

  test('CoreDNS works for its queries', () => {
    const { pod, wait, top } = openNode();
    wait(50);
    const idle = top('-n kube-system -l k8s-app=kube-dns');
    pod('asks', [
      {
        ...sh('while true; do nslookup kubernetes.default.svc.cluster.local >/dev/null; sleep 0.005; done'),
        image: 'busybox',
      },
    ]);
    wait(40);
    const busy = top('-n kube-system -l k8s-app=kube-dns');
    expect([busy.cpu > 3 * idle.cpu, busy.memory > idle.memory]).toEqual([true, true]);
  });
});
