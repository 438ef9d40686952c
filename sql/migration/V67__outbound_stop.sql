-- One row: when a node last ran with justonce.outbound.enabled=false. Deliveries are not given up until a full
-- justonce.endpoints.give-up-after has passed since then.
CREATE TABLE outbound_stop (
  id      SMALLINT NOT NULL PRIMARY KEY,
  seen_at ${timestamp}
);
INSERT INTO outbound_stop (id) VALUES (1);
