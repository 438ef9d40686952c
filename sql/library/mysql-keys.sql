-- The tables of the API layer.
CREATE TABLE idempotency_record (
  tenant          VARCHAR(64)  NOT NULL,
  idempotency_key VARCHAR(255) NOT NULL,
  fingerprint     VARCHAR(80)  NOT NULL,
  state           VARCHAR(16)  NOT NULL,
  status          INTEGER,
  headers         LONGTEXT,
  body            LONGBLOB,
  created_at      DATETIME(6) NOT NULL,
  completed_at    DATETIME(6),
  expires_at      DATETIME(6) NOT NULL,
  owner           VARCHAR(36),
  lease_until     DATETIME(6),
  first_request   VARCHAR(255),
  CONSTRAINT idempotency_record_pk PRIMARY KEY (tenant, idempotency_key),
  CONSTRAINT idempotency_record_state CHECK (state = 'PROCESSING' OR state = 'COMPLETED' AND status IS NOT NULL)
) ENGINE InnoDB COLLATE utf8mb4_0900_bin;
CREATE INDEX idempotency_record_expiry ON idempotency_record (expires_at);
CREATE INDEX idempotency_record_leased ON idempotency_record (lease_until);

CREATE TABLE fail_fast_switch (
  id         SMALLINT     NOT NULL PRIMARY KEY,
  mode       VARCHAR(16)  NOT NULL,
  reason     VARCHAR(255),
  changed_by VARCHAR(64),
  changed_at DATETIME(6),
  proved_at  DATETIME(6),
  CONSTRAINT fail_fast_switch_one CHECK (id = 1),
  CONSTRAINT fail_fast_switch_mode CHECK (mode IN ('CLOSED', 'AUTOMATIC'))
) ENGINE InnoDB COLLATE utf8mb4_0900_bin;
INSERT INTO fail_fast_switch (id, mode) VALUES (1, 'AUTOMATIC');
