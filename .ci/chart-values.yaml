# For check-chart: every optional value of the Helm chart.
behindProxy: false
serverXml: <server><logging maxFiles="4"/></server>
env: {JUSTONCE_LOG_FORMAT: json}
podLabels: {team: shop, app.kubernetes.io/name: other}
podAnnotations: {mesh: "on"}
serviceAccountName: shop
automountServiceAccountToken: true
nodeSelector: {pool: shop}
affinity:
  podAntiAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      - {topologyKey: rack, labelSelector: {matchLabels: {team: shop}}}
tolerations: [{key: shop, operator: Exists}]
topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule}]
sidecars:
  - name: database-proxy
    image: proxy:1
    volumeMounts: [{name: sockets, mountPath: /sockets}]
    securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
volumes: [{name: sockets, emptyDir: {}}]
volumeMounts: [{name: sockets, mountPath: /sockets}]
podSecurityContext: {runAsUser: 4711}
securityContext: {runAsGroup: 4712}
migration:
  user: owner
  secretName: owner
  pod:
    podAnnotations: {job: "yes"}
    topologySpreadConstraints:
      - {maxSkew: 1, topologyKey: region, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {team: shop}}}
