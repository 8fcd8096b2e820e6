import { expect, test } from 'vitest';
import { panels } from '../../src/app/i18n/en/panels.ts';
import { inLanguage } from '../../src/app/panels/manifest/in-language.ts';
import { type CommandResult, shop } from '../../src/protocol/index.ts';
import { RunningSession } from '../../src/simulation/cluster/running-session.ts';
import { examples } from '../../src/simulation/userland/terminal/examples.ts';

const SECOND = 1_000_000;
const STEP_S = 5;
const LIMIT_S = 900;

/** A terminal on the default cluster that a first-time visitor gets. */
class Class {
  private readonly run: RunningSession;

  constructor(topology = shop.topology) {
    this.run = new RunningSession({ ...shop, topology }, { freeze: true });
    this.pass(shop.playheadUs / SECOND);
  }

  private pass(seconds: number, until?: () => boolean): void {
    const { cluster } = this.run;
    cluster.runUntil(cluster.nowUs + seconds * SECOND, undefined, until);
  }

  type(line: string): string {
    let result: CommandResult | undefined;
    this.run.execute({ type: 'terminal', terminal: 'class', input: `${line}\n` }, (one) => (result = one));
    this.pass(LIMIT_S, () => result !== undefined);
    if (!result) throw new Error(`no answer to: ${line}`);
    return result.stdout + result.stderr;
  }

  /** Repeats a command while advancing time, until its output matches `wanted`. */
  until(line: string, wanted: RegExp): void {
    let answer = this.type(line);
    for (let waitedS = 0; !wanted.test(answer) && waitedS < LIMIT_S; waitedS += STEP_S) {
      this.pass(STEP_S);
      answer = this.type(line);
    }
    expect(answer, line).toMatch(wanted);
  }
}

type Sign = readonly [line: string, answer: RegExp];
const available = (name: string, count: number): Sign => [
  `kubectl get deployment ${name} -o jsonpath='{.status.availableReplicas}'`,
  new RegExp(`^${count}$`),
];
const events = (pod: string): string =>
  `kubectl get events --field-selector involvedObject.name=${pod} -o custom-columns=MESSAGE:.message`;

