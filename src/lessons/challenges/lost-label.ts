import { kubectl } from '../cluster/deeds.ts';
import { deployment, prepared } from '../cluster/prepared.ts';
import { areServed } from '../cluster/read.ts';
import { challenge, wayToShop } from './challenge.ts';

const service = JSON.stringify({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'shop' },
  spec: { selector: { app: 'store' }, ports: [{ port: 80 }] },
});

/** A Service whose selector fits no pod. */
export const lostLabel = challenge({
  id: 'lost-label',
  title: { en: 'Nobody finds the shop', ko: '아무도 가게를 찾지 못함' },
  ticket: {
    en: '"The shop is closed," say all customers. Open it.',
    ko: '모든 손님이 “가게가 닫혀 있다”고 합니다. 열어 주세요.',
  },
  known: {
    en: 'Three pods called "shop" run, and none of them has had a visitor.',
    ko: '"shop" 파드 3개가 실행 중인데, 손님은 하나도 오지 않았습니다.',
  },
  session: prepared('challenge: a lost label', {
    before: [
      deployment({ name: 'shop', replicas: 3, image: 'nginx:1.27' }),
      service,
      { type: 'traffic', service: 'shop', requestsPerSecond: 12 },
    ],
    playheadUs: 40_000_000,
  }),
  isWell: areServed,
  hints: [
    {
      en: 'Customers ask the Service. Does it know any pod?',
      ko: '손님은 서비스에 요청합니다. 서비스가 아는 파드가 있나요?',
    },
    {
      en: 'Compare the selector in "kubectl describe service shop" with "kubectl get pods --show-labels".',
      ko: '"kubectl describe service shop"의 셀렉터와 "kubectl get pods --show-labels"를 비교해 보세요.',
    },
  ],
  // Users keep the address of a Service that was deleted.
  solution: ({ tables }) =>
    tables.objects.has('services/default/shop') ? kubectl('kubectl set selector service shop app=shop') : undefined,
  story: wayToShop,
  par: 2,
  cause: {
    title: {
      en: 'The Service looked for "store", and the pods are called "shop".',
      ko: '서비스는 "store"를 찾는데 파드의 이름표는 "shop"이었습니다.',
    },
    sub: {
      en: 'A Service knows its pods by their labels alone. One that fits nothing is no error, only empty: "Endpoints: <none>".',
      ko: '서비스는 레이블만 보고 파드를 찾습니다. 맞는 것이 없어도 오류가 아니라 그냥 비어 있을 뿐입니다.',
    },
  },
  question: {
    title: {
      en: 'Where does one see first that a Service leads nowhere?',
      ko: '서비스가 어디로도 이어지지 않는 것은 어디서 보일까요?',
    },
    choices: [
      {
        id: 'endpoints',
        text: { en: 'In its endpoints', ko: '엔드포인트' },
        isRight: true,
        why: {
          en: 'They are the list of addresses that requests are sent to. Empty list, closed shop.',
          ko: '요청을 보낼 주소의 목록입니다. 목록이 비면 가게는 닫힌 것과 같습니다.',
        },
      },
      {
        id: 'logs',
        text: { en: 'In the logs of the pods', ko: '파드의 로그' },
        why: {
          en: 'No request has reached them, so they have nothing to write down.',
          ko: '요청이 닿은 적이 없으니 적을 것도 없습니다.',
        },
      },
    ],
  },
  further: {
    en: 'Take the label off one pod, and see who notices.',
    ko: '파드 하나에서 레이블을 떼고 누가 알아차리는지 보세요.',
  },
});
