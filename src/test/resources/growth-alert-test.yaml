# For promtool.
rule_files: [../../../server-config/monitoring/alerts.yaml]
evaluation_interval: 1h
tests:
  # Data grows on working days. Retention levels one cell off after a week, and another has a budget.
  - interval: 1h
    input_series:
      - {series: 'lockstep_storage_daily_growth_bytes{cell="growing"}', values: 5e7x119 0x47 5e7x119 0x47 5e7x9}
      - {series: 'lockstep_storage_daily_growth_bytes{cell="levelled"}', values: 5e7x167 0x177}
      - {series: 'lockstep_storage_daily_growth_bytes{cell="bounded"}', values: 5e7x345}
      - {series: 'lockstep_storage_used_bytes{cell="growing"}', values: 1e9x345}
      - {series: 'lockstep_storage_budget_bytes{cell="growing"}', values: 0x345}
      - {series: 'lockstep_storage_used_bytes{cell="levelled"}', values: 1e9x345}
      - {series: 'lockstep_storage_budget_bytes{cell="levelled"}', values: 0x345}
      - {series: 'lockstep_storage_used_bytes{cell="bounded"}', values: 1e9x345}
      - {series: 'lockstep_storage_budget_bytes{cell="bounded"}', values: 1e11x345}
    promql_expr_test:
      - {eval_time: 100h, expr: 'ALERTS{alertname="LockstepStorageGrowsWithoutBudget"}', exp_samples: []}
      - eval_time: 340h
        expr: 'count by (cell) (ALERTS{alertname="LockstepStorageGrowsWithoutBudget"})'
        exp_samples: [{labels: '{cell="growing"}', value: 1}]
