import { flannelManifest } from '../../flannel/manifest.ts';
import { coreDnsManifest } from '../../coredns/manifest.ts';
import { gatewayDefinitions } from '../../nginx-gateway/definitions/index.ts';
import { gatewayClassManifest, gatewayControllerManifest } from '../../nginx-gateway/manifest.ts';
import { ingressManifest } from '../../ingress-nginx/manifest.ts';
import { deployment, documents, type Example, example, listens, service } from './parts.ts';

/**
 * Without DNS, a Pod finds a Service through the environment variables set at startup, so the Service must be created
 * first.
 */
const client = (name: string, replicas: number, line: string): string =>
  deployment(name, 'busybox:1.36', replicas, `        command: ["sh", "-c", "while true; do ${line}; done"]\n`);

const users = documents(
  service('bakery', 8080),
  deployment('bakery', 'gcr.io/google-samples/hello-app:1.0', 3, listens(8080)),
  client('users', 2, 'wget -qO- http://$BAKERY_SERVICE_HOST | grep Hostname; sleep 1'),
);

const autoscaler = documents(
  service('sums'),
  deployment(
    'sums',
    'registry.k8s.io/hpa-example',
    1,
    `${listens(80)}        resources:
          requests:
            cpu: 200m
          limits:
            cpu: 500m
`,
  ),
  `apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: sums
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: sums
  minReplicas: 1
  maxReplicas: 6
  metrics:
  - type: Resource
    resource:
      name: cpu
      target:
        type: Utilization
        averageUtilization: 50
`,
  client('load', 2, 'wget -qO- http://$SUMS_SERVICE_HOST > /dev/null; sleep 0.1'),
);

const budget = documents(
  deployment('till', 'nginx:1.27', 3, listens(80)),
  `apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: till
spec:
  minAvailable: 2
  selector:
    matchLabels:
      app: till
`,
);

const ingress = documents(
  `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: front
spec:
  ingressClassName: nginx
  rules:
  - host: web.example.com
    http:
      paths:
      - path: /
        pathType: Prefix
        backend:
          service:
            name: front
            port:
              number: 80
`,
  service('front'),
  deployment('front', 'nginx:1.27', 2, listens(80)),
  ingressManifest(false),
);

const version = (name: string, image: string): string =>
  documents(service(name, 8080), deployment(name, image, 2, listens(8080)));

const canary = documents(
  gatewayClassManifest,
  `apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: door
spec:
  gatewayClassName: nginx
  listeners:
  - name: http
    port: 80
    protocol: HTTP
`,
  `apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: canary
spec:
  parentRefs:
  - name: door
  hostnames:
  - shop.example
  rules:
  - backendRefs:
    - name: stable
      port: 80
      weight: 90
    - name: canary
      port: 80
      weight: 10
`,
  version('stable', 'gcr.io/google-samples/hello-app:1.0'),
  version('canary', 'gcr.io/google-samples/hello-app:2.0'),
);

/** Examples of routing traffic to Pods and of putting them under load. */
export const visitors: readonly Example[] = [
  example(
    'users.yaml',
    'Two clients send a request to a Service every second, and one of its three Pods responds.\nTo see it: kubectl logs -f deploy/users',
    '사용자 2명이 1초마다 서비스에 요청하고, 그때마다 파드 3개 가운데 하나가 답합니다.\n이렇게 확인하세요: kubectl logs -f deploy/users',
    users,
  ),
  example(
    'hpa.yaml',
    'One Pod is overloaded, so a HorizontalPodAutoscaler adds Pods until each uses half of the CPU that it requests.\nTo see it: kubectl get hpa sums -w',
    '파드 하나가 과부하 상태입니다. CPU 사용률이 요청량의 50%가 될 때까지 HPA가 파드를 늘립니다.\n이렇게 확인하세요: kubectl get hpa sums -w',
    autoscaler,
  ),
  example(
    'pdb.yaml',
    'A PodDisruptionBudget keeps two of three Pods available while nodes are drained.\nTo see it: kubectl drain node-1 --ignore-daemonsets',
    '노드를 드레인하는 동안에도 PDB가 파드 3개 중 2개를 유지합니다.\n이렇게 확인하세요: kubectl drain node-1 --ignore-daemonsets',
    budget,
  ),
  example(
    'ingress.yaml',
    "Requests for web.example.com are routed to a Service.\nTo see it: curl -H 'Host: web.example.com' node-1:30080",
    "web.example.com으로 온 요청을 서비스로 보냅니다.\n이렇게 확인하세요: curl -H 'Host: web.example.com' node-1:30080",
    ingress,
  ),
  example(
    'ingress-nginx.yaml',
    'An ingress controller, which Ingresses need in order to route traffic.',
    '인그레스 컨트롤러입니다. 이제부터 인그레스가 요청을 서비스로 보냅니다.',
    ingressManifest(false),
  ),
  example(
    'gateway-api.yaml',
    'The Gateway API CRDs and a controller, so that you can route traffic with Gateways and HTTPRoutes.',
    '게이트웨이 API의 CRD와 컨트롤러입니다. 이제부터 게이트웨이와 HTTPRoute를 만들 수 있고, 요청이 서비스로 이어집니다.',
    documents(gatewayDefinitions(), gatewayControllerManifest),
  ),
  example(
    'canary.yaml',
    "A canary release: one request in ten goes to the new version.\nFirst: kubectl apply -f examples/gateway-api.yaml. To see it: curl -H 'Host: shop.example' node-1:31080",
    "카나리 배포입니다. 요청의 10%가 새 버전으로 갑니다.\n먼저 할 일: kubectl apply -f examples/gateway-api.yaml. 이렇게 확인하세요: curl -H 'Host: shop.example' node-1:31080",
    canary,
  ),
  example(
    'flannel.yaml',
    'A pod network for a kubeadm cluster. Its nodes become Ready once this is installed.',
    'kubeadm으로 만든 클러스터에 파드 네트워크를 설치합니다. 이제부터 노드가 준비됩니다.',
    flannelManifest,
  ),
  example(
    'dns.yaml',
    'CoreDNS, which lets Pods find Services by name.',
    'CoreDNS입니다. 이제부터 파드가 서비스를 이름으로 찾습니다.',
    coreDnsManifest,
  ),
];
