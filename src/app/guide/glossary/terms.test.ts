import { expect, test } from 'vitest';
import { loadTexts } from '../../i18n/index.ts';
import { glossed, termsIn } from './terms.ts';

await Promise.all([loadTexts('en'), loadTexts('ko')]);

const found = (text: string, language: 'en' | 'ko' = 'en'): readonly string[] =>
  glossed(text, language).flatMap((piece) => (piece.term ? [piece.term.english] : []));

test('68 terms, each with a word of its own in both languages', () => {
  for (const language of ['en', 'ko'] as const)
    expect(new Set(termsIn(language).map(({ word }) => word)).size).toBe(68);
});

test('words of a sentence are found where they come first, also as the first word and as many', () => {
  expect(found('Pods run on a node, and a pod is no Deployment.')).toEqual(['pod', 'node', 'Deployment']);
  expect(found('The controller manager counts.')).toEqual(['controller manager']);
  expect(glossed('Three pods.', 'en').map((piece) => piece.text)).toEqual(['Three ', 'pods', '.']);
});

test('names, lines to type and everyday words are no terms', () => {
  expect(found('Pull node-2, then ask "kubectl get pod" at the service desk.')).toEqual([]);
  expect(found('A job well done is no secret.')).toEqual([]);
});

test('Korean words are found with what is attached to them, but not within others', () => {
  expect(found('파드는 노드에서 실행되고, 퍼시스턴트볼륨은 남습니다.', 'ko')).toEqual([
    'pod',
    'node',
    'PersistentVolume',
  ]);
  expect(found('node-2를 잡아 끌어 보세요.', 'ko')).toEqual([]);
});

test.each([
  ['Node controller', '노드 컨트롤러'],
  ['EndpointSlice controller', '엔드포인트슬라이스 컨트롤러'],
  ['Taint eviction controller', '테인트 축출 컨트롤러'],
  ['Deployment controller', '디플로이먼트 컨트롤러'],
  ['ReplicaSet controller', '레플리카셋 컨트롤러'],
  ['StatefulSet controller', '스테이트풀셋 컨트롤러'],
  ['DaemonSet controller', '데몬셋 컨트롤러'],
  ['Job controller', '잡 컨트롤러'],
  ['Pod garbage collector', '파드 가비지 컬렉터'],
  ['Attach/detach controller', '연결/분리 컨트롤러'],
  ['Scheduler', '스케줄러'],
  ['kubelets', 'kubelet'],
  ['API server', 'API 서버'],
  ['evicts', '축출'],
  ['evicted', '축출'],
  ['taint', '테인트'],
  ['toleration', '톨러레이션'],
  ['heartbeat', '하트비트'],
  ['zone', '영역'],
  ['Job', '잡'],
  ...['kube-proxy', 'NotReady', 'Pending', 'Terminating', 'Lease', 'DNS'].map((word) => [word, word]),
])('"%s" and "%s" are each one term', (english, korean) => {
  expect(glossed(english, 'en')).toEqual([{ text: english, term: expect.anything() }]);
  expect(glossed(`${korean}의`, 'ko')).toEqual([{ text: korean, term: expect.anything() }, { text: '의' }]);
});

test('a Korean word that only starts like a term is none', () => {
  expect(found('리스트와 리스너를 잡고', 'ko')).toEqual([]);
});
