{{ include "map" . }}
