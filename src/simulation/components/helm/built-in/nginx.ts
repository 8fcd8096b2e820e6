import { FULL_NAME, header, optional, podTemplate, podValues, selector } from './parts.ts';
import { BITNAMI, type BuiltInChart, container, imageValues, servicePort, substitute } from './substitute.ts';

export const nginx: BuiltInChart = substitute({
  name: 'nginx',
  repositories: BITNAMI,
  version: '19.0.0',
  appVersion: '1.27.4',
  values: `replicaCount: 1

${imageValues('docker.io', 'bitnami/nginx')}

service:
  type: LoadBalancer
  ports:
    http: 80
  nodePorts:
    http: ""
  annotations: {}

ingress:
  enabled: false
  ingressClassName: ""
  hostname: nginx.local
  path: /
  annotations: {}

extraEnvVars: []
${podValues()}
`,
  notes: `To open nginx at http://localhost:8080, run:

  kubectl port-forward -n {{ .Release.Namespace }} service/${FULL_NAME} 8080:{{ .Values.service.ports.http }}
`,
  templates: {
    deployment: `${header('apps/v1', 'Deployment')}
spec:
  replicas: {{ .Values.replicaCount }}
${podTemplate()}
${container('nginx')}
${optional(10, 'extraEnvVars', 'env')}
          ports:
            - name: http
              containerPort: 8080
          readinessProbe:
            httpGet: {path: /, port: http}
            periodSeconds: 5
`,
    svc: `${header('v1', 'Service')}
${optional(2, 'service.annotations')}
spec:
  type: {{ .Values.service.type }}
  ports:
${servicePort('service', 'http')}
${selector()}
`,
    ingress: `{{- if .Values.ingress.enabled }}
${header('networking.k8s.io/v1', 'Ingress')}
${optional(2, 'ingress.annotations')}
spec:
${optional(2, 'ingress.ingressClassName')}
  rules:
    - host: {{ quote .Values.ingress.hostname }}
      http:
        paths:
          - path: {{ .Values.ingress.path }}
            pathType: ImplementationSpecific
            backend:
              service:
                name: ${FULL_NAME}
                port: {name: http}
{{- end }}
`,
  },
});
