const labels = `app.kubernetes.io/name: ingress-nginx
    app.kubernetes.io/component: controller`;

const manifest = `apiVersion: v1
kind: Namespace
metadata:
  name: ingress-nginx
  labels:
    app.kubernetes.io/name: ingress-nginx
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: ingress-nginx
  namespace: ingress-nginx
  labels:
    ${labels}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: ingress-nginx-controller
  namespace: ingress-nginx
  labels:
    ${labels}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: ingress-nginx
  labels:
    app.kubernetes.io/name: ingress-nginx
rules:
- apiGroups: [""]
  resources: [configmaps, endpoints, nodes, pods, secrets, namespaces]
  verbs: [list, watch]
- apiGroups: [""]
  resources: [nodes]
  verbs: [get]
- apiGroups: [""]
  resources: [services]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch]
- apiGroups: [networking.k8s.io]
  resources: [ingresses, ingressclasses]
  verbs: [get, list, watch]
- apiGroups: [networking.k8s.io]
  resources: [ingresses/status]
  verbs: [update]
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [list, watch, get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: ingress-nginx
  labels:
    app.kubernetes.io/name: ingress-nginx
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: ingress-nginx
subjects:
- kind: ServiceAccount
  name: ingress-nginx
  namespace: ingress-nginx
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: ingress-nginx
  namespace: ingress-nginx
  labels:
    ${labels}
rules:
- apiGroups: [""]
  resources: [configmaps, pods, secrets, endpoints]
  verbs: [get, list, watch]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [ingress-nginx-leader]
  verbs: [get, update]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: ingress-nginx
  namespace: ingress-nginx
  labels:
    ${labels}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: ingress-nginx
subjects:
- kind: ServiceAccount
  name: ingress-nginx
  namespace: ingress-nginx
---
apiVersion: v1
kind: Service
metadata:
  name: ingress-nginx-controller
  namespace: ingress-nginx
  labels:
    ${labels}
spec:
  type: LoadBalancer
  selector:
    ${labels}
  ports:
  - {name: http, port: 80, targetPort: http, nodePort: 30080, appProtocol: http}
  - {name: https, port: 443, targetPort: https, nodePort: 30443, appProtocol: https}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata:
  name: nginx
  labels:
    ${labels}
  annotations:
    ingressclass.kubernetes.io/is-default-class: "true"
spec:
  controller: k8s.io/ingress-nginx
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ingress-nginx-controller
  namespace: ingress-nginx
  labels:
    ${labels}
spec:
  replicas: 1
  selector:
    matchLabels:
      ${labels.replaceAll('\n    ', '\n      ')}
  template:
    metadata:
      labels:
        ${labels.replaceAll('\n    ', '\n        ')}
    spec:
      serviceAccountName: ingress-nginx
      terminationGracePeriodSeconds: 300
      nodeSelector:
        kubernetes.io/os: linux
      containers:
      - name: controller
        image: registry.k8s.io/ingress-nginx/controller:v1.12.0
        imagePullPolicy: IfNotPresent
        args:
        - /nginx-ingress-controller
        - --election-id=ingress-nginx-leader
        - --controller-class=k8s.io/ingress-nginx
        - --ingress-class=nginx
        - --configmap=$(POD_NAMESPACE)/ingress-nginx-controller
        env:
        - name: POD_NAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        - name: POD_NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
        lifecycle:
          preStop: {exec: {command: [/wait-shutdown]}}
        ports:
        - {name: http, containerPort: 80}
        - {name: https, containerPort: 443}
        readinessProbe:
          httpGet: {path: /healthz, port: 10254}
          initialDelaySeconds: 10
        livenessProbe:
          httpGet: {path: /healthz, port: 10254}
          initialDelaySeconds: 10
          failureThreshold: 5
        resources:
          requests: {cpu: 100m, memory: 90Mi}
        securityContext:
          runAsNonRoot: true
          runAsUser: 101
          allowPrivilegeEscalation: false
          capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]}
`;

const PROGRAM = '        - /nginx-ingress-controller\n';
const PUBLISH = '        - --publish-service=$(POD_NAMESPACE)/ingress-nginx-controller\n';

/**
 * A lighter version of the documented ingress-nginx install. It has no webhook or Jobs, uses fixed node ports, and also
 * serves Ingresses without a class. With `hasBalancer`, Ingresses report the load balancer's address instead of the
 * nodes'. Source: the output of the ingress-nginx v1.12 Helm chart.
 */
export const ingressManifest = (hasBalancer: boolean): string =>
  hasBalancer ? manifest.replace(PROGRAM, () => PROGRAM + PUBLISH) : manifest;

/** minikube's addon, whose controller listens on ports 80 and 443 of the first node, and leaves the node ports free. */
export const minikubeIngressManifest = (): string =>
  manifest
    .replace('type: LoadBalancer', 'type: NodePort')
    .replace('terminationGracePeriodSeconds: 300', 'terminationGracePeriodSeconds: 0')
    .replaceAll(/ nodePort: \d+,/g, '')
    .replaceAll(/containerPort: (\d+)/g, '$&, hostPort: $1')
    .replace('  replicas: 1\n', '$&  strategy: {rollingUpdate: {maxUnavailable: 1}}\n')
    .replace(/( +)kubernetes.io\/os: linux\n/, '$&$1minikube.k8s.io/primary: "true"\n');
