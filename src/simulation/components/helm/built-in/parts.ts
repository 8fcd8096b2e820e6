// Pieces of the charts' text. In all of them, `<CHART>` stands for the chart's name.

export type Texts = Readonly<Record<string, string>>;

export const FULL_NAME = '{{ include "<CHART>.fullname" . }}';

export const named = (name: string, files: Texts): Texts =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [path, text.replaceAll('<CHART>', name)]));

export const helpers = `{{/* Pieces that the templates share. A file whose name starts with "_" isn't sent to the cluster. */}}

{{ define "<CHART>.name" -}}
{{ .Values.nameOverride | default .Chart.Name | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* RELEASE-CHART, or only RELEASE if that already has the chart's name. A label holds at most 63 characters. */}}
{{ define "<CHART>.fullname" -}}
{{ $chart := include "<CHART>.name" . -}}
{{ $usual := contains $chart .Release.Name | ternary .Release.Name (print .Release.Name "-" $chart) -}}
{{ .Values.fullnameOverride | default $usual | trunc 63 | trimSuffix "-" }}
{{- end }}

{{ define "<CHART>.chart" -}}
{{ print .Chart.Name "-" .Chart.Version | replace "+" "_" | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* A workload's selector can't change, so these leave out the versions. */}}
{{ define "<CHART>.selectorLabels" -}}
app.kubernetes.io/name: {{ include "<CHART>.name" . }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{ define "<CHART>.labels" -}}
helm.sh/chart: {{ include "<CHART>.chart" . }}
{{ include "<CHART>.selectorLabels" . }}
{{- with .Chart.AppVersion }}
app.kubernetes.io/version: {{ quote . }}
{{- end }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}
`;

/** The start of an object, up to its labels. */
export const header = (apiVersion: string, kind: string, name = FULL_NAME): string => `apiVersion: ${apiVersion}
kind: ${kind}
metadata:
  name: ${name}
  labels:
    {{- include "<CHART>.labels" . | nindent 4 }}`;

/** A field at a column that is written only if the value at `path` isn't empty. */
export const optional = (column: number, path: string, field = path.split('.').at(-1)!): string =>
  [`{{- with .Values.${path} }}`, `${field}:`, `  {{- toYaml . | nindent ${column + 2} }}`, '{{- end }}']
    .map((line) => ' '.repeat(column) + line)
    .join('\n');

const componentLabel = (column: number, component: string): string =>
  component && `\n${' '.repeat(column)}app.kubernetes.io/component: ${component}`;

/** The selector of a Service. */
export const selector = (component = ''): string => `  selector:
    {{- include "<CHART>.selectorLabels" . | nindent 4 }}${componentLabel(4, component)}`;

/** A workload's selector and pod template, up to the containers. The paths of its values start with `prefix`. */
export const podTemplate = (prefix = '', component = ''): string => `  selector:
    matchLabels:
      {{- include "<CHART>.selectorLabels" . | nindent 6 }}${componentLabel(6, component)}
  template:
    metadata:
      labels:
        {{- include "<CHART>.labels" . | nindent 8 }}${componentLabel(8, component)}
        {{- range $key, $value := .Values.${prefix}podLabels }}
        {{ $key }}: {{ quote $value }}
        {{- end }}
${optional(6, `${prefix}podAnnotations`, 'annotations')}
    spec:
${['nodeSelector', 'tolerations', 'affinity'].map((field) => optional(6, prefix + field)).join('\n')}`;

/** The values that `podTemplate` reads, and `resources`. */
export const podValues = (margin = ''): string =>
  ['resources: {}', 'podLabels: {}', 'podAnnotations: {}', 'nodeSelector: {}', 'tolerations: []', 'affinity: {}']
    .map((line) => margin + line)
    .join('\n');
