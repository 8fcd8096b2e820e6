import { FULL_NAME, header, optional, podTemplate, podValues, selector } from './parts.ts';
import { BITNAMI, type BuiltInChart, container, imageValues, servicePort, substitute } from './substitute.ts';

const SECRET = '{{ .Values.auth.existingSecret | default (include "<CHART>.fullname" .) }}';

/** `passwords` maps the Secret's keys to the values that set them. */
const secret = (
  passwords: Readonly<Record<string, string>>,
  condition = 'not .Values.auth.existingSecret',
): string => `{{- if ${condition} }}
{{- /* An upgrade keeps a generated password. */}}
{{- $old := (lookup "v1" "Secret" .Release.Namespace (include "<CHART>.fullname" .)).data | default dict }}
${header('v1', 'Secret')}
type: Opaque
data:
${Object.entries(passwords)
  .map(
    ([key, value]) =>
      `  ${key}: {{ coalesce ${value} (get $old "${key}" | b64dec) (randAlphaNum 10) | toString | b64enc | quote }}`,
  )
  .join('\n')}
{{- end }}
`;

const password = (variable: string, key: string): string => `            - name: ${variable}
              valueFrom:
                secretKeyRef: {name: ${SECRET}, key: ${key}}`;

const readPassword = (key: string): string =>
  `  PASSWORD=$(kubectl get secret -n {{ .Release.Namespace }} ${SECRET} -o jsonpath='{.data.${key}}' | base64 -d)`;

const serverValues = (name: string, port: number): string => `  persistence:
    enabled: true
    size: 8Gi
    storageClass: ""
  service:
    type: ClusterIP
    ports:
      ${name}: ${port}
    nodePorts:
      ${name}: ""
${podValues('  ')}`;

interface Server {
  /** The key of its values, and its component label. */
  readonly role: string;
  /** The ends of the names of its objects and of its headless Service. */
  readonly suffix?: string;
  readonly headless: string;
  readonly replicas?: string;
  readonly port: number;
  readonly volume?: string;
  readonly mountPath: string;
  /** More fields of its container. */
  readonly settings: string;
}

/** A StatefulSet and its Service. */
const server = ({
  role,
  suffix = '',
  headless,
  replicas = '1',
  port,
  volume = 'data',
  mountPath,
  settings,
}: Server): string => `${header('v1', 'Service', FULL_NAME + suffix)}
spec:
  type: {{ .Values.${role}.service.type }}
  ports:
${servicePort(`${role}.service`, '<CHART>')}
${selector(role)}
---
${header('apps/v1', 'StatefulSet', FULL_NAME + suffix)}
spec:
  replicas: ${replicas}
  serviceName: ${FULL_NAME}${headless}
${podTemplate(`${role}.`, role)}
${container('<CHART>', `${role}.`)}
${settings}
          ports:
            - {name: <CHART>, containerPort: ${port}}
          readinessProbe:
            tcpSocket: {port: <CHART>}
            periodSeconds: 5
          volumeMounts:
            - {name: ${volume}, mountPath: ${mountPath}, subPath: data}
  {{- if not .Values.${role}.persistence.enabled }}
      volumes:
        - {name: ${volume}, emptyDir: {}}
  {{- else }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: ${volume}}
      spec:
        accessModes: [ReadWriteOnce]
${optional(8, `${role}.persistence.storageClass`, 'storageClassName')}
        resources:
          requests:
            storage: {{ .Values.${role}.persistence.size }}
  {{- end }}
`;

const headlessService = ({ headless, port }: Server): string => `${header('v1', 'Service', FULL_NAME + headless)}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  ports:
    - {name: <CHART>, port: ${port}}
${selector()}
`;

const redisServer: Server = {
  role: 'master',
  suffix: '-master',
  headless: '-headless',
  port: 6379,
  volume: 'redis-data',
  mountPath: '/data',
  settings: `          args: [redis-server, --appendonly, "yes"{{ if .Values.auth.enabled }}, --requirepass, $(REDIS_PASSWORD){{ end }}]
          {{- if .Values.auth.enabled }}
          env:
${password('REDIS_PASSWORD', 'redis-password')}
          {{- end }}`,
};

