apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-proxy
  labels: {{- include "justonce.labels" . | nindent 4 }}
data:
  proxy.xml: <server><httpEndpoint id="defaultHttpEndpoint"><remoteIp/></httpEndpoint><httpSession cookieSecure="true"/></server>
