{{ define "owner" }}parent{{ end }}
