<script lang="ts">
  import { get } from '../lib/api';
  import type { Share } from '../lib/types';
  import { time } from '../lib/words';

  let { now }: { now: number } = $props();

  const EVERY: number = 3_000;
  const MOST: number = 8;
  let shares: Share[] = $state.raw([]);
  let round: number = $derived(Math.floor(now / EVERY));

  $effect((): void => {
    void round;
    void get<{ shares: Share[] }>('/api/shares').then(
      (found: { shares: Share[] }): void => {
        shares = found.shares;
      },
      (): void => {}, // what was shown stays
    );
  });
</script>

{#if shares.length > 0}
  <section class="card">
    <header><h2>Who has used the grid’s workers</h2></header>
    <table>
      <thead class="sr">
        <tr><th>Owner</th><th>Weight</th><th>Is owed</th><th>Part of late</th><th>Processor time in all</th></tr>
      </thead>
      <tbody>
        {#each shares.slice(0, MOST) as each, at (at)}
          <tr>
            <td class="cut" title={each.owner}><b>{each.owner}</b></td>
            <td class="dim wide">{each.weight > 0 ? `weight ${each.weight}` : ''}</td>
            <td class="right num">{each.owedMillis > 0 ? `is owed ${time(each.owedMillis)}` : ''}</td>
            <td class="right num">{each.percent} % of late</td>
            <td class="right num dim wide">{time(each.totalMillis)} in all</td>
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
