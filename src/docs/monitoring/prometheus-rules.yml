# Alert rules for Prometheus: `rule_files` names this file. They expect the nodes under the job `justonce`, and one Justonce per Prometheus.
# Metrics of the whole installation (outbox, failures) are the same at each node; the others keep their `instance`.
# The annotation `runbook` is the path of the alert's section in the manual.
groups:
  - name: justonce
    rules:
      - alert: JustonceNodeDown
        expr: up{job="justonce"} == 0 or absent(up{job="justonce"})
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ with $labels.instance }}{{ . }} is down or does not respond to requests for metrics.{{ else }}No node is left.{{ end }}"
          runbook: src/docs/run/alerts.md#a-node-is-down
      - alert: JustonceFailFastClosed
        expr: max by (instance, cause) (justonce_fail_fast_closed) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} rejects orders and payments: {{ $labels.cause }}."
          description: "manual: an operator stopped orders and payments. store-failures, unreadable: the database fails; the node resumes by itself when the database is back."
          runbook: src/docs/run/alerts.md#orders-are-rejected
      - alert: JustonceStoreUnavailable
        expr: sum by (instance) (rate(justonce_outcomes_total{layer="api",outcome="unavailable"}[5m])) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} responds to orders and payments with 503 idempotency-unavailable."
          runbook: src/docs/run/alerts.md#orders-are-rejected
      - alert: JustonceCommitsWait
        expr: max(justonce_replication_waiting) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The database confirms no commit, because it waits for a synchronous standby."
          runbook: src/docs/run/alerts.md#commits-wait-for-a-standby
      - alert: JustonceReplicationAsynchronous
        expr: max(justonce_replication_asynchronous) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The database's standbys are asynchronous. A failover can lose confirmed orders and payments."
          runbook: src/docs/run/alerts.md#commits-may-be-lost
      - alert: JustonceOutboundStopped
        expr: justonce_outbound_stopped == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} sends no webhooks, refunds or captures, because justonce.outbound.enabled is false."
          runbook: src/docs/run/alerts.md#outbound-calls-are-stopped
      - alert: JustonceOperationsFail
        expr: |
          sum by (instance) (rate(justonce_operation_seconds_count{status="5xx"}[5m]))
            > 0.02 * sum by (instance) (rate(justonce_operation_seconds_count[5m]))
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "More than 2 % of the protected operations on {{ $labels.instance }} fail with a status of 500 or more."
          runbook: src/docs/run/alerts.md#the-database-or-the-broker-is-down
      - alert: JustonceOverloaded
        expr: sum by (instance) (rate(justonce_outcomes_total{layer="api",outcome="overloaded"}[5m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is overloaded and rejects requests with 503."
          runbook: src/docs/run/alerts.md#a-node-is-overloaded
      - alert: JustonceSlowCallers
        expr: rate(justonce_slow_callers_dropped_total[5m]) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} keeps disconnecting callers who send or read slowly."
          runbook: src/docs/run/alerts.md#a-node-is-overloaded
      - alert: JustonceThreadsBusy
        expr: justonce_http_threads_busy > 0.85 * justonce_http_threads_max
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is running out of request threads."
          runbook: src/docs/run/alerts.md#a-node-is-overloaded
      - alert: JustonceHeapFull
        expr: justonce_heap_live_bytes > 0.8 * justonce_heap_max_bytes
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The heap of {{ $labels.instance }} is over 80 % full after garbage collection."
          runbook: src/docs/run/alerts.md#a-node-is-overloaded
      - alert: JustonceOutcomeUnknown
        expr: sum by (instance) (increase(justonce_outcomes_total{layer="api",outcome="outcome_unknown"}[15m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} lost the database connection during a commit. Clients were told to retry with the same key."
          runbook: src/docs/run/alerts.md#the-database-or-the-broker-is-down
      - alert: JustonceKeyRunsLong
        expr: justonce_oldest_running_key_seconds > 120
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "A request on {{ $labels.instance }} has been running for {{ $value | humanizeDuration }}. Retries with its key get 409."
          description: "Find the key on the console's overview or with GET /api/v1/admin/running-keys."
          runbook: src/docs/run/alerts.md#a-customers-retry-gets-409
      - alert: JustonceEventsBehind
        expr: min_over_time(justonce_outbox_behind_seconds[5m]) > 0.5
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} sends events more slowly than they are created, so it slows orders down."
          runbook: src/docs/run/alerts.md#a-node-is-overloaded
      - alert: JustonceEventsWait
        expr: max(justonce_outbox_oldest_waiting_seconds) > 60
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The oldest event has been waiting to be sent for {{ $value | humanizeDuration }}. Check that the broker runs and accepts events."
          runbook: src/docs/run/alerts.md#an-event-was-not-sent
      - alert: JustonceEventsParked
        expr: max(justonce_outbox_parked) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} events have not been sent for an hour because an operator parked them, or an event before them."
          runbook: src/docs/run/alerts.md#an-event-was-not-sent
      - alert: JustonceEndpointBehind
        expr: max(justonce_endpoint_oldest_waiting_seconds) > 3600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "An event has been waiting for a webhook endpoint for {{ $value | humanizeDuration }}. The console shows which, and its last response."
          runbook: src/docs/run/alerts.md#a-shop-hears-nothing
      - alert: JustonceEndpointSwitchedOff
        expr: max(justonce_endpoints_switched_off) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Justonce has switched off {{ $value }} webhook endpoints. Tell their tenants, then enable or disable them."
          runbook: src/docs/run/alerts.md#a-shop-hears-nothing
      - alert: JustonceDeadLetters
        expr: max by (instance) (justonce_dead_letters) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} dead letters at the broker of {{ $labels.instance }}. The console shows why they failed."
          runbook: src/docs/run/alerts.md#a-message-died
      - alert: JustonceMessagesFail
        expr: max(justonce_message_failures) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} messages failed and have not succeeded since."
          runbook: src/docs/run/alerts.md#a-message-died
      - alert: JustonceMessageIdReused
        expr: sum by (instance) (increase(justonce_outcomes_total{layer="message",outcome="id_reused"}[15m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "A sender used the same message id for two different messages. The second one had no effect."
          runbook: src/docs/run/alerts.md#a-message-died
      - alert: JustoncePaymentsUnapplied
        expr: sum by (instance) (increase(justonce_outcomes_total{layer="domain",outcome="unapplied"}[15m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "A payment matches no order. Apply it to an order, or refund it."
          runbook: src/docs/run/alerts.md#money-needs-a-decision
      - alert: JustonceReversalsUnassigned
        expr: max(justonce_reversals_unassigned) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "It is unclear which order a refund or dispute belongs to. Assign it in the console."
          runbook: src/docs/run/alerts.md#money-needs-a-decision
      - alert: JustonceQueueNotConsumed
        expr: justonce_queue_consumers == 0 or justonce_queue_stalled == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not consume {{ $labels.queue }}. The console's page Queues says why."
          runbook: src/docs/run/alerts.md#a-queue-is-not-consumed
      - alert: JustonceBrokerSplit
        expr: max(justonce_broker_split) > 0
        labels: {severity: critical}
        annotations:
          summary: "Both brokers of the pair are active. The console names the one to stop."
          runbook: src/docs/run/alerts.md#both-brokers-are-active
      - alert: JustonceBrokerDrops
        expr: max(justonce_destinations_dropping) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The broker drops messages when a destination is full. Replace its policy DROP."
          runbook: src/docs/run/alerts.md#the-broker-drops-messages-or-replies
      - alert: JustonceGatewayFails
        expr: justonce_gateway_store_failing > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Redis accepts no new idempotency keys. The log of {{ $labels.instance }} says why."
          runbook: src/docs/run/alerts.md#the-gateways-redis-fails
      - alert: JustonceRepliesUndeliverable
        expr: max(justonce_replies_undeliverable) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "A reply queue is missing or full. The console's page Queues names it."
          runbook: src/docs/run/alerts.md#the-broker-drops-messages-or-replies
      - alert: JustonceWebhooksMissed
        expr: sum by (provider) (increase(justonce_provider_events_total{reason="webhook-missed"}[15m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "Reconciliation found money at {{ $labels.provider }} that no webhook had reported. Check the webhook's URL, secret and event types there."
          runbook: src/docs/run/alerts.md#a-payment-provider-fails
      - alert: JustonceRefundDoubled
        expr: sum by (provider) (increase(justonce_provider_events_total{reason="refund-doubled"}[15m])) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.provider }} has made two refunds for one request. See the provider events in the console."
          runbook: src/docs/run/alerts.md#money-needs-a-decision
      - alert: JustonceReconciliationFails
        expr: max by (provider) (justonce_reconciliation_failing_seconds) > 600
        labels: {severity: warning}
        annotations:
          summary: "Reconciliation with {{ $labels.provider }} has failed for ten minutes. Its page in the console says why."
          runbook: src/docs/run/alerts.md#a-payment-provider-fails
      - alert: JustonceProviderWorkStuck
        expr: max by (provider) (justonce_provider_work_stuck) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Lookups, captures or refunds at {{ $labels.provider }} keep failing. Its page in the console says why."
          runbook: src/docs/run/alerts.md#a-payment-provider-fails
      - alert: JustonceProviderWorkLate
        expr: max by (provider) (justonce_provider_work_oldest_due_seconds) > 300
        labels: {severity: warning}
        annotations:
          summary: "Lookups, captures or refunds at {{ $labels.provider }} have waited for five minutes."
          runbook: src/docs/run/alerts.md#a-payment-provider-fails
      - alert: JustonceRecoveryUnchecked
        expr: max(justonce_recoveries_open) > 0
        labels: {severity: critical}
        annotations:
          summary: "The database was restored, or a failover may have lost commits. Work through the checklist under Recoveries in the console."
          runbook: src/docs/run/alerts.md#commits-may-be-lost
      - alert: JustonceJournalBehind
        expr: min(justonce_journal_delay_seconds) > 1800
        labels: {severity: warning}
        annotations:
          summary: "The journal has been incomplete for half an hour. See the log."
          runbook: src/docs/run/alerts.md#a-background-job-is-behind
      - alert: JustonceJournalDayAhead
        expr: max(justonce_journal_day_ahead) == 1
        labels: {severity: warning}
        annotations:
          summary: "A wrong clock has opened a future day of the journal, and new entries are booked on that day."
          runbook: src/docs/run/alerts.md#the-journals-open-day-lies-ahead
      - alert: JustonceJobFails
        expr: justonce_jobs_failing > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A background job keeps failing on {{ $labels.instance }}. Its /health/ready names the job and the cause."
          runbook: src/docs/run/alerts.md#a-background-job-fails
      - alert: JustonceApprovalWaits
        expr: max(justonce_approvals_oldest_waiting_seconds) > 14400
        labels: {severity: warning}
        annotations:
          summary: "A request has waited for approval for four hours. See Approvals in the console."
          runbook: src/docs/run/alerts.md#money-needs-a-decision
      - alert: JustonceAuthorizationLapses
        expr: max(justonce_authorizations_lapsing) > 0
        labels: {severity: warning}
        annotations:
          summary: "A hold on a customer's card lapses within a day. Capture it or cancel its order; the console's overview lists them."
          runbook: src/docs/run/alerts.md#money-needs-a-decision
      - alert: JustoncePurgeStands
        expr: sum by (instance, table) (increase(justonce_purge_seconds_count[3h])) == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has not purged the table {{ $labels.table }} for three hours. The table keeps growing."
          runbook: src/docs/run/alerts.md#a-background-job-is-behind
      - alert: JustonceFiguresUnknown
        expr: justonce_outbox_waiting != justonce_outbox_waiting
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot count the waiting events in its database."
          runbook: src/docs/run/alerts.md#the-database-or-the-broker-is-down
