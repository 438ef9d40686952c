-- The tables of the API layer.
CREATE TABLE idempotency_record (
  tenant          VARCHAR(64)  NOT NULL,
  idempotency_key VARCHAR(255) NOT NULL,
  fingerprint     VARCHAR(80)  NOT NULL,
  state           VARCHAR(16)  NOT NULL,
  status          INTEGER,
  headers         VARCHAR,
  body            VARBINARY,
  created_at      TIMESTAMP WITH TIME ZONE NOT NULL,
  completed_at    TIMESTAMP WITH TIME ZONE,
  expires_at      TIMESTAMP WITH TIME ZONE NOT NULL,
  owner           VARCHAR(36),
  lease_until     TIMESTAMP WITH TIME ZONE,
  first_request   VARCHAR(255),
  CONSTRAINT idempotency_record_pk PRIMARY KEY (tenant, idempotency_key),
  CONSTRAINT idempotency_record_state CHECK (state = 'PROCESSING' OR state = 'COMPLETED' AND status IS NOT NULL)
);
CREATE INDEX idempotency_record_expiry ON idempotency_record (expires_at);
CREATE INDEX idempotency_record_leased ON idempotency_record (lease_until);

CREATE TABLE fail_fast_switch (
  id         SMALLINT     NOT NULL PRIMARY KEY,
  mode       VARCHAR(16)  NOT NULL,
  reason     VARCHAR(255),
  changed_by VARCHAR(64),
  changed_at TIMESTAMP WITH TIME ZONE,
  proved_at  TIMESTAMP WITH TIME ZONE,
  CONSTRAINT fail_fast_switch_one CHECK (id = 1)
);
INSERT INTO fail_fast_switch (id, mode) VALUES (1, 'AUTOMATIC');
