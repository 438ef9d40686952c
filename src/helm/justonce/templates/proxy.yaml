apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-proxy
  labels: {{- include "justonce.labels" . | nindent 4 }}
data:
  {{- if .Values.behindProxy }}
  {{- $networks := list }}
  {{- range .Values.trustedProxies }}{{ $networks = append $networks (include "justonce.network" (toString .)) }}{{ end }}
  proxy.xml: >-
    <server><httpEndpoint id="defaultHttpEndpoint"><remoteIp{{ with $networks }} proxies="{{ join "|" . }}"{{ end }}/></httpEndpoint><httpSession
    cookieSecure="true"/></server>
  {{- end }}
  {{- with .Values.serverXml }}
  # Open Liberty reads the files in alphabetical order, so this one wins.
  values.xml: {{ toJson . }}
  {{- end }}
