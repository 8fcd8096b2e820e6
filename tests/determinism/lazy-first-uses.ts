import type { SimulationCommand } from '../../src/protocol/index.ts';
import { encodeBase64 } from '../../src/simulation/apimachinery/base64.ts';
import { writeRequest } from '../../src/simulation/kinds/certificates/certification-request.ts';
import { nginxDeployment } from '../harness/manifests.ts';

export const kubectl = (line: string): SimulationCommand => ({ type: 'kubectl', line });
export const apply = (manifest: string): SimulationCommand => ({ type: 'apply', manifest });
const object = (apiVersion: string, kind: string, rest: string): SimulationCommand =>
  apply(`---\n{ apiVersion: ${apiVersion}, kind: ${kind}, metadata: { name: a }, ${rest} }`);
const workload =
  'selector: { matchLabels: { app: a } }, template: { metadata: { labels: { app: a } }, spec: { containers: [{ name: a, image: nginx }] } }';
const storage = 'accessModes: [ReadWriteOnce]';
const podRules = "[{ apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods] }]";
const runPod = kubectl('run b --image=nginx');

export const [validation, controllers, features] = ['more validation', 'more controllers', 'more API features'];
export const containers = ['container tools', 'container images'];
export const extensions = [features, 'CRD validation', 'CEL', 'regular expressions'];

/** Each of these is the first in its run to need its modules, so none can rely on another kind's download. */
export const firstUses: readonly (readonly [
  name: string,
  loads: readonly string[],
  ...commands: SimulationCommand[],
])[] = [
  ['a Job', [validation, controllers], kubectl('create job a --image=nginx')],
  ['a StatefulSet', [validation, controllers], object('apps/v1', 'StatefulSet', `spec: { ${workload} }`)],
  ['a DaemonSet', [validation, controllers], object('apps/v1', 'DaemonSet', `spec: { ${workload} }`)],
  ['a PodDisruptionBudget', [controllers], kubectl('create pdb a --selector=app=a --min-available=1')],
  [
    'an HPA',
    [validation, controllers],
    object(
      'autoscaling/v1',
      'HorizontalPodAutoscaler',
      'spec: { maxReplicas: 2, scaleTargetRef: { kind: Deployment, name: a } }',
    ),
  ],
  [
    'a PVC',
    [validation, controllers, 'cloud controllers'],
    object('v1', 'PersistentVolumeClaim', `spec: { ${storage}, resources: { requests: { storage: 1Gi } } }`),
  ],
  [
    'a PersistentVolume',
    [validation, controllers, 'cloud controllers'],
    object('v1', 'PersistentVolume', `spec: { ${storage}, capacity: { storage: 1Gi }, hostPath: { path: /a } }`),
  ],
  ['an Ingress', [validation], kubectl('create ingress a --rule=a/=a:80')],
  ['a deleted namespace', [controllers], kubectl('create namespace a'), runPod, kubectl('delete namespace a')],
  [
    'a LimitRange',
    [validation, features],
    object('v1', 'LimitRange', 'spec: { limits: [{ type: Container, max: { cpu: 1 } }] }'),
    kubectl('get pods'),
    runPod,
  ],
  ['a ResourceQuota', [validation, features], kubectl('create quota a --hard=pods=1'), kubectl('get pods'), runPod],
  [
    'Pod Security',
    [features],
    kubectl('label namespace default pod-security.kubernetes.io/enforce=restricted'),
    kubectl('get pods'),
    runPod,
  ],
  [
    'a webhook',
    extensions,
    object(
      'admissionregistration.k8s.io/v1',
      'ValidatingWebhookConfiguration',
      `webhooks: [{ name: a.example.com, sideEffects: None, admissionReviewVersions: [v1], clientConfig: { service: { namespace: a, name: a } }, rules: ${podRules} }]`,
    ),
    kubectl('get pods'),
    runPod,
  ],
  [
    'server-side apply',
    [features],
    kubectl(`create configmap a`),
    kubectl('get pods'),
    {
      type: 'kubectl',
      line: 'apply --server-side -f -',
      stdin: 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }',
    },
  ],
  ['a changed pod', [validation], runPod, kubectl('get pods'), kubectl('label pod b a=a')],
  [
    'an admission policy',
    extensions,
    object(
      'admissionregistration.k8s.io/v1',
      'ValidatingAdmissionPolicy',
      `spec: { matchConstraints: { resourceRules: ${podRules} }, validations: [{ expression: 'false' }] }`,
    ),
    object(
      'admissionregistration.k8s.io/v1',
      'ValidatingAdmissionPolicyBinding',
      'spec: { policyName: a, validationActions: [Deny] }',
    ),
    runPod,
  ],
  ['a proxied request', [features], kubectl('get --raw /api/v1/nodes/node-1/proxy/pods')],
  ['the metrics of kube-apiserver', [features], kubectl('get --raw /metrics')],
  [
    'HTTP from a pod',
    [features, 'more kubectl commands', ...containers],
    runPod,
    kubectl('get pods'),
    kubectl('exec b -- curl -k https://10.96.0.1/version'),
  ],
  ['logs', [], runPod, kubectl('get pods'), kubectl('logs b')],
  [
    'an ephemeral container',
    [validation, 'more kubectl commands'],
    runPod,
    kubectl('get pods'),
    kubectl('debug b --image=redis'),
  ],
  [
    'a CertificateSigningRequest',
    [validation, controllers, 'more kubectl commands'],
    object(
      'certificates.k8s.io/v1',
      'CertificateSigningRequest',
      `spec: { request: ${encodeBase64(writeRequest({ commonName: 'a', organizations: [] }))}, signerName: kubernetes.io/kube-apiserver-client, usages: [client auth] }`,
    ),
    kubectl('certificate approve a'),
  ],
  ['a deleted Deployment', [controllers], apply(nginxDeployment()), runPod, kubectl('delete deployment --all')],
  [
    'a Service without a selector',
    [controllers],
    object('v1', 'Service', 'spec: { ports: [{ port: 80 }] }'),
    object('v1', 'Endpoints', 'subsets: [{ addresses: [{ ip: 192.0.2.1 }], ports: [{ port: 80 }] }]'),
  ],
  [
    'a token Secret',
    [controllers],
    apply(`apiVersion: v1
kind: Secret
metadata: { name: a, annotations: { kubernetes.io/service-account.name: default } }
type: kubernetes.io/service-account-token`),
  ],
  ['an access review', [features, 'more kubectl commands'], kubectl('auth can-i get pods')],
];
