{{- define "justonce.labels" -}}
app.kubernetes.io/name: justonce
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "justonce.pod" -}}
# service links would look like settings
enableServiceLinks: false
automountServiceAccountToken: false
imagePullSecrets: {{ toJson .Values.imagePullSecrets }}
securityContext:
  runAsNonRoot: true
  runAsUser: 10001
  fsGroup: 10001
  seccompProfile: {type: RuntimeDefault}
{{- end }}

{{/* Ends inside the list of variables. */}}
{{- define "justonce.container" -}}
image: {{ required "set image" .Values.image | quote }}
resources: {{ toJson .Values.resources }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
env:
  - {name: JUSTONCE_DB_HOST, value: {{ required "set database.host" .Values.database.host | quote }}}
  - {name: JUSTONCE_DB_PORT, value: {{ .Values.database.port | quote }}}
  - {name: JUSTONCE_DB_NAME, value: {{ .Values.database.name | quote }}}
  {{- range $name, $value := .Values.env }}
  - {name: {{ $name }}, value: {{ $value | quote }}}
  {{- end }}
{{- end }}
