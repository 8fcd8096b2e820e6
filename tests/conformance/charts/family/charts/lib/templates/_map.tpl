{{ define "owner" }}library{{ end }}
{{ define "map" -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-{{ .Chart.Name }}
data:
  about: {{ include "owner" . }} {{ .Chart.AppVersion }} {{ .Release.Namespace }} {{ .Template.BasePath }}
values: {{ toJson .Values }}
{{- end }}
