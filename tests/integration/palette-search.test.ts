import { beforeAll, describe, expect, test } from 'vitest';
import { catalog } from '../../src/features/lesson/page/course/catalog.ts';
import { termsIn } from '../../src/app/guide/glossary/terms.ts';
import { loadTexts, type Language } from '../../src/app/i18n/index.ts';
import type { Choice } from '../../src/app/shell/palette/choice.ts';
import { createFinder } from '../../src/app/shell/palette/find.ts';
import { learningChoices, withFeatureChoices, withTranslations } from '../../src/app/shell/palette/learning-choices.ts';
import { contributedCode } from '../../src/app/feature-api/index.ts';
import { createAppStore } from '../../src/app/state/index.ts';
import '../harness/features.ts';
import { openTab } from '../harness/tab.ts';

// Some features' entries depend on the page's state.
beforeAll(async () => {
  const tab = await openTab({}, createAppStore);
  return () => tab.close();
});

const noop = (): void => undefined;
const choice = (group: Choice['group'], label: string, ...words: string[]): Choice => ({
  id: label,
  group,
  label,
  words,
  run: noop,
});

const cluster = [
  choice('fault', 'Power off: node-2'),
  choice('object', 'system:controller:pvc-protection-controller', 'clusterroles'),
  choice('object', 'data', 'persistentvolumeclaims'),
  choice('object', 'node-20', 'nodes'),
  choice('object', 'node-2', 'nodes'),
  choice('object', 'shop', 'services'),
  choice('selected', 'Drain'),
  choice('build', 'Add a Service'),
  { ...choice('action', 'Open Events'), alias: 'Events' },
  ...Array.from({ length: 100 }, (_, index) => choice('object', `many-${index}`)),
];

