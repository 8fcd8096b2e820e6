/** A webhook for new pods. Its own pod is exempt, or else it could never start. */
export const EXAMPLE = `apiVersion: apps/v1
kind: Deployment
metadata: {name: pod-policy, namespace: default}
spec:
  selector: {matchLabels: {app: pod-policy}}
  template:
    metadata: {labels: {app: pod-policy}}
    spec:
      containers:
      - {name: server, image: 'nginx:1.27'}
---
apiVersion: v1
kind: Service
metadata: {name: pod-policy, namespace: default}
spec:
  selector: {app: pod-policy}
  ports: [{port: 443, targetPort: 80}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: pod-policy}
webhooks:
- name: pods.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig:
    service: {name: pod-policy, namespace: default}
  objectSelector:
    matchExpressions: [{key: app, operator: NotIn, values: [pod-policy]}]
  rules:
  - {apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}
`;
