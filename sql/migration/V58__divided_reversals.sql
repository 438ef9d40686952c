-- The money check and the lists of disputes find divided refunds and disputes by order, and by time.
CREATE INDEX ${concurrently} reversal_share_of_order ON reversal_share (order_id);
${only_postgresql} CREATE INDEX ${concurrently} money_back_divided ON money_back (told_at, id) WHERE unassigned_minor IS NOT NULL;
${only_derby} CREATE INDEX ${concurrently} money_back_divided ON money_back (unassigned_minor);