/** For each example, the commands that verify the claim in its first line, in order. */
const signs: Readonly<Record<string, readonly Sign[]>> = {
  'deployment.yaml': [
    available('web', 3),
    ['kubectl delete pod -l app=web --wait=false', /deleted/],
    available('web', 3),
    ['curl -s $(kubectl get service web -o jsonpath={.spec.clusterIP})', /Welcome to nginx/],
  ],
  'pod.yaml': [
    ['kubectl get pod alone', /1\/1 +Running/],
    ['kubectl delete pod alone', /deleted/],
    ['sleep 30; kubectl get pod alone', /"alone" not found/],
  ],
  'rolling-update.yaml': [
    available('site', 6),
    ['sed s/nginx:1.27$/nginx:1.28/ examples/rolling-update.yaml | kubectl apply -f -', /configured/],
    ['kubectl rollout status deployment site', /5 out of 6 new replicas[^]*successfully rolled out/],
    ['kubectl get pods -l app=site -o jsonpath="{.items[*].spec.containers[0].image}"', /^(nginx:1\.28 ?){6}$/],
  ],
  'job.yaml': [
    ['kubectl get job countdown', /Complete +3\/3/],
    ['kubectl logs job/countdown', /3\n2\n1\n/],
  ],
  'cronjob.yaml': [['kubectl get jobs', /(hello-\d+ +Complete[^]*){2}/]],
  'daemonset.yaml': [
    ['kubectl get pods -l app=agent -o wide', /(?=[^]*node-1)(?=[^]*node-2)(?=[^]*node-3)/],
    ['kubectl rollout status daemonset agent', /successfully rolled out/],
  ],
  'configmap.yaml': [['kubectl logs greeter', /^hello\n$/]],
  'secret.yaml': [['kubectl logs guard', /^ada has a password of 11 characters\n$/]],
  'volume.yaml': [
    ['kubectl get pvc diary', /Bound +shelf/],
    ['kubectl exec writer -- cat /diary/today', /2025\n[^]*2025\n/],
  ],
  'statefulset.yaml': [
    ['kubectl get pods', /db-0 +1\/1[^]*db-1 +1\/1[^]*db-2 +1\/1/],
    ['kubectl exec db-1 -- redis-cli set colour blue', /OK/],
    ['kubectl delete pod db-1', /deleted/],
    ['kubectl exec db-1 -- redis-cli get colour', /^"?blue/],
    ['kubectl get pvc', /data-db-0 +Bound[^]*data-db-1 +Bound[^]*data-db-2 +Bound/],
  ],
  'users.yaml': [['kubectl logs deploy/users | sort | uniq -c | wc -l', /^3$/m]],
  'hpa.yaml': [
    ['kubectl get hpa sums', /cpu: (\d{3}|[6-9]\d)%\/50%/],
    ['kubectl get hpa sums', /cpu: [1-5]\d%\/50% +1 +6 +[3-6] /],
  ],
  'pdb.yaml': [
    available('till', 3),
    ['kubectl get pdb till', /till +2 +N\/A +1 /],
    ['kubectl drain node-1 node-2 --ignore-daemonsets', /node\/node-2 drained/],
    available('till', 3),
  ],
  'ingress.yaml': [["curl -s -H 'Host: web.example.com' node-1:30080", /Welcome to nginx/]],
  'ingress-nginx.yaml': [['curl -s node-1:30080', /404 Not Found/]],
  'gateway-api.yaml': [['kubectl get gateways', /No resources found/], available('nginx-gateway -n nginx-gateway', 1)],
  'canary.yaml': [
    [
      "for i in $(seq 50); do curl -s -H 'Host: shop.example' node-1:31080; done | sort | uniq -c",
      /[34]\d Version: 1[^]* \d Version: 2/,
    ],
  ],
  'flannel.yaml': [['kubectl get pods -n kube-flannel', /(kube-flannel-ds-\w+ +1\/1 +Running[^]*){4}/]],
  'dns.yaml': [
    available('coredns -n kube-system', 2),
    [
      'kubectl run asker --image=busybox:1.36 --restart=Never -- nslookup kubernetes.default.svc.cluster.local',
      /created/,
    ],
    ['kubectl logs asker', /10\.96\.0\.1\b/],
  ],
  'broken-image.yaml': [['kubectl get pod no-such-image', /ImagePullBackOff/]],
  'broken-crash.yaml': [['kubectl get pod crasher', /CrashLoopBackOff/]],
  'broken-giant.yaml': [[events('giant'), /Insufficient cpu/]],
  'broken-probe.yaml': [
    ['kubectl get pod never-ready', /0\/1 +Running/],
    [events('never-ready'), /Readiness probe failed/],
  ],
  'broken-selector.yaml': [],
  'broken-typo.yaml': [],
};

const refused: Readonly<Record<string, RegExp>> = {
  'broken-selector.yaml': /`selector` does not match template `labels`/,
  'broken-typo.yaml': /unknown field "spec\.replica"/,
};

/** For each example that depends on another, the one that must be applied first. */
const before: Readonly<Record<string, string>> = { 'canary.yaml': 'gateway-api.yaml' };

test.each([...examples.keys()])('%s does what its first line says', (name) => {
  // The default cluster has DNS already.
  const room = new Class(name === 'dns.yaml' ? { ...shop.topology, dns: false } : undefined);
  if (before[name]) {
    expect(room.type(`kubectl apply -f examples/${name}`)).toMatch(/ensure CRDs are installed first/);
    expect(examples.get(name)).toContain(`kubectl apply -f examples/${before[name]}`);
    room.type(`kubectl apply -f examples/${before[name]}`);
  }
  expect(room.type(`kubectl apply -f examples/${name}`)).toMatch(refused[name] ?? /^(\S+ (created|unchanged)\n)+$/);
  for (const [line, answer] of signs[name]!) room.until(line, answer);
});

test('the Manifest panel has words for every example, in the order of the list', () => {
  const { introduction, ...words } = panels.manifest.example;
  expect(introduction).not.toBe('');
  expect(Object.keys(words).map((name) => `${name}.yaml`)).toEqual([...examples.keys()]);
});

test.each([...examples])('the Manifest panel begins %s in the language of its reader', (_, text) => {
  expect(inLanguage(text, 'en')).toMatch(/^# [A-Z][ -~]{20,}\n(# [ -~]+\n)?apiVersion/);
  expect(inLanguage(text, 'ko')).toMatch(/^# .*[가-힣]+(니다|세요)\.\n(# .*[가-힣].*\n)?apiVersion/);
});
