import { workers } from '../../protocol/index.ts';
import { kubectl } from '../cluster/deeds.ts';
import { deployment, prepared, service } from '../cluster/prepared.ts';
import { areServed } from '../cluster/read.ts';
import { challenge, wayToShop } from './challenge.ts';

const page = 'server { listen 80; location / { proxy_pass http://cart; } }';
const settings = JSON.stringify({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'shop' },
  data: { 'default.conf': page },
});
const cart = { to: [{ podSelector: { matchLabels: { app: 'cart' } } }], ports: [{ port: 80 }] };
const policy = JSON.stringify({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: 'shop' },
  spec: {
    podSelector: { matchLabels: { app: 'shop' } },
    policyTypes: ['Egress'],
    egress: [cart],
  },
});
const DNS = {
  ports: [
    { port: 53, protocol: 'UDP' },
    { port: 53, protocol: 'TCP' },
  ],
};

/** A policy for outgoing traffic that forgets DNS. */
export const silentNames = challenge({
  id: 'silent-names',
  title: { en: 'Safer, and broken', ko: '안전해졌는데 고장' },
  ticket: {
    en: '"Since the security rules came, the shop is down." Keep the rules.',
    ko: '“보안 규칙이 생긴 뒤로 안 열려요.” 규칙은 그대로 두세요.',
  },
  known: {
    en: 'The shop may talk to the cart, as it must. It calls it by its name: http://cart',
    ko: '가게는 필요한 대로 cart에 말할 수 있습니다. 이름으로 부릅니다: http://cart',
  },
  session: prepared('challenge: silent names', {
    cluster: { ...workers({ count: 3, dns: true, name: 'Three workers' }), networkPlugin: 'policy', running: [] },
    before: [
      settings,
      policy,
      deployment({ name: 'cart', replicas: 1, image: 'nginx:1.27' }),
      service('cart'),
      deployment({
        name: 'shop',
        replicas: 2,
        image: 'nginx:1.27',
        pod: { volumes: [{ name: 'page', configMap: { name: 'shop' } }] },
        container: { volumeMounts: [{ name: 'page', mountPath: '/etc/nginx/conf.d' }] },
      }),
      service('shop'),
      { type: 'traffic', service: 'shop', requestsPerSecond: 12 },
    ],
    playheadUs: 90_000_000,
  }),
  isWell: areServed,
  hints: [
    {
      en: 'What do the shop\'s pods write before they end? "kubectl logs" knows.',
      ko: '가게 파드는 끝나기 전에 무엇을 남기나요? "kubectl logs"를 보세요.',
    },
    {
      en: 'It cannot find out where "cart" is. Who wants a name translated asks at port 53, and the policy does not allow that.',
      ko: '"cart"의 주소를 알 수 없습니다. 이름은 53번 포트에 물어보는데 정책이 허용하지 않습니다.',
    },
  ],
  solution: () => kubectl(`kubectl patch networkpolicy shop -p '${JSON.stringify({ spec: { egress: [cart, DNS] } })}'`),
  story: wayToShop,
  par: 5,
  cause: {
    title: {
      en: 'The rules forgot DNS: the shop cannot ask where the cart is.',
      ko: '규칙에 DNS가 빠져서 cart의 위치를 물어볼 수 없었습니다.',
    },
    sub: {
      en: 'Nearly everybody forgets it once. Whoever limits outgoing traffic has to allow port 53 as well.',
      ko: '누구나 한 번은 빠뜨립니다. 나가는 트래픽을 제한하면 53번 포트도 허용해야 합니다.',
    },
  },
  question: {
    title: {
      en: 'A pod that no policy mentions: what may it do?',
      ko: '어떤 정책에도 해당하지 않는 파드는 무엇을 할 수 있을까요?',
    },
    choices: [
      {
        id: 'all',
        text: { en: 'Talk to everybody', ko: '모두와 통신' },
        isRight: true,
        why: {
          en: 'The first policy that selects a pod closes it; until then all is open.',
          ko: '파드를 선택하는 첫 정책이 문을 닫습니다. 그전에는 모두 열려 있습니다.',
        },
      },
      {
        id: 'nothing',
        text: { en: 'Nothing', ko: '아무것도 못 함' },
        why: {
          en: 'It would need a policy that selects every pod and allows nothing.',
          ko: '모든 파드를 선택하고 아무것도 허용하지 않는 정책이 있어야 합니다.',
        },
      },
    ],
  },
  further: { en: 'Close the cart too: let only the shop in.', ko: 'cart도 닫고 가게만 들어오게 해 보세요.' },
});
