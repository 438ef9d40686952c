apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "justonce.labels" . | nindent 4 }}
spec:
  selector: {{- include "justonce.labels" . | nindent 4 }}
  ports:
    - {name: http, port: 9080, targetPort: http}
