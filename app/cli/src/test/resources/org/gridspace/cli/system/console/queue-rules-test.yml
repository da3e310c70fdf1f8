# A test of the manual's alert rules, for "promtool test rules".
rule_files: [rules.yml]
tests:
  - interval: 1m
    input_series:
      - { series: 'gridspace_class_entries{space="shop",class="Healthy",state="ready"}', values: '0 500 0 0 0 500 0 0 0 500 0 0 0 500 0 0 0 500 0 0 0 500 0 0 0 500 0 0 0 500 0 0 0 500 0 0 0 500 0 0 0 500 0 0 0 500 0 0 0 500 0 0 0 500 0 0 0 500 0 0 0 500 0 0 0 500 0 0 0 500 0 0 0 500 0 0 0 500 0 0 0 500 0 0 0 500 0 0 0' }
      - { series: 'gridspace_class_oldest_ready_age_seconds{space="shop",class="Healthy"}', values: '0 50 0 0 0 50 0 0 0 50 0 0 0 50 0 0 0 50 0 0 0 50 0 0 0 50 0 0 0 50 0 0 0 50 0 0 0 50 0 0 0 50 0 0 0 50 0 0 0 50 0 0 0 50 0 0 0 50 0 0 0 50 0 0 0 50 0 0 0 50 0 0 0 50 0 0 0 50 0 0 0 50 0 0 0 50 0 0 0' }
      - { series: 'gridspace_class_consumers{space="shop",class="Healthy"}', values: '1x90' }
      - { series: 'gridspace_class_events_total{space="shop",class="Healthy",event="finished"}', values: '0+125x90' }
      - { series: 'gridspace_class_events_total{space="shop",class="Healthy",event="failed"}', values: '0+5x90' }
      - { series: 'gridspace_class_events_total{space="shop",class="Healthy",event="died"}', values: '0x90' }
      - { series: 'gridspace_class_entries{space="shop",class="Data",state="ready"}', values: '0+100x90' }
      - { series: 'gridspace_class_oldest_ready_age_seconds{space="shop",class="Data"}', values: '0+60x90' }
      - { series: 'gridspace_class_consumers{space="shop",class="Data"}', values: '0x90' }
      - { series: 'gridspace_class_events_total{space="shop",class="Data",event="finished"}', values: '0x90' }
      - { series: 'gridspace_class_events_total{space="shop",class="Data",event="failed"}', values: '0x90' }
      - { series: 'gridspace_class_events_total{space="shop",class="Data",event="died"}', values: '0x90' }
      - { series: 'gridspace_class_entries{space="shop",class="Growing",state="ready"}', values: '0+1000x90' }
      - { series: 'gridspace_class_oldest_ready_age_seconds{space="shop",class="Growing"}', values: '0+30x90' }
      - { series: 'gridspace_class_consumers{space="shop",class="Growing"}', values: '1x90' }
      - { series: 'gridspace_class_events_total{space="shop",class="Growing",event="finished"}', values: '0+100x90' }
      - { series: 'gridspace_class_events_total{space="shop",class="Growing",event="failed"}', values: '0x90' }
      - { series: 'gridspace_class_events_total{space="shop",class="Growing",event="died"}', values: '0x90' }
      - { series: 'gridspace_class_entries{space="shop",class="Abandoned",state="ready"}', values: '9x90' }
      - { series: 'gridspace_class_oldest_ready_age_seconds{space="shop",class="Abandoned"}', values: '0+60x90' }
      - { series: 'gridspace_class_consumers{space="shop",class="Abandoned"}', values: '0x90' }
      - { series: 'gridspace_class_events_total{space="shop",class="Abandoned",event="finished"}', values: '0+100x5 500x85' }
      - { series: 'gridspace_class_events_total{space="shop",class="Abandoned",event="failed"}', values: '0x90' }
      - { series: 'gridspace_class_events_total{space="shop",class="Abandoned",event="died"}', values: '0x90' }
      - { series: 'gridspace_class_entries{space="shop",class="Failing",state="ready"}', values: '0x90' }
      - { series: 'gridspace_class_oldest_ready_age_seconds{space="shop",class="Failing"}', values: '0x90' }
      - { series: 'gridspace_class_consumers{space="shop",class="Failing"}', values: '1x90' }
      - { series: 'gridspace_class_events_total{space="shop",class="Failing",event="finished"}', values: '0+1x90' }
      - { series: 'gridspace_class_events_total{space="shop",class="Failing",event="failed"}', values: '0+100x90' }
      - { series: 'gridspace_class_events_total{space="shop",class="Failing",event="died"}', values: '0x90' }
      - { series: 'gridspace_class_entries{space="shop",class="Dying",state="ready"}', values: '0x90' }
      - { series: 'gridspace_class_oldest_ready_age_seconds{space="shop",class="Dying"}', values: '0x90' }
      - { series: 'gridspace_class_consumers{space="shop",class="Dying"}', values: '1x90' }
      - { series: 'gridspace_class_events_total{space="shop",class="Dying",event="finished"}', values: '0+100x90' }
      - { series: 'gridspace_class_events_total{space="shop",class="Dying",event="failed"}', values: '0+5x90' }
      - { series: 'gridspace_class_events_total{space="shop",class="Dying",event="died"}', values: '0+1x90' }
      - { series: 'gridspace_class_entries{space="shop",class="DiedUnseen",state="dead"}', values: '_x9 3x80' }
      - { series: 'gridspace_class_consumers{space="shop",class="OneLost"}', values: '2x15 1x75' }
      - { series: 'gridspace_class_consumers{space="shop",class="Redeployed"}', values: '2x5 3 3 2x15 1 1 2x60' }
      - { series: 'gridspace_space_replica_silence_seconds{space="shop"}', values: '0+60x90' }
      - { series: 'gridspace_space_replica_silence_seconds{space="restarted"}', values: '0x25 60 120 180 0x60' }
      - { series: 'up{job="gridspace",instance="attic"}', values: '1x20 0x70' }
      - { series: 'gridspace_space_up{space="shop"}', values: '1x20 stale' }
      - { series: 'gridspace_class_most_returns{space="shop",class="Stuck"}', values: '0+1x90' }
      - { series: 'gridspace_class_most_returns{space="shop",class="Healthy"}', values: '2x90' }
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
          - { labels: '{alertname="GridspaceBacklogGrowing",class="Growing"}', value: 1 }
          - { labels: '{alertname="GridspaceEntriesWaiting",class="Abandoned"}', value: 1 }
          - { labels: '{alertname="GridspaceConsumersFailing",class="Failing"}', value: 1 }
          - { labels: '{alertname="GridspaceConsumerMissing",class="OneLost"}', value: 1 }
          - { labels: '{alertname="GridspaceEntriesDied",class="Dying"}', value: 1 }
          - { labels: '{alertname="GridspaceEntriesDied",class="DiedUnseen"}', value: 1 }
          - { labels: '{alertname="GridspaceEntryKeepsReturning",class="Stuck"}', value: 1 }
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
