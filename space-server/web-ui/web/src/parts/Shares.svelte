<script lang="ts">
  import { get } from '../lib/api';
  import type { OwnerShare } from '../lib/types';
  import { time } from '../lib/words';

  let { now }: { now: number } = $props();

  const EVERY: number = 3_000;
  const MOST: number = 8;
  let shares: OwnerShare[] = $state.raw([]);
  let round: number = $derived(Math.floor(now / EVERY));

  $effect((): void => {
    void round;
    void get<{ shares: OwnerShare[] }>('/api/shares').then(
      (found: { shares: OwnerShare[] }): void => {
        shares = found.shares;
      },
      (): void => {}, // keep the previous data
    );
  });
</script>

{#if shares.length > 0}
  <section class="card">
    <header><h2>Worker usage by owner</h2></header>
    <table>
      <thead class="sr">
        <tr><th>Owner</th><th>Weight</th><th>Time owed</th><th>Recent share</th><th>Total CPU time</th></tr>
      </thead>
      <tbody>
        {#each shares.slice(0, MOST) as each, at (at)}
          <tr>
            <td class="cut" title={each.owner}><b>{each.owner}</b></td>
            <td class="dim wide">{each.weight > 0 ? `weight ${each.weight}` : ''}</td>
            <td class="right num">{each.owedMillis > 0 ? `is owed ${time(each.owedMillis)}` : ''}</td>
            <td class="right num">{each.percent} % recently</td>
            <td class="right num dim wide">{time(each.totalMillis)} in total</td>
          </tr>
        {/each}
      </tbody>
    </table>
  </section>
{/if}

<style>
  b {
    font-weight: 600;
  }
  td {
    padding: 6px 14px;
  }
</style>
