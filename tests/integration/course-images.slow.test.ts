import { describe, expect, test } from 'vitest';
import { catalogName } from '../../src/simulation/userland/images/contents.ts';
import { imageOf } from '../../src/simulation/userland/images/find.ts';
import { openTerminal } from '../harness/session-run.ts';

/** Runs the lines in a new cluster, and gives their pods time to start. */
function after(...lines: string[]) {
  const terminal = openTerminal({ nodes: 2, dns: true, metrics: true });
  for (const line of lines) expect(terminal.run(line)).not.toMatch(/error/i);
  terminal.wait(120);
  return terminal;
}

const apply = (apiVersion: string, kind: string, spec: object): string =>
  `echo '${JSON.stringify({ apiVersion, kind, metadata: { name: 's' }, spec })}' | kubectl apply -f -`;
const pod = (spec: object): string => apply('v1', 'Pod', { restartPolicy: 'Never', ...spec });
const build = (...lines: string[]): string =>
  `mkdir app; printf '${lines.join('\\n')}\\n' > app/Dockerfile; docker build -t you/app app && docker push you/app`;
const RUNNING = /1\/1\s+Running\s+0 /;
const NO_SH = 'exec: "sh": executable file not found in $PATH';
const NO_BIN_SH = 'exec: "/bin/sh": stat /bin/sh: no such file or directory';

describe('an unknown program that runs once', () => {
  const plain = { name: 'c', image: 'acme/catalog:2' };
  const server = { ...plain, ports: [{ containerPort: 8080 }] };

  test.each([
    'kubectl run s --image=acme/catalog:2 --port=8080 --restart=Never',
    'kubectl run s --image=ghcr.io/acme/api --port=80 --restart=OnFailure --command -- /api serve',
    'kubectl run s --image=acme/catalog:2 --env=PORT=3000 --restart=Never',
    pod({ containers: [{ ...plain, livenessProbe: { httpGet: { port: 80 } } }] }),
    pod({ initContainers: [{ ...server, name: 'init' }], containers: [server] }),
  ])('keeps serving: %s', (line) => expect(after(line).run('kubectl get pods')).toMatch(RUNNING));

  test.each([
    'kubectl run s --image=acme/migrate:2 --restart=Never',
    apply('batch/v1', 'Job', { template: { spec: { restartPolicy: 'Never', containers: [server] } } }),
    apply('batch/v1', 'Job', { template: { spec: { restartPolicy: 'OnFailure', containers: [server] } } }),
  ])('finishes: %s', (line) => expect(after(line).run('kubectl get pods')).toContain('Completed'));
});

describe('an image that is named like a known one', () => {
  test.each([
    ...['acme/node:3', 'me/python', 'shop/postgres:16', 'ghcr.io/acme/redis:1', 'quay.io/acme/coredns:1'],
    ...['rancher/hello-world', 'gcr.io/shop/dashboard:2', 'acme/ubuntu:1', 'mirror.gcr.io/acme/node'],
  ])('%s is a placeholder, and says so', (image) => {
    const { run } = after(`kubectl create deploy a --image=${image}`);
    expect(run('kubectl get pods')).toMatch(RUNNING);
    expect(run('kubectl logs deploy/a')).toContain('To give it a behavior');
    expect(run('kubectl exec deploy/a -- wget -qO- localhost')).toMatch(/^[\w-]+ \w+ on a-/m);
  });

  test.each(
    `docker.io/redis bitnamilegacy/postgresql:16 public.ecr.aws/docker/library/node:22 public.ecr.aws/nginx/nginx
    mirror.gcr.io/nginx quay.io/prometheus/node-exporter quay.io/keycloak/keycloak registry.k8s.io/e2e-test-images/nginx
    cgr.dev/chainguard/nginx registry.example.com/library/nginx localhost:5000/nginx harbor.acme.io/dockerhub-proxy/redis
    ghcr.io/flannel-io/flannel mysql/mysql-server mcr.microsoft.com/mssql/server me/kubia arm64v8/python`.split(/\s+/),
  )('%s keeps its program', (image) => expect(imageOf(catalogName({ image })).isUnknown).toBeUndefined());

  test('takes a behavior', () => {
    const { run, wait } = openTerminal({ nodes: 1, behaviors: [{ image: 'acme/redis', response: 'mine' }] });
    run('kubectl run s --image=acme/redis:1');
    wait(30);
    expect(run('kubectl logs s')).toContain('stand-in for acme/redis:1');
  });

  test.each(['you/redis', 'you/node'])('a copy of Redis that is pushed as %s is Redis', (name) => {
    const copy = `docker pull redis; docker tag redis ${name}; docker push ${name}`;
    const { run } = after(copy, `kubectl run s --image=${name} -- --port 7000`);
    expect(run('kubectl exec s -- redis-cli -p 7000 ping')).toBe('PONG\n');
  });
});

