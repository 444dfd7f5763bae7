# For promtool. All is well for 30 minutes; then everything goes wrong, and after 60 minutes the last node is gone.
rule_files: [../../../server-config/monitoring/alerts.yaml]
tests:
  - interval: 1m
    input_series:
      - {series: 'up{instance="b"}', values: 1x30 0x30}
      - {series: 'up{instance="not-lockstep"}', values: 0x60}
      - {series: 'lockstep_pops_parked{instance="a"}', values: 0x60}
      - {series: 'lockstep_pops_parked{instance="b"}', values: 0x30}
      - {series: 'lockstep_requests_total{instance="a", status="200"}', values: 0+100x60}
      - {series: 'lockstep_requests_total{instance="a", status="429"}', values: 0x30 0+10x30}
      - {series: 'lockstep_requests_total{instance="a", status="507"}', values: 0x30 0+10x30}
      - {series: 'lockstep_requests_refused_total{instance="a", reason="overloaded"}', values: 0x30 0+10x30}
      - {series: 'lockstep_requests_refused_total{instance="a", reason="queue_full"}', values: 0x30 0+10x30}
      - {series: 'lockstep_backlog_overdue_seconds{queue="q", group="g"}', values: 900x30 901x30}
      - {series: 'lockstep_attention_items{kind="schedule_stalled", severity="urgent"}', values: 0x30 1x30}
      - {series: 'lockstep_attention_items{kind="behind", severity="notice"}', values: 1x60}
      - {series: 'lockstep_database_up{instance="a"}', values: 1x30 0x30}
      - {series: lockstep_messages_dead_lettered_total, values: 3x30 3+1x30}
      - {series: lockstep_timers_overdue_seconds, values: 60x30 61x30}
      - {series: 'lockstep_schedule_runs_total{outcome="failed"}', values: 0x30 0+1x30}
      - {series: lockstep_job_failures_total, values: 0x30 0+1x30}
      - {series: lockstep_database_oldest_snapshot_seconds, values: 1800x30 1801x30}
      - {series: 'lockstep_application_faults{kind="cannot_start"}', values: 0x30 1x30}
      - {series: 'lockstep_application_faults{kind="second_data_source"}', values: 0x30 1x30}
      - {series: lockstep_storage_budget_bytes, values: 100x60}
      - {series: lockstep_storage_used_bytes, values: 80x30 81x30}
      - {series: lockstep_storage_daily_growth_bytes, values: 2x30 3x30}
    promql_expr_test:
      - {eval_time: 30m, expr: ALERTS, exp_samples: []}
      - {eval_time: 55m, expr: 'count(ALERTS{alertstate="firing"})', exp_samples: [{value: 17}]}
      - {eval_time: 75m, expr: 'count(ALERTS{alertstate="firing", alertname="LockstepDown"})', exp_samples: [{value: 1}]}
  # A queue is full, and holds its messages back on purpose.
  - interval: 1m
    input_series:
      - {series: 'lockstep_pops_parked{instance="a"}', values: 0x30}
      - {series: 'lockstep_requests_total{instance="a", status="429"}', values: 0+10x30}
      - {series: 'lockstep_requests_refused_total{instance="a", reason="queue_full"}', values: 0+10x30}
      - {series: 'lockstep_requests_refused_total{instance="a", reason="overloaded"}', values: 0x30}
      - {series: 'lockstep_backlog_oldest_seconds{queue="q", group="g"}', values: 3600x30}
      - {series: 'lockstep_backlog_overdue_seconds{queue="q", group="g"}', values: 0x30}
    promql_expr_test:
      - {eval_time: 30m, expr: 'group by (alertname) (ALERTS)', exp_samples: [{labels: '{alertname="LockstepQueueFull"}', value: 1}]}
