import { beforeAll, describe, expect, test } from 'vitest';
import { catalog } from '../../src/features/lesson/page/course/catalog.ts';
import { termsIn } from '../../src/app/guide/glossary/terms.ts';
import { loadTexts, type Language } from '../../src/app/i18n/index.ts';
import type { Choice } from '../../src/app/shell/palette/choice.ts';
import { createFinder } from '../../src/app/shell/palette/find.ts';
import { learningChoices, withFeatureChoices, withTranslations } from '../../src/app/shell/palette/learning-choices.ts';
import { contributedCode } from '../../src/app/registry/feature/index.ts';
import '../harness/features.ts';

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
    ['고가용성, HA', 'preset ha'],
    ['nerdctl, 컨테이너 런타임', 'lesson nine-steps', 'term containerd'],
    ['ECS, 앤서블, 도커', 'lesson push-once'],
  ])('%s', (queries, ...expected) => {
    for (const query of queries.split(', ')) expect(ids(query), query).toEqual(expect.arrayContaining(expected));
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
