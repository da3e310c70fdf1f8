<script lang="ts">
  import { get } from '../lib/api';
  import type { OwnerRecord, OwnerShare } from '../lib/types';
  import { count, time } from '../lib/words';

  interface Owners {
    shares: OwnerShare[];
    records: OwnerRecord[];
  }

  let { now }: { now: number } = $props();

  const EVERY: number = 3_000;
  const MOST: number = 8;
  let shares: OwnerShare[] = $state.raw([]);
  let records: OwnerRecord[] = $state.raw([]);
  let round: number = $derived(Math.floor(now / EVERY));

  $effect((): void => {
    void round;
    void get<Owners>('/api/shares').then(
      (found: Owners): void => {
        shares = found.shares;
        records = found.records.sort(
          (a: OwnerRecord, b: OwnerRecord): number =>
            Number(b.excluded) - Number(a.excluded) || b.outvoted - a.outvoted || b.agreed - a.agreed,
        );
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

{#if records.length > 0}
  <section class="card">
    <header><h2>Results by owner</h2></header>
    <table>
      <thead class="sr">
        <tr><th>Owner</th><th>Exclusion</th><th>Agreed</th><th>Outvoted</th></tr>
      </thead>
      <tbody>
        {#each records.slice(0, MOST) as each (each.owner)}
          <tr>
            <td class="cut" title={each.owner}><b>{each.owner}</b></td>
            <td><b>{each.excluded ? 'excluded' : ''}</b></td>
            <td class="right num">{count(each.agreed)} agreed</td>
            <td class="right num">{count(each.outvoted)} outvoted</td>
          </tr>
        {/each}
      </tbody>
    </table>
    {#each records.slice(0, MOST).filter((each: OwnerRecord): boolean => each.says !== '') as each (each.owner)}
      <p>
        {#each each.says.split('`') as piece, at (at)}
          {#if at % 2 === 1}<code class="mono">{piece}</code>{:else}{piece}{/if}
        {/each}
      </p>
    {/each}
    <p class="dim">
      Recorded on this machine under quorums. The counts are rounded, and halve every week.
      {#if records.length > MOST}<code class="mono">gridspace shares</code> lists all {count(records.length)} owners.{/if}
    </p>
  </section>
{/if}

<style>
  b {
    font-weight: 600;
  }
  p {
    margin: 0;
  }
  td,
  p {
    padding: 6px 14px;
  }
</style>
