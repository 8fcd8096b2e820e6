import { FULL_NAME, header, optional, podTemplate, podValues, selector } from './parts.ts';
import { BITNAMI, type BuiltInChart, container, imageValues, servicePort, substitute } from './substitute.ts';

const CONTROLLER = `${FULL_NAME}-controller`;

const containerPort = (name: string, port: number): string => `            - name: ${name}
              containerPort: ${port}
              {{- if .Values.controller.hostPort.enabled }}
              hostPort: ${port}
              {{- end }}`;

export const ingressNginx: BuiltInChart = substitute({
  name: 'ingress-nginx',
  repositories: ['https://kubernetes.github.io/ingress-nginx'],
  version: '4.12.0',
  appVersion: 'v1.12.0',
  values: `controller:
  # Deployment or DaemonSet
  kind: Deployment
  replicaCount: 1
${imageValues('registry.k8s.io', 'ingress-nginx/controller', '  ')}
  ingressClassResource:
    name: nginx
    default: false
  watchIngressWithoutClass: false
  publishService:
    enabled: true
  hostPort:
    enabled: false
  service:
    type: LoadBalancer
    ports:
      http: 80
      https: 443
    nodePorts:
      http: ""
      https: ""
    annotations: {}
${podValues('  ')}
`,
  notes: `It serves Ingresses with the class {{ .Values.controller.ingressClassResource.name }}, and has no admission webhook. To see its address and ports, run:

  kubectl get service -n {{ .Release.Namespace }} ${CONTROLLER}
`,
  templates: {
    rbac: `${header('v1', 'ServiceAccount')}
---
${header('rbac.authorization.k8s.io/v1', 'ClusterRole')}
rules:
  - {apiGroups: [""], resources: [configmaps, endpoints, namespaces, nodes, pods, secrets, services], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [events], verbs: [create, patch]}
  - {apiGroups: [networking.k8s.io], resources: [ingresses, ingressclasses], verbs: [get, list, watch]}
  - {apiGroups: [networking.k8s.io], resources: [ingresses/status], verbs: [update]}
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [get, list, watch]}
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update]}
---
${header('rbac.authorization.k8s.io/v1', 'ClusterRoleBinding')}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: ${FULL_NAME} }
subjects:
  - {kind: ServiceAccount, name: ${FULL_NAME}, namespace: {{ .Release.Namespace }} }
`,
    'controller-ingressclass': `${header('networking.k8s.io/v1', 'IngressClass', '{{ .Values.controller.ingressClassResource.name }}')}
  annotations:
    ingressclass.kubernetes.io/is-default-class: {{ quote .Values.controller.ingressClassResource.default }}
spec:
  controller: k8s.io/ingress-nginx
`,
    'controller-service': `${header('v1', 'Service', CONTROLLER)}
${optional(2, 'controller.service.annotations')}
spec:
  type: {{ .Values.controller.service.type }}
  ports:
${servicePort('controller.service', 'http')}
${servicePort('controller.service', 'https')}
${selector('controller')}
`,
    'controller-deployment': `${header('apps/v1', '{{ .Values.controller.kind }}', CONTROLLER)}
spec:
  {{- if eq .Values.controller.kind "Deployment" }}
  replicas: {{ .Values.controller.replicaCount }}
  {{- end }}
${podTemplate('controller.', 'controller')}
      serviceAccountName: ${FULL_NAME}
${container('controller', 'controller.', 'controller.')}
          args:
            - /nginx-ingress-controller
            - --election-id=${FULL_NAME}-leader
            - --watch-ingress-without-class={{ .Values.controller.watchIngressWithoutClass }}
            {{- if .Values.controller.publishService.enabled }}
            - --publish-service={{ .Release.Namespace }}/${CONTROLLER}
            {{- end }}
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
          ports:
${containerPort('http', 80)}
${containerPort('https', 443)}
          readinessProbe:
            httpGet: {path: /healthz, port: 10254}
            periodSeconds: 5
`,
  },
});

/** Sets `$isTaken` if the cluster has a metrics API that isn't this release's. */
const FIND_API = `{{- $api := lookup "apiregistration.k8s.io/v1" "APIService" "" "v1beta1.metrics.k8s.io" }}
{{- $isTaken := and $api (ne .Release.Name (dig "metadata" "annotations" "meta.helm.sh/release-name" "" $api)) }}`;

export const metricsServer: BuiltInChart = substitute({
  name: 'metrics-server',
  repositories: ['https://kubernetes-sigs.github.io/metrics-server', ...BITNAMI],
  version: '3.12.2',
  appVersion: 'v0.7.2',
  values: `replicas: 1

${imageValues('registry.k8s.io', 'metrics-server/metrics-server')}

# The simulated server ignores its flags, and doesn't need --kubelet-insecure-tls.
args: []

apiService:
  create: true

${podValues()}
`,
  notes: `${FIND_API}

{{ if $isTaken }}This cluster already has a metrics API, and keeps using that one. {{ end }}In a minute, run:

  kubectl top nodes
`,
  templates: {
    serviceaccount: `${header('v1', 'ServiceAccount')}\n`,
    deployment: `${header('apps/v1', 'Deployment')}
spec:
  replicas: {{ .Values.replicas }}
${podTemplate()}
      serviceAccountName: ${FULL_NAME}
${container('metrics-server')}
${optional(10, 'args')}
`,
    service: `${header('v1', 'Service')}
spec:
  ports:
    - {name: https, port: 443, targetPort: 10250}
${selector()}
`,
    apiservice: `${FIND_API}
{{- if and .Values.apiService.create (not $isTaken) }}
${header('apiregistration.k8s.io/v1', 'APIService', 'v1beta1.metrics.k8s.io')}
spec:
  group: metrics.k8s.io
  version: v1beta1
  service: {name: ${FULL_NAME}, namespace: {{ .Release.Namespace }} }
  insecureSkipTLSVerify: true
  groupPriorityMinimum: 100
  versionPriority: 100
{{- end }}
`,
  },
});