describe.each<[Language, Language]>([
  ['en', 'ko'],
  ['ko', 'en'],
])('with the page in %s', (language, other) => {
  let find: ReturnType<typeof createFinder>;
  const ids = (query: string): string[] => find(query).flatMap(({ choices }) => choices.map(({ id }) => id));
  beforeAll(async () => {
    await Promise.all([loadTexts(language), loadTexts(other), contributedCode('palette').load()]);
    const choicesIn = (wanted: Language) => withFeatureChoices(learningChoices(wanted, noop), wanted);
    const learning = withTranslations(choicesIn(language), choicesIn(other));
    find = createFinder([...cluster, ...learning]);
  });

  test.each(['outage', 'Real outages', '실제 장애 사례'])('%s finds the whole chapter', (query) => {
    expect(ids(query).filter((id) => id.startsWith('lesson outage-'))).toHaveLength(6);
  });

  test.each([
    ['master, 마스터, 마스터 노드, 마스터노드, 컨트롤 플레인', 'lesson the-house', 'term control plane'],
    ['worker node, minion, 워커 노드', 'lesson the-house', 'term node'],
    ['API server, apiserver, API 서버', 'lesson the-house', 'term kube-apiserver'],
    ['포드, 파드, pods', 'lesson nine-steps', 'term pod'],
    ['선언적, 선언형, 명령형, declarative', 'lesson say-it-once', 'term declarative'],
    ['스케줄러, 스케쥴러, 스케주, sched, schedular', 'lesson who-goes-where', 'story choice', 'term scheduler'],
    ['HPA, 오토스케일링, 스케일러', 'lesson scale-out', 'term autoscaler'],
    ['PVC, pvcs, 클레임', 'lesson volumes', 'lesson no-disk', 'term PersistentVolumeClaim', 'data'],
    ['svc, 서비스', 'lesson names-stay', 'term Service', 'shop'],
    ['롤링 업데이트, 롤백, rollback', 'lesson deployment', 'story rollout'],
    ['자가 치유, self-healing', 'lesson pod-dies'],
    ['readiness, 헬스체크', 'lesson never-ready', 'term probe'],
    ['라벨, 레이블', 'lesson lost-label', 'term label'],
    ['PDB', 'lesson stuck-drain'],
    ['kubeadm, 설치', 'preset bare'],
    ['고가용성, HA', 'preset live-ha'],
    ['nerdctl, 컨테이너 런타임', 'lesson nine-steps', 'term containerd'],
    ['ECS, 앤서블, 도커', 'lesson push-once'],
  ])('%s', (queries, ...expected) => {
    for (const query of queries.split(', ')) expect(ids(query), query).toEqual(expect.arrayContaining(expected));
  });

  test.each([
    ['etcd-remembers', 'etcd', 'what is etcd', 'etcd가 뭐예요?'],
    ['kube-proxy', 'kube-proxy', 'iptables -t nat -L'],
    ['who-goes-where', 'scheduler', '스케줄러', 'how does the scheduler work?'],
    ['container-runtime', 'kubelet', '큐블릿', 'crictl ps'],
    ['api-server', 'apiserver', 'API 서버'],
    ['pod-dies', '파드가 죽으면', 'what happens when a pod dies', 'kubectl delete pod web-1'],
    ['node-dies', '노드가 죽으면 어떻게 되나요', 'what if a node goes down'],
    ['brain-stops', '마스터가 죽으면', 'control plane died'],
    ['pending', 'why is my pod pending', 'pod stuck in Pending', 'Pod가 계속 Pending이에요', '파드가 안 떠요'],
    ['names-stay', '서비스 접속이 안 돼요', "can't reach my service", 'k get svc -n shop'],
    ['doors', '외부에서 접속하려면', 'kubectl get ing'],
    ['draining', 'kubectl drain', 'kubectl drain node-1 --ignore-daemonsets', '노드 점검하는 방법'],
    ['volumes', 'k get pvc', 'kubectl -n db describe pv/data', '데이터를 저장하려면'],
    ['deployment', 'kubectl rollout undo deploy/web', 'how do I roll back a deployment', '롤백하는 법'],
    ['settings', 'where do I put passwords', 'kubectl create secret generic db'],
    ['requests-limits', 'limit cpu', '메모리가 부족해요'],
    ['watch', 'kubectl get pods -w'],
  ])('the lesson %s comes first for questions, commands and names', (id, ...queries) => {
    for (const query of queries) expect.soft(ids(query)[0], query).toBe(`lesson ${id}`);
  });

  test.each([
    ['서비스 접속이 안 돼요', 'lesson lost-label'],
    ["image can't be pulled", 'lesson wrong-image'],
    ['pod keeps restarting', 'lesson restarting-blog'],
    ['파드가 자꾸 재시작돼요', 'lesson probes'],
    ['out of memory', 'lesson restarting-blog'],
    ['드레인이 안 끝나요', 'lesson stuck-drain'],
  ])('"%s" also finds %s', (query, id) => expect(ids(query)).toContain(id));

  test('a question never offers a fault', () => {
    expect(find('how do I power off a node').map(({ id }) => id)).not.toContain('fault');
  });

  test('every glossary term is the first term found by its name in the other language', () => {
    for (const { english, word } of termsIn(other))
      expect(find(word).find(({ id }) => id === 'term')?.choices[0]?.id, word).toBe(`term ${english}`);
  });

  test('a lesson is found by its title in the other language', () => {
    for (const { id, title } of catalog) expect(ids(title[other])).toContain(`lesson ${id}`);
  });

  test.each([
    ['service', 'lesson challenge story term action object'],
    ['PVC', 'lesson challenge term object'],
    ['master', 'lesson challenge term preset'],
    ['node-2', 'exact object fault'],
    ['zzqx', ''],
    ['?', ''],
  ])('"%s" lists: %s', (query, groups) => {
    expect(
      find(query)
        .map(({ id }) => id)
        .join(' '),
    ).toBe(groups);
  });

  test.each([
    ['shop', 'shop'],
    ['node-2', 'node-2'],
    ['drain', 'Drain'],
    ['events', 'Open Events'],
    ['power off node-2', 'Power off: node-2'],
  ])('the exact name "%s" comes first', (query, id) => expect(ids(query)[0]).toBe(id));

  test('long lists are cut off', () => expect(ids('many')).toHaveLength(40));
});

test('every lesson has keywords', () => {
  expect(catalog.filter(({ keywords }) => keywords.length === 0).map(({ id }) => id)).toEqual([]);
});