export const redis: BuiltInChart = substitute({
  name: 'redis',
  repositories: BITNAMI,
  version: '20.6.0',
  appVersion: '7.4',
  values: `${imageValues('docker.io', 'library/redis')}

# standalone or replication. The replicas run, but don't copy the master's data.
architecture: replication

auth:
  enabled: true
  # If this is empty, a password is generated.
  password: ""
  existingSecret: ""

master:
${serverValues('redis', 6379)}

replica:
  replicaCount: 3
${serverValues('redis', 6379)}
`,
  notes: `{{ if eq .Values.architecture "replication" }}The replicas run, but don't copy the master's data. {{ end }}To connect, run:
{{ if .Values.auth.enabled }}
${readPassword('redis-password')}
{{- end }}
  kubectl exec -n {{ .Release.Namespace }} ${FULL_NAME}-master-0 -- redis-cli -h ${FULL_NAME}-master -p {{ .Values.master.service.ports.redis }}{{ if .Values.auth.enabled }} -a "$PASSWORD"{{ end }} ping
`,
  templates: {
    secret: secret(
      { 'redis-password': '.Values.auth.password' },
      'and .Values.auth.enabled (not .Values.auth.existingSecret)',
    ),
    'headless-svc': headlessService(redisServer),
    master: server(redisServer),
    replicas: `{{- if eq .Values.architecture "replication" }}
${server({ ...redisServer, role: 'replica', suffix: '-replicas', replicas: '{{ .Values.replica.replicaCount }}' })}{{- end }}
`,
  },
});

const POSTGRES_USER = '(.Values.auth.username | default "postgres")';
const POSTGRES_KEY = `{{ eq ${POSTGRES_USER} "postgres" | ternary "postgres-password" "password" }}`;

const postgresServer: Server = {
  role: 'primary',
  headless: '-hl',
  port: 5432,
  mountPath: '/var/lib/postgresql/data',
  settings: `          env:
            - name: POSTGRES_USER
              value: {{ quote ${POSTGRES_USER} }}
            - name: POSTGRES_DB
              value: {{ .Values.auth.database | default "postgres" | quote }}
${password('POSTGRES_PASSWORD', POSTGRES_KEY)}`,
};

export const postgresql: BuiltInChart = substitute({
  name: 'postgresql',
  repositories: BITNAMI,
  version: '16.4.0',
  appVersion: '17',
  values: `${imageValues('docker.io', 'library/postgres')}

# An empty password is generated. A username replaces the user "postgres".
auth:
  postgresPassword: ""
  username: ""
  password: ""
  database: ""
  existingSecret: ""

primary:
${serverValues('postgresql', 5432)}
`,
  notes: `{{ with .Values.auth.username }}Its only user is {{ . }}. {{ end }}To connect, run:

${readPassword(POSTGRES_KEY)}
  kubectl exec -n {{ .Release.Namespace }} ${FULL_NAME}-0 -- env PGPASSWORD="$PASSWORD" psql -h ${FULL_NAME} -p {{ .Values.primary.service.ports.postgresql }} -U {{ ${POSTGRES_USER} }} -d postgres -c 'select 1'
`,
  templates: {
    secret: secret({
      'postgres-password': '.Values.auth.postgresPassword .Values.auth.password',
      password: '.Values.auth.password',
    }),
    'headless-svc': headlessService(postgresServer),
    primary: server(postgresServer),
  },
});

const mysqlServer: Server = {
  role: 'primary',
  headless: '-headless',
  port: 3306,
  mountPath: '/var/lib/mysql',
  settings: `          env:
            - name: MYSQL_DATABASE
              value: {{ quote .Values.auth.database }}
${password('MYSQL_ROOT_PASSWORD', 'mysql-root-password')}
            {{- if .Values.auth.username }}
            - name: MYSQL_USER
              value: {{ quote .Values.auth.username }}
${password('MYSQL_PASSWORD', 'mysql-password')}
            {{- end }}`,
};

export const mysql: BuiltInChart = substitute({
  name: 'mysql',
  repositories: BITNAMI,
  version: '12.2.0',
  appVersion: '8.4',
  values: `${imageValues('docker.io', 'library/mysql')}

# An empty password is generated.
auth:
  rootPassword: ""
  database: my_database
  username: ""
  password: ""
  existingSecret: ""

primary:
${serverValues('mysql', 3306)}
`,
  notes: `To connect, run:

${readPassword('mysql-root-password')}
  kubectl exec -n {{ .Release.Namespace }} ${FULL_NAME}-0 -- mysql -h ${FULL_NAME} -P {{ .Values.primary.service.ports.mysql }} -uroot -p"$PASSWORD" -e 'show databases'
`,
  templates: {
    secret: secret({ 'mysql-root-password': '.Values.auth.rootPassword', 'mysql-password': '.Values.auth.password' }),
    'headless-svc': headlessService(mysqlServer),
    primary: server(mysqlServer),
  },
});
