# PostgreSQL, Artemis and one node on one machine. The passwords come from the file .env: see run/containers.md.
# The tests run these settings, files and health checks on plain processes. No container engine has run this file.
name: justonce

services:
  justonce:
    build: {context: ., dockerfile: Containerfile}
    restart: unless-stopped
    depends_on:
      postgres: {condition: service_healthy}
      artemis: {condition: service_healthy}
    environment:
      JUSTONCE_DB_HOST: postgres
      JUSTONCE_DB_PASSWORD: ${JUSTONCE_DB_PASSWORD:?}
      JUSTONCE_BROKER_HOST: artemis
      JUSTONCE_BROKER_USER: justonce
      JUSTONCE_BROKER_PASSWORD: ${JUSTONCE_BROKER_PASSWORD:?}
    env_file:
      # your other settings, and the first operator's key
      - justonce.env
    volumes:
      - justonce:/data
      - ./proxy.xml:/data/config/proxy.xml:ro,z
    ports: ["127.0.0.1:9080:9080"]
    healthcheck:
      # the image need not have curl
      test:
        - CMD
        - bash
        - -c
        - exec 3<>/dev/tcp/127.0.0.1/9080 && printf 'GET /health/ready HTTP/1.0\r\n\r\n' >&3 && head -1 <&3 | grep ' 200 '
      interval: 5s
      start_period: 5m
    stop_grace_period: 75s

  postgres:
    image: postgres:17
    restart: unless-stopped
    environment:
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?}
    configs:
      - {source: database, target: /docker-entrypoint-initdb.d/justonce.sql}
    volumes:
      - postgres:/var/lib/postgresql/data
    shm_size: 256m
    healthcheck:
      # by TCP, which is closed until the database has been created
      test: [CMD, pg_isready, --host=127.0.0.1, --port=5432, --username=postgres]
      interval: 5s
      start_period: 2m
    stop_grace_period: 1m

  artemis:
    image: apache/artemis:2.58.0
    restart: unless-stopped
    # The image copies etc-override only when it creates the broker. This applies later changes too.
    entrypoint: [bash, -ec, "if [ -d etc ]; then cp etc-override/* etc/; fi; exec /docker-run.sh run"]
    environment:
      ARTEMIS_USER: admin
      ARTEMIS_PASSWORD: ${ADMIN_PASSWORD:?}
      EXTRA_ARGS: --no-autotune --http-host 0.0.0.0 --relax-jolokia
      JAVA_ARGS_APPEND: -Djustonce.broker.host=0.0.0.0
    configs:
      - {source: broker-users, target: /var/lib/artemis-instance/etc-override/artemis-users.properties}
    volumes:
      - artemis:/var/lib/artemis-instance
      - ./broker.xml:/var/lib/artemis-instance/etc-override/broker.xml:ro,z
      - ./artemis-roles.properties:/var/lib/artemis-instance/etc-override/artemis-roles.properties:ro,z
    ports: ["127.0.0.1:61616:61616", "127.0.0.1:8161:8161"]
    healthcheck:
      test: [CMD, bash, -c, "</dev/tcp/127.0.0.1/61616"]
      interval: 5s
      start_period: 2m
    stop_grace_period: 1m

configs:
  # It runs once, on an empty volume. The node is no superuser.
  database:
    content: |
      CREATE ROLE justonce LOGIN PASSWORD '${JUSTONCE_DB_PASSWORD:?}';
      CREATE DATABASE justonce OWNER justonce ENCODING 'UTF8' TEMPLATE template0;
  broker-users:
    content: |
      admin = ${ADMIN_PASSWORD:?}
      justonce = ${JUSTONCE_BROKER_PASSWORD:?}
      gateway = ${GATEWAY_PASSWORD:?}
      subscriber = ${SUBSCRIBER_PASSWORD:?}
      partner = ${PARTNER_PASSWORD:?}
      warehouse = ${WAREHOUSE_PASSWORD:?}

volumes:
  justonce:
  postgres:
  artemis:
