# A test of the manual's alert rules for outages and certificates, for "promtool test rules".
rule_files: [rules.yml]
evaluation_interval: 4m
tests:
  - interval: 4m
    input_series:
      - { series: 'up{job="gridspace",instance="attic"}', values: '1x400' }
      - { series: 'gridspace_space_up{space="healthy"}', values: '1x400' }
      - { series: 'gridspace_space_up{space="dead"}', values: '1x5 0x395' }
      - { series: 'gridspace_space_up{space="dismissed"}', values: '1x5 0x5 stale' }
      - { series: 'gridspace_space_up{space="destroyed"}', values: '1x5 stale' }
      - { series: 'gridspace_space_leader{space="leaderless",instance="elm"}', values: '0x400' }
      - { series: 'gridspace_space_leader{space="healthy",instance="elm"}', values: '0x400' }
      - { series: 'gridspace_certificate_expiry_timestamp_seconds{instance="attic"}', values: '2592000x400' }
      - { series: 'gridspace_first_certificate_expiry_timestamp_seconds{instance="attic"}', values: '900000x400' }
    promql_expr_test:
      - expr: count by (alertname, space) (ALERTS{alertstate="firing"})
        eval_time: 1h
        exp_samples:
          - { labels: '{alertname="GridspaceSpaceDown",space="dead"}', value: 1 }
          - { labels: '{alertname="GridspaceSpaceDown",space="leaderless"}', value: 1 }
      - expr: count by (alertname, space) (ALERTS{alertstate="firing"})
        eval_time: 25h
        exp_samples:
          - { labels: '{alertname="GridspaceSpaceDown",space="dead"}', value: 1 }
          - { labels: '{alertname="GridspaceSpaceDown",space="leaderless"}', value: 1 }
          - { labels: '{alertname="GridspaceMachineCertificateNotRenewed"}', value: 1 }