describe('an image without a shell', () => {
  test.each(['gcr.io/distroless/static-debian12:nonroot', 'registry.k8s.io/pause:3.10', 'cgr.dev/chainguard/nginx'])(
    '%s needs kubectl debug',
    (image) => {
      const { run, wait } = after(`kubectl run s --image=${image}`);
      expect(run('kubectl exec s -- sh')).toContain(NO_SH);
      expect(run('kubectl exec s -- /bin/sh')).toContain(NO_BIN_SH);
      for (const tool of ['bash', 'ls', 'cp', 'cat', 'env', 'curl', 'apt-get'])
        expect(run(`kubectl exec s -- ${tool}`)).toContain('executable file not found');
      run('kubectl debug s --image=busybox --target=s -c debug -- sh -c "echo inside"');
      wait(20);
      expect(run('kubectl logs s -c debug')).toBe('inside\n');
    },
  );

  test.each(['gcr.io/distroless/base', 'registry.k8s.io/coredns/coredns:v1.11.3', 'rancher/kubectl:v1.32.0'])(
    "%s can't start a script",
    (image) => {
      const { run } = after(`kubectl run s --image=${image} --command -- sh -c 'sleep 999'`);
      expect(run('kubectl describe pod s')).toContain(NO_SH);
    },
  );

  test.each(['debug', 'debug-nonroot'])('the tag %s has one', (tag) => {
    const { run } = after(`kubectl run s --image=gcr.io/distroless/base:${tag}`);
    for (const sh of ['sh', '/busybox/sh']) expect(run(`kubectl exec s -- ${sh} -c 'echo hi'`)).toBe('hi\n');
  });

  test.each(['scratch', 'gcr.io/distroless/static'])('an image that is built from %s has none', (base) => {
    const stages = ['FROM alpine AS build', `FROM ${base}`, 'COPY --from=build /server /server', 'CMD ["/server"]'];
    const { run } = after(build(...stages), 'kubectl run s --image=you/app');
    expect(run('kubectl get pods')).toMatch(RUNNING);
    expect(run('kubectl exec s -- sh')).toContain(NO_SH);
    expect(run(build(`FROM ${base}`, 'RUN echo hi'))).toContain(NO_BIN_SH);
    expect(run(build(`FROM ${base}`, 'COPY --from=busybox /bin/sh /bin/sh', 'RUN echo hi'))).not.toContain('ERROR');
  });
});

test.each([
  ['nginx', 'apt-get update; apt-get install -y dnsutils'],
  ['ubuntu', 'apt update && apt install -y bind9-dnsutils'],
  ['alpine', 'apk add bind-tools'],
  ['rockylinux:9', 'dnf install -y bind-utils'],
  ['wbitt/network-multitool', 'true'],
  ['tutum/dnsutils', 'true'],
])("BIND's tools use the search list in %s", (image, install) => {
  const { run } = after(`kubectl run n --image=${image} --command -- sleep 9999`);
  const exec = (script: string): string =>
    run(`kubectl exec n -- sh -c '${install}' >/dev/null; kubectl exec n -- ${script}`);
  expect(exec('nslookup kubernetes.default')).toMatch(/^Name:\s+kubernetes.default.svc/m);
  expect(exec('nslookup kubernetes')).not.toContain('NXDOMAIN');
  expect(exec('host kube-dns.kube-system')).toContain('has address 10.96.0.10');
  expect(exec('dig +short kubernetes.default')).toBe('');
  expect(exec('dig +short +search kubernetes.default')).toBe('10.96.0.1\n');
  expect(exec('dig +short +search kubernetes.default.')).toBe('');
});

describe('polinux/stress', () => {
  test.each([
    "sh -c 'stress --vm 1 --vm-bytes 120M --vm-hang 1'",
    "/bin/bash -c 'sleep 5; exec stress --vm 2 --vm-bytes 60M --vm-hang 0'",
    "sh -c 'stress -m 1 --vm-bytes 120M & sleep 999'",
    'stress --vm 1 --vm-bytes 120M',
  ])('uses memory: %s', (args) => {
    expect(after(`kubectl run s --image=polinux/stress -- ${args}`).run('kubectl top pod s')).toMatch(/\s12\dMi/);
  });

  test('exceeds its limit in a script', () => {
    const args = ['sh', '-c', 'stress --vm 1 --vm-bytes 250M'];
    const containers = [{ name: 'c', image: 'polinux/stress', args, resources: { limits: { memory: '100Mi' } } }];
    expect(after(pod({ containers })).run('kubectl get pods')).toContain('OOMKilled');
  });
});

describe("kubectl describe shows a static pod's events", () => {
  test('of a control plane component', () => {
    const { run, wait } = openTerminal({ nodes: 1, bare: true });
    run('ssh control-plane kubeadm init --pod-network-cidr=10.244.0.0/16');
    wait(60);
    run('ssh control-plane sed -i s/kube-scheduler:v/kube-scheduler:x/ /etc/kubernetes/manifests/kube-scheduler.yaml');
    wait(120);
    expect(run('kubectl describe pod -n kube-system kube-scheduler-control-plane')).toMatch(/Warning\s+Failed/);
  });

  test('on a worker node', () => {
    const manifest = 'kubectl run web --image=nginx --dry-run=client -o yaml';
    const { run } = after(`${manifest} | ssh node-1 tee /etc/kubernetes/manifests/web.yaml`);
    expect(run('kubectl describe pods')).toMatch(/Normal\s+Started/);
  });
});
