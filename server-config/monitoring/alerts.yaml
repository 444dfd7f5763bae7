# Alert rules for a Prometheus that reads /metrics/prometheus of each node of one installation. docs/operations.md says what to do.
groups:
  - name: lockstep
    rules:
      - alert: LockstepDown
        expr: absent(lockstep_pops_parked)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "No node of Lockstep answers Prometheus."
      - alert: LockstepNodeDown
        expr: up == 0 and on (job, instance) max_over_time(lockstep_pops_parked[1d])
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer. See its log."
      - alert: LockstepDatabaseDown
        expr: lockstep_database_up == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The database does not answer {{ $labels.instance }}, or accepts no writes. Its /health and its log have the reason."
      - alert: LockstepNeedsAttention
        expr: max by (cell, kind) (lockstep_attention_items{severity="urgent"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "An urgent problem of the kind {{ $labels.kind }} needs a person. The console and GET /api/v1/attention describe it."
      - alert: LockstepCallsFail
        expr: sum by (instance) (rate(lockstep_requests_total{status=~"5.."}[5m])) / sum by (instance) (rate(lockstep_requests_total[5m])) > 0.05
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "More than 5 % of the calls to {{ $labels.instance }} fail. See its log and /health/ready."
      - alert: LockstepStorageFull
        expr: sum(increase(lockstep_requests_total{status="507"}[5m])) > 0 or max(lockstep_storage_full) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Writes are refused for lack of storage."
      - alert: LockstepBeanCannotStart
        expr: lockstep_application_faults{kind="cannot_start"} > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "A message-driven bean or a handler on {{ $labels.instance }} cannot start. Its console and its log name it."
      - alert: LockstepSecondDataSource
        expr: lockstep_application_faults{kind="second_data_source"} > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "An application on {{ $labels.instance }} has a second data source that is not in LOCKSTEP_ACCEPTED_DATA_SOURCES. The console names it."
      - alert: LockstepStorageLow
        expr: max by (cell) (lockstep_storage_used_bytes / (lockstep_storage_budget_bytes > 0)) > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "More than 80 % of the storage budget are used. The console shows the largest queues."
      - alert: LockstepStorageGrows
        expr: max by (cell) ((lockstep_storage_used_bytes + 7 * lockstep_storage_daily_growth_bytes) / (lockstep_storage_budget_bytes > 0)) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "At this growth the storage budget is used up within a week."
      # A retention of a week levels the data off before two weeks are over. The quantile lets weekends pass.
      - alert: LockstepStorageGrowsWithoutBudget
        expr: |-
          quantile_over_time(0.4, (max by (cell) (lockstep_storage_daily_growth_bytes))[14d:1h]) > 1e7
          and max by (cell) (lockstep_storage_used_bytes offset 14d)
          and max by (cell) (lockstep_storage_budget_bytes) == 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The data has grown on most days of two weeks, and no budget protects the disk. Set retention and a storage budget."
      - alert: LockstepOverloaded
        expr: sum by (instance) (rate(lockstep_requests_refused_total{reason="overloaded"}[5m])) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses calls as too many. See the load of the database."
      - alert: LockstepQueueFull
        expr: sum by (cell) (rate(lockstep_requests_refused_total{reason="queue_full"}[5m])) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "A queue has reached its maxBacklog, and refuses pushes. The console shows the largest backlogs: add consumers there."
      - alert: LockstepBacklogIsOld
        expr: max by (cell, queue, group) (lockstep_backlog_overdue_seconds) > 900
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Messages of {{ $labels.queue }} have waited for {{ $labels.group }} for more than 15 minutes."
      - alert: LockstepDeadLetters
        expr: sum by (cell) (increase(lockstep_messages_dead_lettered_total[15m])) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Messages have become dead letters. The console groups their errors."
      - alert: LockstepTimersOverdue
        expr: max by (cell) (lockstep_timers_overdue_seconds) > 60
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Timers do not fire. They are paused, or the database is too slow."
      - alert: LockstepScheduleFails
        expr: sum by (cell) (increase(lockstep_schedule_runs_total{outcome="failed"}[15m])) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "A schedule cannot push its message. GET /api/v1/schedules has the error."
      - alert: LockstepJobFails
        expr: increase(lockstep_job_failures_total[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The job {{ $labels.periodic_job }} of {{ $labels.instance }} keeps failing. See its log."
      - alert: LockstepVacuumBlocked
        expr: max(lockstep_database_oldest_snapshot_seconds) > 1800
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "An old transaction stops vacuum. Find it in pg_stat_activity or pg_prepared_xacts."
