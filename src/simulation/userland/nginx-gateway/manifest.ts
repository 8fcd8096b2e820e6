const labels = `app.kubernetes.io/name: nginx-gateway
    app.kubernetes.io/instance: nginx-gateway`;

/**
 * The documented install of the controller, but with fixed node ports and a single container. Source:
 * nginx-gateway-fabric v1.6 deploy/default/deploy.yaml (the objects that it creates).
 */
export const gatewayControllerManifest = `apiVersion: v1
kind: Namespace
metadata:
  name: nginx-gateway
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: nginx-gateway
  namespace: nginx-gateway
  labels:
    ${labels}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: nginx-gateway
  labels:
    ${labels}
rules:
- apiGroups: [""]
  resources: [namespaces, services, secrets]
  verbs: [get, list, watch]
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [list, watch]
- apiGroups: [gateway.networking.k8s.io]
  resources: [gatewayclasses, gateways, httproutes, referencegrants]
  verbs: [list, watch]
- apiGroups: [gateway.networking.k8s.io]
  resources: [gatewayclasses/status, gateways/status, httproutes/status]
  verbs: [update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: nginx-gateway
  labels:
    ${labels}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: nginx-gateway
subjects:
- kind: ServiceAccount
  name: nginx-gateway
  namespace: nginx-gateway
---
apiVersion: v1
kind: Service
metadata:
  name: nginx-gateway
  namespace: nginx-gateway
  labels:
    ${labels}
spec:
  type: LoadBalancer
  selector:
    ${labels}
  ports:
  - {name: http, port: 80, targetPort: 80, nodePort: 31080}
  - {name: https, port: 443, targetPort: 443, nodePort: 31443}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nginx-gateway
  namespace: nginx-gateway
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
      serviceAccountName: nginx-gateway
      containers:
      - name: nginx-gateway
        image: ghcr.io/nginx/nginx-gateway-fabric:1.6.2
        args:
        - static-mode
        - --gateway-ctlr-name=gateway.nginx.org/nginx-gateway-controller
        - --gatewayclass=nginx
        - --service=nginx-gateway
        - --health-port=8081
        env:
        - name: POD_NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
        ports:
        - {name: http, containerPort: 80}
        - {name: https, containerPort: 443}
        - {name: health, containerPort: 8081}
        readinessProbe:
          httpGet: {path: /readyz, port: health}
          initialDelaySeconds: 3
          periodSeconds: 1
        resources:
          requests: {cpu: 100m, memory: 90Mi}
        securityContext:
          runAsNonRoot: true
          runAsUser: 101
          allowPrivilegeEscalation: false
          capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]}
`;

/** The controller's GatewayClass. It can be applied only after the CRDs are installed. */
export const gatewayClassManifest = `apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata:
  name: nginx
spec:
  controllerName: gateway.nginx.org/nginx-gateway-controller
`;
