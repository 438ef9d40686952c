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
    spec:
      {{- include "justonce.pod" . | nindent 6 }}
      restartPolicy: Never
      containers:
        - name: migrate
          args: [migrate]
          {{- include "justonce.container" . | nindent 10 }}
            - {name: JUSTONCE_DB_USER, value: {{ .Values.migration.user | default .Values.database.user | quote }}}
            - {name: JUSTONCE_DB_PASSWORD_FILE, value: /owner/JUSTONCE_DB_PASSWORD}
          volumeMounts:
            - {name: secrets, mountPath: /secrets, readOnly: true}
            - {name: owner, mountPath: /owner, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: secrets, secret: {secretName: {{ .Values.secret.name | quote }}}}
        - {name: owner, secret: {secretName: {{ .Values.migration.secretName | default .Values.secret.name | quote }}}}
        - {name: tmp, emptyDir: {}}
