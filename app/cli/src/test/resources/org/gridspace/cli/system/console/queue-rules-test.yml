# A test of the manual's alert rules, for "promtool test rules".
rule_files: [rules.yml]
tests:
  - interval: 1m
    input_series:
      - { series: 'gridspace_class_problem{space="shop",class="Abandoned",cause="unwanted"}', values: '_x5 1x80' }
      - { series: 'gridspace_class_problem{space="shop",class="Wavering",cause="limit"}', values: '_x19 1 1 stale 1 1 stale 1 1 stale 1 1' }
      - { series: 'gridspace_class_problem{space="shop",class="Brief",cause="busy"}', values: '_x27 1 1 stale' }
      - { series: 'gridspace_class_problem{space="shop",class="Repaired",cause="failing"}', values: '1x20 stale' }
      - { series: 'gridspace_class_problem{space="shop",class="Large",cause="full"}', values: '_x28 1x10' }
      - { series: 'gridspace_class_consumers{space="shop",class="Healthy"}', values: '1x90' }
      - { series: 'gridspace_class_consumers{space="shop",class="OneLost"}', values: '2x15 1x75' }
      - { series: 'gridspace_class_consumers{space="shop",class="Redeployed"}', values: '2x5 3 3 2x15 1 1 2x60' }
      - { series: 'gridspace_space_replica_silence_seconds{space="shop"}', values: '0+60x90' }
      - { series: 'gridspace_space_replica_silence_seconds{space="restarted"}', values: '0x25 60 120 180 0x60' }
      - { series: 'up{job="gridspace",instance="attic"}', values: '1x20 0x70' }
      - { series: 'gridspace_space_up{space="shop"}', values: '1x20 stale' }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="GridspaceNotScraped",alertstate="firing"})
        eval_time: 29m
        exp_samples:
          - { labels: '{instance="attic"}', value: 1 }
      - expr: count by (space) (ALERTS{alertname="GridspaceReplicaSilent",alertstate="firing"})
        eval_time: 29m
        exp_samples:
          - { labels: '{space="shop"}', value: 1 }
      - expr: count by (alertname, class) (ALERTS{alertstate="firing",alertname!~"Gridspace(ReplicaSilent|NotScraped)"})
        eval_time: 29m
        exp_samples:
          - { labels: '{alertname="GridspaceQueueProblem",class="Abandoned"}', value: 1 }
          - { labels: '{alertname="GridspaceQueueProblem",class="Wavering"}', value: 1 }
          - { labels: '{alertname="GridspaceSpaceFull",class="Large"}', value: 1 }
          - { labels: '{alertname="GridspaceConsumerMissing",class="OneLost"}', value: 1 }
  - interval: 1m # unlike above, Prometheus reaches the console
    input_series:
      - { series: 'up{job="gridspace",instance="attic"}', values: '1x30' }
      - { series: 'gridspace_space_up{space="shop"}', values: '1x20 0x10' }
      - { series: 'gridspace_space_sessions_aside{space="mail"}', values: '0x15 1x15' }
      - { series: 'gridspace_space_sessions_aside{space="recovered"}', values: '0x15 1 1 0x12' }
      - { series: 'gridspace_space_missing_replicas{space="mail"}', values: '2x30' }
      - { series: 'gridspace_space_missing_replicas{space="recovered"}', values: '2x5 0x25' }
    promql_expr_test:
      - expr: count by (alertname, space) (ALERTS{alertstate="firing"})
        eval_time: 29m
        exp_samples:
          - { labels: '{alertname="GridspaceSpaceDown",space="shop"}', value: 1 }
          - { labels: '{alertname="GridspaceConsumerAside",space="mail"}', value: 1 }
          - { labels: '{alertname="GridspaceReplicasMissing",space="mail"}', value: 1 }
