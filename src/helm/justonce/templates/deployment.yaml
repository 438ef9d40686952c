{{- $nodes := dict "labelSelector" (dict "matchLabels" (include "justonce.labels" . | fromYaml)) -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "justonce.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
  selector:
    matchLabels: {{- include "justonce.labels" . | nindent 6 }}
  template:
    metadata:
      labels: {{ toJson (merge (include "justonce.labels" . | fromYaml) (.Values.podLabels | default dict)) }}
      {{- /* A node reads its XML files when it starts, so a change must replace the pods. */}}
      {{- $checksum := include (print .Template.BasePath "/proxy.yaml") . | sha256sum }}
      annotations: {{ toJson (merge (dict "checksum/config" $checksum) (.Values.podAnnotations | default dict)) }}
    spec:
      {{- include "justonce.pod" . | nindent 6 }}
      terminationGracePeriodSeconds: 75
      topologySpreadConstraints:
        {{- range .Values.topologySpreadConstraints }}
        - {{ toJson (merge (dict) . (ternary (dict) $nodes (hasKey . "labelSelector"))) }}
        {{- else }}
        - {{ toJson (merge (dict "maxSkew" 1 "topologyKey" "kubernetes.io/hostname" "whenUnsatisfiable" "ScheduleAnyway") $nodes) }}
        {{- end }}
      containers:
        - name: justonce
          {{- include "justonce.container" . | nindent 10 }}
            - {name: JUSTONCE_DB_USER, value: {{ .Values.database.user | quote }}}
            - {name: JUSTONCE_BROKER_HOST, value: {{ required "set broker.host" .Values.broker.host | quote }}}
            - {name: JUSTONCE_BROKER_PORT, value: {{ .Values.broker.port | quote }}}
            - {name: JUSTONCE_BROKER_USER, value: {{ .Values.broker.user | quote }}}
            - {name: JUSTONCE_HTTP_MANAGEMENT_PORT, value: "9081"}
            {{- range .Values.secret.keys }}
            - {name: {{ . }}_FILE, value: /secrets/{{ . }}}
            {{- end }}
          ports:
            - {name: http, containerPort: 9080}
            - {name: management, containerPort: 9081}
          startupProbe:
            httpGet: {path: /health/started, port: management}
            periodSeconds: 3
            timeoutSeconds: 3
            failureThreshold: 100
          readinessProbe:
            httpGet: {path: /health/ready, port: management}
            periodSeconds: 5
            timeoutSeconds: 5
          livenessProbe:
            httpGet: {path: /health/live, port: management}
            timeoutSeconds: 5
            failureThreshold: 6
          volumeMounts:
            - {name: secrets, mountPath: /secrets, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            - {name: data, mountPath: /data}
            {{- if or .Values.behindProxy .Values.serverXml }}
            - {name: proxy, mountPath: /data/config, readOnly: true}
            {{- end }}
            {{- range .Values.volumeMounts }}
            - {{ toJson . }}
            {{- end }}
      volumes:
        {{- include "justonce.volumes" . | nindent 8 }}
        - {name: data, emptyDir: {}}
        - {name: proxy, configMap: {name: {{ .Release.Name }}-proxy}}
