import { openShop } from '../cluster/prepared.ts';
import { named, nameOf, reasonAfter, serving, wanted } from '../cluster/read.ts';
import type { Expectation, Lesson, Seen, Words } from '../lesson.ts';

const session = openShop('the house');

const started = (seen: Seen) => reasonAfter(seen, session.playheadUs, 'kubelet.started-container', 'pods/default/shop');
const isFour = (seen: Seen): boolean => wanted(seen, 'shop') === 4 && serving(seen, 'shop').length === 4;
const startedBy =
  (component: string): Expectation['isSo'] =>
  (seen) =>
    started(seen)?.actor.endsWith(`/${component}`) === true;

const strangers: Words = {
  en: 'New pods are there, but they do not belong to the shop. Its Deployment "shop" still asks for three.',
  ko: '새 파드가 생겼지만 가게의 파드가 아닙니다. "shop" 디플로이먼트는 아직 3개를 요청합니다.',
};

export const theHouse: Lesson = {
  id: 'the-house',
  title: { en: 'Who does what', ko: '누가 무슨 일을 할까' },
  about: {
    en: 'Nine helpers with one job each, at work on one wish of yours.',
    ko: '맡은 일이 하나씩인 아홉 일꾼이 내 요청 하나를 처리하는 모습을 봅니다.',
  },
  minutes: 4,
  session,
  facts: (seen) => ({
    node:
      (reasonAfter(seen, session.playheadUs, 'kube-scheduler.bound', 'pods/default/shop')?.params['node'] as string) ??
      '',
  }),
  steps: [
    {
      kind: 'do',
      id: 'ask',
      types: true,
      title: {
        en: 'Three pods run the shop. Ask for a fourth.',
        ko: '가게를 파드 3개가 맡고 있습니다. 하나 더 요청해 보세요.',
      },
      sub: { en: 'Then see who lends a hand.', ko: '그리고 누가 손을 보태는지 보세요.' },
      isDone: (seen) => wanted(seen, 'shop') === 4,
      halfway: (seen) =>
        wanted(seen, 'shop') === 3 && named(seen, 'pods').some((pod) => !/^(shop|cart)-/.test(nameOf(pod)))
          ? strangers
          : undefined,
      hints: [
        {
          en: 'In the terminal: kubectl scale deployment shop --replicas=4',
          ko: '터미널에서: kubectl scale deployment shop --replicas=4',
        },
      ],
      deed: () => {
        const line = 'kubectl scale deployment shop --replicas=4';
        return { command: { type: 'kubectl', line }, line };
      },
    },
    {
      kind: 'predict',
      id: 'who',
      title: { en: 'Who will start the new pod?', ko: '새 파드는 누가 시작할까요?' },
      choices: [
        { id: 'you', text: { en: 'Your kubectl', ko: '내 kubectl' }, isSo: startedBy('kubectl') },
        { id: 'scheduler', text: { en: 'The scheduler', ko: '스케줄러' }, isSo: startedBy('kube-scheduler') },
        { id: 'kubelet', text: { en: 'Its machine', ko: '파드가 놓일 머신' }, isSo: startedBy('kubelet') },
      ],
    },
    {
      kind: 'tell',
      id: 'door',
      message: { method: 'patch deployments/scale', to: 'kube-apiserver' },
      title: {
        en: 'Your wish goes to the only door: kube-apiserver.',
        ko: '내 요청은 유일한 관문인 kube-apiserver로 갑니다.',
      },
      sub: {
        en: 'Everybody here speaks with it, and nobody past it. It checks who asks and whether they may.',
        ko: '모두 이곳을 거쳐 이야기합니다. 누가 요청하는지, 그래도 되는지 확인합니다.',
      },
    },
    {
      kind: 'tell',
      id: 'memory',
      message: { method: 'etcd Txn', to: 'etcd', about: 'deployments/default/shop' },
      title: { en: 'etcd writes it down.', ko: 'etcd가 기록합니다.' },
      sub: {
        en: 'It is the memory of the cluster. What does not stand there was never said.',
        ko: '클러스터의 기억입니다. 여기에 없으면 말한 적이 없는 것입니다.',
      },
    },
    {
      kind: 'tell',
      id: 'controllers',
      message: { method: 'create pods', from: 'kube-controller-manager' },
      title: {
        en: 'The controller manager counts: one pod is missing.',
        ko: '컨트롤러 매니저가 셉니다. 파드가 하나 모자랍니다.',
      },
      sub: {
        en: 'It compares what is wanted with what is there. So it asks for a pod, at the same door.',
        ko: '원하는 것과 있는 것을 비교합니다. 그래서 같은 관문에 파드를 요청합니다.',
      },
    },
    {
      kind: 'tell',
      id: 'scheduler',
      message: { method: 'create pods/binding', from: 'kube-scheduler' },
      title: { en: 'The scheduler chooses a machine for it.', ko: '스케줄러가 파드를 놓을 머신을 고릅니다.' },
      sub: {
        en: 'It looks where there is room. It only chooses: it starts nothing.',
        ko: '자리가 있는 곳을 찾습니다. 고르기만 하고, 아무것도 시작하지 않습니다.',
      },
    },
    {
      kind: 'tell',
      id: 'kubelet',
      message: { method: 'ADDED pods', to: 'kubelet' },
      title: {
        en: 'The kubelet on {{node}} hears that the pod is its own.',
        ko: '{{node}}의 kubelet이 자기 파드가 생겼다는 소식을 듣습니다.',
      },
      sub: {
        en: 'Each machine has a kubelet. It answers for the pods of its machine.',
        ko: '머신마다 kubelet이 하나씩 있습니다. 그 머신의 파드를 책임집니다.',
      },
    },
    {
      kind: 'truth',
      id: 'started',
      of: 'who',
      is: 'kubelet',
      until: (seen) => started(seen) !== undefined,
      message: { method: 'StartContainer', from: 'kubelet', to: 'containerd' },
      title: {
        en: 'So its machine starts it: the kubelet has containerd do it.',
        ko: '파드는 그 머신이 시작합니다. kubelet이 containerd에 맡깁니다.',
      },
      sub: {
        en: 'containerd is what you know from Docker: it fetches images and runs containers.',
        ko: 'containerd는 Docker에서 보던 일을 합니다. 이미지를 가져오고 컨테이너를 실행합니다.',
      },
    },
    {
      kind: 'tell',
      id: 'proxy',
      message: { method: 'MODIFIED endpointslices', to: 'kube-proxy' },
      title: {
        en: 'kube-proxy learns that a fourth pod answers.',
        ko: 'kube-proxy가 응답할 파드가 하나 늘었다는 소식을 듣습니다.',
      },
      sub: {
        en: 'There is one on each machine. It shows requests for the shop the way to a pod.',
        ko: '머신마다 하나씩 있습니다. 가게로 오는 요청을 파드로 안내합니다.',
      },
    },
    {
      kind: 'tell',
      id: 'users',
      message: { from: 'traffic', to: 'linux' },
      title: {
        en: 'And users ask the shop, as if nothing had been.',
        ko: '사용자는 아무 일 없었다는 듯 가게를 이용합니다.',
      },
      sub: {
        en: 'Above the door is the control plane: it decides. Below are the workers: they do the work.',
        ko: '관문 위는 결정하는 컨트롤 플레인, 아래는 일을 하는 워커 노드입니다.',
      },
    },
    {
      kind: 'ask',
      id: 'talk',
      title: {
        en: 'The scheduler has chosen node-1. How does node-1 learn of it?',
        ko: '스케줄러가 node-1을 골랐습니다. node-1은 어떻게 알게 될까요?',
      },
      choices: [
        {
          id: 'call',
          text: { en: 'The scheduler calls it', ko: '스케줄러가 연락' },
          why: {
            en: 'They never speak with each other. The choice is written down at kube-apiserver, and node-1 watches there.',
            ko: '둘은 직접 이야기하지 않습니다. 선택은 kube-apiserver에 기록되고, node-1은 그곳을 지켜봅니다.',
          },
        },
        {
          id: 'door',
          text: { en: 'From kube-apiserver', ko: 'kube-apiserver에서' },
          isRight: true,
          why: {
            en: 'All news goes through the one door. So any helper can be exchanged, and the others notice nothing.',
            ko: '모든 소식은 한 관문을 지납니다. 그래서 누구를 교체해도 다른 일꾼은 알아차리지 못합니다.',
          },
        },
      ],
    },
    {
      kind: 'ask',
      id: 'memory-lost',
      title: {
        en: 'Which of them must never lose what it knows?',
        ko: '아는 것을 절대 잃어서는 안 되는 것은 누구일까요?',
      },
      choices: [
        {
          id: 'apiserver',
          text: { en: 'kube-apiserver', ko: 'kube-apiserver' },
          why: {
            en: 'It keeps nothing itself. Started anew, it reads all from etcd.',
            ko: '스스로 보관하는 것이 없습니다. 다시 시작하면 etcd에서 모두 읽어 옵니다.',
          },
        },
        {
          id: 'etcd',
          text: { en: 'etcd', ko: 'etcd' },
          isRight: true,
          why: {
            en: 'Everything that was ever wanted stands there. That is what one makes backups of.',
            ko: '원하는 모든 것이 여기에 적혀 있습니다. 그래서 etcd를 백업합니다.',
          },
        },
        {
          id: 'kubelet',
          text: { en: 'A kubelet', ko: 'kubelet' },
          why: {
            en: 'It is told again what belongs to its machine.',
            ko: '자기 머신의 몫이 무엇인지 다시 들으면 됩니다.',
          },
        },
      ],
    },
  ],
  goal: {
    en: 'Four pods run the shop, and you know who did what.',
    ko: '파드 4개가 가게를 맡고 있고, 누가 무엇을 했는지 압니다.',
  },
  isMet: isFour,
  further: {
    en: 'Double-click kube-scheduler or etcd, and see what is inside.',
    ko: 'kube-scheduler나 etcd를 두 번 눌러 속을 들여다보세요.',
  },
};
