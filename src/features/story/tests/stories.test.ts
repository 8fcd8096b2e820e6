import { beforeAll, describe, expect, it } from 'vitest';
import { buildStory, textOf, type LoadedStory } from '../page/build.ts';
import { shop, type Answer } from '../../../protocol/index.ts';
import { answerQuestion } from '../../../simulation/cluster/answers.ts';
import { RunningSession } from '../../../simulation/cluster/running-session.ts';
import { loadTexts } from '../../../app/i18n/index.ts';
import '../../../../tests/harness/features.ts';

await Promise.all([loadTexts('en'), loadTexts('ko')]);

let run: RunningSession;
beforeAll(() => {
  run = new RunningSession(shop);
  for (const _ of run.replay(shop.commands, 20_000_000));
});

const said = (object: string): Extract<Answer, { about: 'said' }> =>
  answerQuestion(run, { about: 'said', object }) as Extract<Answer, { about: 'said' }>;
const podsOf = (name: string): string[] =>
  run.cluster
    .objects('pods')
    .flatMap(({ metadata }) => (metadata.name!.startsWith(name) ? [`pods/default/${metadata.name}`] : []));
const titles = (told: LoadedStory, language: 'en' | 'ko' = 'en'): string[] =>
  told.steps.map((step) => textOf(language, told, step).title);

describe('how a pod is born', () => {
  it('is told of every pod of the shop in the nine steps, each on a message that was really sent', () => {
    for (const about of [...podsOf('shop'), ...podsOf('cart')]) {
      const { spans, remembered } = said(about);
      const told = buildStory({ id: 'birth', about }, spans);
      expect(remembered).toBe(true);
      expect(told.steps.map(({ spec }) => spec.id)).toEqual([
        'asked',
        'stored',
        'seen',
        'chosen',
        'bound',
        'told',
        'started',
        'reported',
        'kept',
      ]);
      const instants = told.steps.flatMap(({ message, untilUs }) => [message.sentUs, untilUs]);
      expect(instants).toEqual(instants.toSorted((a, b) => a - b));
    }
  });

  it('has the true names and numbers, in both languages', () => {
    const [about] = podsOf('shop');
    const told = buildStory({ id: 'birth', about: about! }, said(about!).spans);
    const node = run.cluster.objects('pods').find(({ metadata }) => about!.endsWith(metadata.name!))!.spec as {
      nodeName: string;
    };
    expect(titles(told)).toMatchInlineSnapshot(`
      [
        "kube-controller-manager requests a new pod.",
        "The pod is stored in etcd, with no node yet.",
        "The scheduler sees a pod that has no node.",
        "The scheduler compares the nodes and chooses node-2.",
        "The pod is now bound to node-2.",
        "The kubelet on node-2 sees its new pod.",
        "The kubelet tells containerd to start the container.",
        "The kubelet reports that the pod is Running and Ready.",
        "The status is stored in etcd, and other components can now see it.",
      ]
    `);
    expect(titles(told, 'ko')).toMatchInlineSnapshot(`
      [
        "kube-controller-manager가 파드 생성을 요청합니다.",
        "파드가 노드 없이 etcd에 저장됩니다.",
        "스케줄러가 노드가 없는 파드를 발견합니다.",
        "스케줄러가 노드를 비교해 node-2를 선택합니다.",
        "파드가 node-2에 바인딩됩니다.",
        "node-2의 kubelet이 새 파드를 발견합니다.",
        "kubelet이 containerd에 컨테이너 시작을 요청합니다.",
        "kubelet이 파드가 Running, Ready 상태라고 보고합니다.",
        "상태가 etcd에 저장되어 다른 컴포넌트도 볼 수 있습니다.",
      ]
    `);
    expect(told.facts['node']).toBe(node.nodeName);
    expect(told.steps.map((step) => textOf('en', told, step).text)).toMatchInlineSnapshot(`
      [
        "The ReplicaSet shop-66d4c6d7b5 has too few pods. The API server authenticates, authorizes and validates the request.",
        "It's named shop-66d4c6d7b5-rkxfb. So far it's only a record: no container is running.",
        "It watches the API server for unscheduled pods, so nothing has to call it.",
        "3 nodes fit and 2 tied, so it picked one at random. The scheduler doesn't start containers.",
        "The scheduler never contacts node-2. It tells the API server, which stores the binding in etcd.",
        "It watches the API server for pods that are bound to its node.",
        "The image nginx:1.27 had to be pulled first, which took 7.7 s.",
        "Until now, only node-2 had this information.",
        "Creating the pod took 9.1 s, mostly for the image pull.",
      ]
    `);
    expect(told.steps.map((step) => textOf('ko', told, step).text)).toMatchInlineSnapshot(`
      [
        "레플리카셋 shop-66d4c6d7b5의 파드가 부족합니다. API 서버가 요청을 인증, 인가, 검증합니다.",
        "이름은 shop-66d4c6d7b5-rkxfb입니다. 아직 저장된 명세일 뿐, 실행 중인 컨테이너는 없습니다.",
        "스케줄러는 API 서버를 워치(watch)하므로 따로 호출하지 않아도 새 파드를 알 수 있습니다.",
        "노드 3개가 조건에 맞고 2개가 동점이어서 무작위로 골랐습니다. 스케줄러는 컨테이너를 시작하지 않습니다.",
        "스케줄러는 node-2와 직접 통신하지 않습니다. API 서버에 알리면 바인딩이 etcd에 저장됩니다.",
        "kubelet은 API 서버에서 자기 노드에 바인딩된 파드를 워치합니다.",
        "먼저 nginx:1.27 이미지를 받는 데 7.7 s 걸렸습니다.",
        "지금까지는 node-2에만 있던 정보입니다.",
        "첫 요청부터 여기까지 9.1 s 걸렸고, 대부분은 이미지를 받는 시간이었습니다.",
      ]
    `);
  });

  it('ends where the pod has come to', () => {
    const [about] = podsOf('shop');
    const { spans } = said(about!);
    const until = spans.findIndex((span) => span.method === 'StartContainer');
    expect(buildStory({ id: 'birth', about: about! }, spans.slice(0, until)).steps.at(-1)?.spec.id).toBe('told');
  });

  it('says nothing that it does not know', () => {
    const [about] = podsOf('shop');
    const messages = said(about!).spans.filter((span) => span.kind !== 'why');
    const told = buildStory({ id: 'birth', about: about! }, messages);
    const chosen = told.steps.find(({ spec }) => spec.id === 'chosen')!;
    expect(textOf('en', told, chosen)).toEqual({
      title: `The scheduler compares the nodes and chooses ${told.facts['node']}.`,
      text: "The scheduler doesn't start containers.",
    });
    const nobody: LoadedStory = { ...told, facts: {} };
    expect(textOf('en', nobody, chosen).title).toBe(
      'kube-scheduler sends a message to kube-apiserver: create pods/binding.',
    );
  });
});

it('of an object that is not there nothing was said', () => {
  expect(said('pods/default/nobody')).toEqual({ about: 'said', spans: [], remembered: false });
});
