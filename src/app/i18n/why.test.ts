import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { why as english } from './en/why.ts';
import { why as korean } from './ko/why.ts';
import { loadTexts } from './texts.ts';
import { whyText } from './why.ts';

await Promise.all([loadTexts('en'), loadTexts('ko')]);

const simulation = join(import.meta.dirname, '../../simulation');
const sources = (readdirSync(simulation, { recursive: true }) as string[]).filter(
  (file) => file.endsWith('.ts') && !file.endsWith('.test.ts'),
);

/** The reason keys that components emit, found by scanning the source. */
function emitted(): Set<string> {
  const keys = new Set<string>();
  for (const file of sources) {
    for (const call of readFileSync(join(simulation, file), 'utf8').matchAll(/\bwhy\(([^`]*?)[,`]/g)) {
      for (const [, key] of call[1]!.matchAll(/'([a-z][a-z-]*\.[a-z-]+)'/g)) keys.add(key!);
    }
  }
  return keys;
}

describe('why texts', () => {
  it('has a sentence for every reason that a component gives', () => {
    expect(emitted().size).toBeGreaterThan(30);
    expect([...emitted()].filter((key) => !(key in english || key.replace(/^[^.]+/, '*') in english))).toEqual([]);
  });

  it('has the same keys and the same values in both languages', () => {
    expect(Object.keys(korean).sort()).toEqual(Object.keys(english).sort());
    const blanks = (sentence: string): string[] => [...new Set(sentence.match(/\{\{\w+\}\}/g))].sort();
    for (const key of Object.keys(english)) expect(blanks(korean[key]!), key).toEqual(blanks(english[key]!));
  });

  it('fills in values, the name and the machine', () => {
    const context = { about: 'pods/default/web', actor: 'node-1/kubelet' };
    expect(whyText('en', 'kubelet.deleted', {}, context)).toBe(
      'All containers of web have stopped, so the kubelet on node-1 deleted the Pod object.',
    );
    expect(whyText('ko', 'kubelet.ready', {}, context)).toBe('web 파드가 Ready 상태가 되어 트래픽을 받을 수 있습니다.');
  });

  it('says values as a person would, and sizes in megabytes', () => {
    const context = { about: 'deployments/default/shop', actor: 'control-plane/kube-controller-manager' };
    expect(whyText('en', 'deployment.progress', { reason: 'NewReplicaSetAvailable' }, context)).toBe(
      'The rollout of shop is complete: every pod runs the desired version.',
    );
    expect(whyText('en', 'nodelifecycle.zone-state', { zone: 'zone-b', state: 'Normal', ready: 1, notReady: 0 })).toBe(
      'zone-b: enough nodes are Ready again.',
    );
    expect(whyText('en', 'containerd.pulled', { image: 'nginx:1.27', bytes: 72_300_000, seconds: 7 }, context)).toBe(
      'containerd on control-plane pulled the image nginx:1.27: 72 MB in 7 s.',
    );
  });

  it.each([
    [
      'cpu resource utilization (percentage of request) above target',
      4,
      'CPU usage was above the target',
      'CPU 사용량이 목표보다 높아',
    ],
    [
      'cpu container resource utilization (percentage of request) above target',
      4,
      'CPU usage was above the target',
      'CPU 사용량이 목표보다 높아',
    ],
    ['memory resource above target', 4, 'memory usage was above the target', '메모리 사용량이 목표보다 높아'],
    ['All metrics below target', 1, 'usage was below the target', '사용량이 목표보다 낮아'],
    [
      'Current number of replicas above Spec.MaxReplicas',
      1,
      'the count was outside its minimum and maximum',
      '레플리카 수가 최소·최대 범위를 벗어나',
    ],
    [
      'Current number of replicas below Spec.MinReplicas',
      4,
      'the count was outside its minimum and maximum',
      '레플리카 수가 최소·최대 범위를 벗어나',
    ],
    [
      'All metrics below target',
      4,
      'a recent measurement called for more',
      '최근 측정에서 더 많은 파드가 필요했으므로',
    ],
    ['', 4, 'a recent measurement called for more', '최근 측정에서 더 많은 파드가 필요했으므로'],
  ])('words the HPA reason "%s" for a change from 2 to %i as one sentence', (reason, to, en, ko) => {
    const context = { about: 'horizontalpodautoscalers/default/shop', actor: 'control-plane/kube-controller-manager' };
    const say = (language: 'en' | 'ko') =>
      whyText(language, 'horizontalpodautoscaler.rescaled', { from: 2, to, reason }, context);
    expect(say('en')).toBe(`The HPA shop scaled from 2 to ${to} replicas because ${en}.`);
    expect(say('ko')).toBe(`${ko} HPA shop이 레플리카를 2개에서 ${to}개로 변경했습니다.`);
  });

  it.each([
    ['podgc.deleted', ['terminated', 'out-of-service', 'orphaned', 'unscheduled']],
    ['daemonset.deleted-pod', ['node', 'failed', 'succeeded', 'surplus', 'update']],
    ['statefulset.deleted-pod', ['failed', 'scale-down', 'update']],
  ])('words every reason of %s', (key, reasons) => {
    for (const reason of reasons) {
      expect(whyText('en', key, { reason })).toMatch(/: \w+ .+\.$/);
      expect(whyText('ko', key, { reason })).toMatch(/: [가-힣].+니다\.$/);
    }
  });

  it.each(['kube-scheduler', 'kube-controller-manager', 'cloud-controller-manager', 'cluster-autoscaler'])(
    'names %s in a shared sentence',
    (component) => {
      expect(whyText('en', `${component}.lost-lease`, {})).toMatch(`${component} couldn't renew its Lease`);
      expect(whyText('ko', `${component}.lost-lease`, {})).toMatch(`${component}가 제때 Lease를`);
    },
  );

  it('shows an unknown reason as it came', () => {
    expect(whyText('en', 'some.new-thing', { a: 1 })).toBe('some: new thing (a: 1)');
  });
});
