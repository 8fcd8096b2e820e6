import { FULL_NAME, header, helpers, named, optional, podTemplate, podValues, selector, type Texts } from './parts.ts';

const chart = `apiVersion: v2
name: <CHART>
description: A Helm chart for Kubernetes
type: application
# Raise this whenever you change the chart.
version: 0.1.0
# The version of what the chart runs. It's also the default image tag.
appVersion: "1.16.0"
`;

const values = `# The templates read these as .Values. Override them with --set or with -f FILE.

replicaCount: 1

image:
  repository: nginx
  pullPolicy: IfNotPresent
  # If this is empty, the appVersion in Chart.yaml is used.
  tag: ""
imagePullSecrets: []

# Objects are named RELEASE-CHART. These replace the second part, or the whole name.
nameOverride: ""
fullnameOverride: ""

serviceAccount:
  create: true
  automount: true
  annotations: {}
  name: ""

service:
  type: ClusterIP
  port: 80

ingress:
  enabled: false
  className: ""
  annotations: {}
  hosts:
    - host: chart-example.local
      paths:
        - path: /
          pathType: ImplementationSpecific
  tls: []

# This needs the Gateway API and a Gateway.
httpRoute:
  enabled: false
  annotations: {}
  parentRefs:
    - name: gateway
      sectionName: http
  hostnames:
    - chart-example.local
  rules:
    - matches:
        - path:
            type: PathPrefix
            value: /headers

# While this is enabled, a HorizontalPodAutoscaler decides the number of pods.
autoscaling:
  enabled: false
  minReplicas: 1
  maxReplicas: 100
  targetCPUUtilizationPercentage: 80
  # targetMemoryUtilizationPercentage: 80

# The rest is copied into the pod or its container.
livenessProbe:
  httpGet:
    path: /
    port: http
readinessProbe:
  httpGet:
    path: /
    port: http
${podValues()}
podSecurityContext: {}
securityContext: {}
volumes: []
volumeMounts: []
`;

const ACCOUNT = '{{ include "<CHART>.serviceAccountName" . }}';

const accountName = `
{{ define "<CHART>.serviceAccountName" -}}
{{ .Values.serviceAccount.name | default (and .Values.serviceAccount.create (include "<CHART>.fullname" .)) | default "default" }}
{{- end }}
`;

const deployment = `${header('apps/v1', 'Deployment')}
spec:
  {{- if not .Values.autoscaling.enabled }}
  replicas: {{ .Values.replicaCount }}
  {{- end }}
${podTemplate()}
${optional(6, 'imagePullSecrets')}
${optional(6, 'podSecurityContext', 'securityContext')}
      serviceAccountName: ${ACCOUNT}
      containers:
        - name: {{ .Chart.Name }}
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          ports:
            - name: http
              containerPort: {{ .Values.service.port }}
              protocol: TCP
${['securityContext', 'livenessProbe', 'readinessProbe', 'resources', 'volumeMounts'].map((field) => optional(10, field)).join('\n')}
${optional(6, 'volumes')}
`;

const service = `${header('v1', 'Service')}
spec:
  type: {{ .Values.service.type }}
  ports:
    - port: {{ .Values.service.port }}
      targetPort: http
      protocol: TCP
      name: http
${selector()}
`;

const account = `{{- if .Values.serviceAccount.create }}
${header('v1', 'ServiceAccount', ACCOUNT)}
${optional(2, 'serviceAccount.annotations')}
automountServiceAccountToken: {{ .Values.serviceAccount.automount }}
{{- end }}
`;

const metric = (resource: string): string => `    {{- with .Values.autoscaling.target${resource}UtilizationPercentage }}
    - type: Resource
      resource:
        name: ${resource.toLowerCase()}
        target:
          type: Utilization
          averageUtilization: {{ . }}
    {{- end }}`;

const autoscaler = `{{- if .Values.autoscaling.enabled }}
${header('autoscaling/v2', 'HorizontalPodAutoscaler')}
spec:
  minReplicas: {{ .Values.autoscaling.minReplicas }}
  maxReplicas: {{ .Values.autoscaling.maxReplicas }}
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: ${FULL_NAME}
  metrics:
${metric('CPU')}
${metric('Memory')}
{{- end }}
`;

const ingress = `{{- if .Values.ingress.enabled }}
${header('networking.k8s.io/v1', 'Ingress')}
${optional(2, 'ingress.annotations')}
spec:
  {{- if .Values.ingress.className }}
  ingressClassName: {{ .Values.ingress.className }}
  {{- end }}
${optional(2, 'ingress.tls')}
  rules:
    {{- range $rule := .Values.ingress.hosts }}
    - host: {{ quote $rule.host }}
      http:
        paths:
          {{- range $rule.paths }}
          - {{ pick . "path" "pathType" | toYaml | indent 12 | trim }}
            backend:
              service:
                name: {{ include "<CHART>.fullname" $ }}
                port:
                  number: {{ $.Values.service.port }}
          {{- end }}
    {{- end }}
{{- end }}
`;

const route = `{{- if .Values.httpRoute.enabled }}
${header('gateway.networking.k8s.io/v1', 'HTTPRoute')}
${optional(2, 'httpRoute.annotations')}
spec:
${optional(2, 'httpRoute.parentRefs')}
${optional(2, 'httpRoute.hostnames')}
  rules:
    {{- range .Values.httpRoute.rules }}
    - backendRefs:
        - name: {{ include "<CHART>.fullname" $ }}
          port: {{ $.Values.service.port }}
          weight: 1
      {{- pick . "matches" "filters" | toYaml | nindent 6 }}
    {{- end }}
{{- end }}
`;

const test = `${header('v1', 'Pod', `${FULL_NAME}-test-connection`)}
  annotations:
    "helm.sh/hook": test
spec:
  restartPolicy: Never
  containers:
    - name: wget
      image: busybox
      command: [wget]
      args: ['${FULL_NAME}:{{ .Values.service.port }}']
`;

const notes = `To open the application at http://localhost:8080, run:

  kubectl port-forward -n {{ .Release.Namespace }} service/${FULL_NAME} 8080:{{ .Values.service.port }}
`;

/** What `helm create` writes. It has the files, the values and the rendered objects of Helm's own. */
export const starterChart = (name: string): Texts =>
  named(name, {
    '.helmignore':
      "# Files that match these patterns aren't part of the chart.\n.git/\n.gitignore\n*.bak\n*.orig\n*.swp\n*.tmp\n*~\n",
    'Chart.yaml': chart,
    'values.yaml': values,
    'templates/_helpers.tpl': helpers + accountName,
    'templates/deployment.yaml': deployment,
    'templates/hpa.yaml': autoscaler,
    'templates/httproute.yaml': route,
    'templates/ingress.yaml': ingress,
    'templates/NOTES.txt': notes,
    'templates/service.yaml': service,
    'templates/serviceaccount.yaml': account,
    'templates/tests/test-connection.yaml': test,
  });
