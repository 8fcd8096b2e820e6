apiVersion: v1
kind: ConfigMap
metadata:
  name: cases
data:
  lines: |
    {{ $n := 1 }}{{ if true }}{{ $n := 2 }}{{ end }}{{ $n }}{{ with 3 }}{{ $n = . }}{{ end }}{{ $n }}
    {{ range $i, $v := until 6 }}{{ if eq $i 1 }}{{ continue }}{{ else if gt $v 3 }}{{ break }}{{ end }}{{ $v }}{{ end }}{{ range 2 }}{{ . }}{{ end }}
    {{ range $k, $v := .Values.map }}{{ $k }}={{ $v }},{{ end }}{{ range list }}x{{ else }}none{{ end }}{{ with "" }}a{{ else with "b" }}{{ . }}{{ end }}
    a {{- /* }} */ -}} b {{- -3 }} {{ "}}" }} {{ `\n` }} {{ 'a' }} {{ 0x1f }} {{ 1e3 }} {{ 0644 }} {{ block "b" 1 }}<{{ . }}>{{ end }}
    {{ 0x1p10 }} {{ -0x.8p-1 }} {{ 1_0.5 }} {{ 0b11 }} {{ kindOf -0x1e }} {{ -0.0 }} {{ '\U0010FFFF' }} {{ '\377' }} {{ "\xed\x95\x9c\303\251" }}
    {{ .Values.big }} {{ int .Values.big }} {{ .Values.half }} {{ .Values.none }} {{ (.Values.no).such }} {{ toJson .Values }} {{ hasKey .Values "none" }}
    {{ and 1 0 (fail "x") }} {{ or "" 2 }} {{ not 0 }} {{ ge 2 2 }} {{ ne "a" "b" }} {{ eq 1 2 1 }} {{ eq .Values.no "a" }} {{ len "한" }} {{ index .Values.list 1 }}
    {{ printf "%s %d %d %v %q %05d %-4s| %.2f %x %t %T %s" 1 2 .Values.half .Values.list "a" -4 "b" 1.239 255 true 1.0 .Values.no }} {{ printf "%s" }} {{ printf "a" 1 }} {{ print 1 2 "a" 3 }}
    {{ quote .Values.no 1 "a\"" }} {{ squote 1 }} {{ cat 1 nil "b" }} {{ toString .Values.no }} {{ title "a-b c_d" }} {{ trunc -2 "abc" }} {{ substr 1 2 "abc" }} {{ abbrev 5 "abcdefg" }}
    {{ snakecase "HTTPServerName" }} {{ kebabcase "firstName" }} {{ camelcase "http_server" }} {{ nospace "a b" }} {{ trimAll "$-" "$a-" }} {{ trimPrefix "a" "aab" }} {{ trimSuffix "" "a" }} {{ replace "a" "$&" "bab" }}
    {{ "a\nb" | nindent 2 | quote }} {{ wrap 5 "aa bb cc" | quote }} {{ split "," "a,b" }} {{ splitn "," 2 "a,b,c" }} {{ splitList "," "" | len }} {{ join "-" (list 1 nil 2) }} {{ repeat 2 "a" }}
    {{ regexReplaceAll "a(x*)b" "-ab-axxb-" "${1}W$1W" }} {{ regexReplaceAll "a*" "baac" "-" }} {{ regexSplit "z+" "pizza" -1 }} {{ regexSplit "," "a,b,c" 2 }} {{ regexFindAll "\\d" "123" 2 }} {{ regexMatch "^(?i)A" "a" }}
    {{ .Values.list | mustUniq | compact | sortAlpha | reverse }} {{ concat (tuple 1) (append (list) 2) }} {{ first (list) }} {{ rest .Values.list }} {{ without .Values.list "b" }} {{ has "a" .Values.no }} {{ chunk 3 .Values.list }} {{ slice .Values.list 1 2 }}
    {{ merge (dict "a" false "b" 1 "c" (dict "x" "") "e" (list)) (dict "a" true "b" 2 "c" (dict "x" 1 "y" 2) "d" nil "e" (list 1) "f" false) | toJson }}
    {{ mergeOverwrite (dict "a" true "b" 1 "c" (dict "x" 1) "d" 1 "e" (list 1)) (dict "a" false "b" "" "c" (dict) "d" nil "e" (list)) | toJson }}
    {{ $c := deepCopy .Values.map }}{{ $_ := set $c.a "x" 1 }}{{ .Values.map.a.x }} {{ pick $c "z" }} {{ omit $c "a" }} {{ dig "a" "q" "no" $c }} {{ get $c "q" }} {{ values (dict "a" 1) }} {{ dict "__proto__" 1 "odd" }} {{ $c.constructor }}
    {{ default 1 0 }} {{ default 1 }} {{ empty (dict) }} {{ coalesce "" nil 2 }} {{ ternary 1 2 false }} {{ kindIs "invalid" .Values.no }} {{ kindOf .Values.big }} {{ typeIs "string" "" }} {{ typeOf .Values.map }}
    {{ add1 "2" }} {{ add 1 2.9 }} {{ div 7 2 }} {{ mod 7 2 }} {{ max 1 5 }} {{ int64 "x" }} {{ int "1.5" }} {{ addf 0.1 0.2 }} {{ ceil 1.1 }} {{ round 1.256 2 }} {{ seq 3 }} {{ untilStep 1 6 2 }} {{ mul 1024 1024 1024 }}
    {{ toYaml .Values.map | quote }} {{ toYaml .Values.no }} {{ toYaml "1" }} {{ toPrettyJson .Values.list | quote }} {{ toJson "<" }} {{ toRawJson "<" }} {{ (fromYaml "a: [1]").a }} {{ fromYamlArray "[1, b]" }} {{ fromJson "{\"a\":1}" }} {{ hasKey (fromYaml "a") "Error" }}
    {{ b64enc "한" }} {{ b64enc "한" | b64dec }} {{ sha256sum "한" }} {{ sha1sum "a" }} {{ adler32sum "abc" }} {{ urlquery "a b/é" }} {{ html "<'" }} {{ toYaml (dict "a" (repeat 30 "long ")) | sha256sum }}
    {{ range list ">=1.19-0" ">=1.19" "<1.31-0" "^1.2.0-0" "~1.30.0-0" ">= 1.2, < 2" "1.x || 3" "!=1.30.2" "1.1 - 1.30" ">1.30" "<=1.30" }}{{ semverCompare . "v1.30.2" }}/{{ semverCompare . "1.30.2-gke.1" }} {{ end }}
    {{ semver "v1.2" }} {{ (semver "1.2.3-a+b").Prerelease }} {{ semver "2.0.0" | (semver "1.0.0").Compare }} {{ .Capabilities.KubeVersion }} {{ .Capabilities.KubeVersion.GitVersion }} {{ .Capabilities.APIVersions.Has "apps/v1" }} {{ .Capabilities.APIVersions.Has "apps/v1/Deployment" }}
    {{ tpl .Values.text . }} {{ tpl "{{ include \"b\" 2 }}" . }} {{ lookup "v1" "Secret" "a" "b" }} {{ .Template.Name }} {{ randAlphaNum 7 | len }} {{ (genSignedCert "a" nil (list "a") 1 (genCA "c" 1)).Cert | trunc 27 }}
    {{ dateInZone "Mon Jan _2 2006-01-02 15:04:05 Z07:00" 1700000000 "UTC" }} {{ duration "95" }} {{ base "a/b.c" }} {{ dir "a/b" }} {{ ext "a.b" }} {{ clean "a/../b/" }} {{ urlParse "https://u@h:1/p?q#f" }}
