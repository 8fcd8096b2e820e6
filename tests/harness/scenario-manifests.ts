// Manifests that a component test and an accessibility test in the browser both apply.

/** Four pods that each need a cloud node of their own. */
export const bigDeployment = `apiVersion: apps/v1
kind: Deployment
metadata: {name: big}
spec:
  replicas: 4
  selector: {matchLabels: {app: big}}
  template:
    metadata: {labels: {app: big}}
    spec: {containers: [{name: big, image: nginx, resources: {requests: {cpu: "3"}}}]}
`;

/** A Deployment with a readiness probe, and a pod that fits on no node. */
export const webAndHugePod = `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 3
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
      - { name: nginx, image: 'nginx:1.27', readinessProbe: { httpGet: { path: /, port: 80 }, periodSeconds: 7 } }
---
apiVersion: v1
kind: Pod
metadata: { name: huge }
spec: { containers: [{ name: c, image: 'nginx:1.27', resources: { requests: { cpu: '64' } } }] }
`;
