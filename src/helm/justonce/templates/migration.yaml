{{- /* Each value of migration.pod replaces the nodes' value of that name. */ -}}
{{- $job := dict "Values" (deepCopy .Values) -}}
{{- range $name, $value := .Values.migration.pod }}{{ $_ := set $job.Values $name $value }}{{ end -}}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-migrate
  labels: {{- include "justonce.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 3
  template:
    metadata:
      # without the labels by which the service and the disruption budget select nodes
      labels: {{ toJson (omit ($job.Values.podLabels | default dict) "app.kubernetes.io/name") }}
      annotations: {{ toJson $job.Values.podAnnotations }}
    spec:
      {{- include "justonce.pod" $job | nindent 6 }}
      {{- with (.Values.migration.pod).topologySpreadConstraints }}
      topologySpreadConstraints: {{ toJson . }}
      {{- end }}
      restartPolicy: Never
      containers:
        - name: migrate
          args: [migrate]
          {{- include "justonce.container" $job | nindent 10 }}
            - {name: JUSTONCE_DB_USER, value: {{ .Values.migration.user | default .Values.database.user | quote }}}
            - {name: JUSTONCE_DB_PASSWORD_FILE, value: /owner/JUSTONCE_DB_PASSWORD}
          volumeMounts:
            - {name: secrets, mountPath: /secrets, readOnly: true}
            - {name: owner, mountPath: /owner, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            {{- range $job.Values.volumeMounts }}
            - {{ toJson . }}
            {{- end }}
      volumes:
        {{- include "justonce.volumes" $job | nindent 8 }}
        - {name: owner, secret: {secretName: {{ .Values.migration.secretName | default .Values.secret.name | quote }}}}
