/** `database`: initdb finds lost+found. `port`: the Service api has a wrong targetPort. `dns`: a policy blocks DNS. */
export type ThreeTierBug = 'database' | 'port' | 'dns';

export const THREE_TIER_PASSWORD = 'correct-horse-battery';

const service = (name: string, port: number, targetPort = port): string => `
apiVersion: v1
kind: Service
metadata: {name: ${name}, namespace: notes}
spec:
  selector: {app: ${name}}
  ports: [{port: ${port}, targetPort: ${targetPort}}]`;

/** Ends inside the first container. */
const workload = (kind: string, name: string, replicas: number, image: string): string => `
apiVersion: apps/v1
kind: ${kind}
metadata: {name: ${name}, namespace: notes}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      containers:
      - name: ${name}
        image: ${image}`;

const SETTINGS = `
apiVersion: v1
kind: Namespace
metadata: {name: notes}
---
apiVersion: v1
kind: Secret
metadata: {name: db, namespace: notes}
stringData:
  password: ${THREE_TIER_PASSWORD}
  url: postgres://notes:${THREE_TIER_PASSWORD}@db:5432/notes
---
apiVersion: v1
kind: ConfigMap
metadata: {name: web, namespace: notes}
data:
  default.conf: |
    server {
      listen 80;
      location / { proxy_pass http://api:8080; }
    }`;

const WEB = `${workload('Deployment', 'web', 2, 'nginx:1.27')}
        ports: [{containerPort: 80}]
        volumeMounts: [{name: config, mountPath: /etc/nginx/conf.d}]
      volumes: [{name: config, configMap: {name: web}}]`;

const API = `${workload('Deployment', 'api', 2, 'ghcr.io/acme/notes-api:1.4')}
        ports: [{containerPort: 8080}]
        readinessProbe: {httpGet: {path: /healthz, port: 8080}}
        env:
        - {name: DATABASE_URL, valueFrom: {secretKeyRef: {name: db, key: url}}}
        - {name: REDIS_HOST, value: redis}
        - {name: REDIS_PORT, value: '6379'}`;

const database = (directory: string): string => `${workload('StatefulSet', 'db', 1, 'postgres:16')}
        ports: [{containerPort: 5432}]
        readinessProbe: {exec: {command: [pg_isready, -U, notes]}}
        env:
        - {name: POSTGRES_USER, value: notes}
        - {name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}
        - {name: PGDATA, value: ${directory}}
        volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]
  serviceName: db
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}`;

const INGRESS = `
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: notes, namespace: notes}
spec:
  ingressClassName: nginx
  rules:
  - host: notes.example.com
    http:
      paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]`;

const POLICY = `
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: api-egress, namespace: notes}
spec:
  podSelector: {matchLabels: {app: api}}
  policyTypes: [Egress]
  egress: [{to: [{podSelector: {}}]}]`;

/** An app in the namespace `notes`: Ingress → web (nginx) → api (an unknown image) → db (PostgreSQL) and redis. */
export const threeTier = (bug?: ThreeTierBug): string =>
  [
    SETTINGS,
    WEB,
    service('web', 80),
    API,
    service('api', 8080, bug === 'port' ? 3000 : 8080),
    database(`/var/lib/postgresql/data${bug === 'database' ? '' : '/pgdata'}`),
    service('db', 5432),
    workload('Deployment', 'redis', 1, 'redis:7'),
    service('redis', 6379),
    INGRESS,
    ...(bug === 'dns' ? [POLICY] : []),
  ].join('\n---');
