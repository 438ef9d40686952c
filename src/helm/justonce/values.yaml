# Required: what you have built from the Containerfile, with its tag.
image: ""
imagePullSecrets: []
replicas: 2

database:
  # Required. With standbys: db1,db2,db3
  host: ""
  port: 5432
  name: justonce
  user: justonce

broker:
  # Required. A primary and its backup: mq1,mq2
  host: ""
  port: 61616
  user: justonce

secret:
  # Required: a Secret that exists.
  name: ""
  # Its keys. Each is the name of a setting, and is read as a file.
  keys:
    - JUSTONCE_DB_PASSWORD
    - JUSTONCE_BROKER_PASSWORD
    - JUSTONCE_BOOTSTRAP_OPS_KEY

# The owner of the tables, if that is not database.user, and a Secret with its JUSTONCE_DB_PASSWORD.
migration:
  user: ""
  secretName: ""
  # The job's pod has the values of the nodes, from resources on, except for their spread. A value here replaces theirs,
  # for example podAnnotations: {sidecar.istio.io/inject: "false"} or sidecars: []
  pod: {}

# More variables, with their values in quotes. Other keys of the Secret, such as certificates, are files in /secrets.
env: {}

# Believe X-Forwarded-For and X-Forwarded-Proto from trusted proxies, and keep the console's cookie to HTTPS.
behindProxy: true
# The addresses or networks of your ingress, such as [100.64.0.0/10, "fd00::/8"]. Empty: loopback and private IPv4 networks.
trustedProxies: []

# More configuration for Open Liberty, as a whole file: <server>…</server>. It goes into a ConfigMap, so keep secrets out.
serverXml: ""

resources:
  requests: {cpu: "1", memory: 1Gi}
  limits: {memory: 1792Mi}

podLabels: {}
podAnnotations: {}
# It must exist before the install, since the job runs first.
serviceAccountName: ""
automountServiceAccountToken: false

nodeSelector: {}
affinity: {}
tolerations: []
# A constraint without a labelSelector selects the nodes of this release.
topologySpreadConstraints:
  - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway}

# More containers, such as a database proxy. They need Kubernetes 1.29.
sidecars: []
# More volumes, and where Justonce's container mounts them, such as [{name: ca, mountPath: /etc/justonce, readOnly: true}].
volumes: []
volumeMounts: []

# No user id is fixed: the image's applies, or the one that OpenShift assigns.
podSecurityContext:
  runAsNonRoot: true
  seccompProfile: {type: RuntimeDefault}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
