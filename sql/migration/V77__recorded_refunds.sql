-- These columns are set when an operator records that a refund was made.
-- sent_by: the provider that the operator has named. reversal_id: the refund's row in money_back.
-- reported_as: how a provider has confirmed the operator's record.
ALTER TABLE refund ADD COLUMN sent_by VARCHAR(32);
ALTER TABLE refund ADD COLUMN reversal_id VARCHAR(36);
ALTER TABLE refund ADD COLUMN reported_as VARCHAR(16);
