apiVersion: batch/v1
kind: Job
metadata:
  name: hook
  annotations: {helm.sh/hook: pre-install}
---
apiVersion: v1
kind: Secret
metadata:
  name: files
  annotations:
    checksum: {{ include (print .Template.BasePath "/map.yaml") . | sha256sum }}
    lines: {{ .Files.Lines "files/app.conf" | join " " }} {{ range $path, $_ := .Files.Glob "**.conf" }}{{ $path }}{{ end }}
data: {{ (.Files.Glob "files/*").AsSecrets | nindent 2 }}
