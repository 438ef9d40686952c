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

# More variables, with their values in quotes. Other keys of the Secret, such as certificates, are files in /secrets.
env: {}

# Believe X-Forwarded-For and X-Forwarded-Proto from private networks, as from an ingress, and keep the console's cookie to HTTPS.
behindProxy: true

resources:
  requests: {cpu: "1", memory: 1Gi}
  limits: {memory: 1792Mi}
