<script lang="ts">
  import { address } from '../lib/place.svelte';
  import type { Transaction } from '../lib/types';
  import { time, whereabouts } from '../lib/words';
  import Abort from './Abort.svelte';

  /** Lists the transactions that have held entries for some time. */
  let { space, all }: { space: string; all: Transaction[] } = $props();

  let aborted: string[] = $state.raw([]);
  let open: Transaction[] = $derived(all.filter((each) => !aborted.includes(each.transaction)));
</script>

{#if open.length > 0}
  <section class="card" aria-label="Transactions that hold entries">
    <header><h2>Transactions that hold entries</h2></header>
    {#each open as each (each.transaction)}
      <div>
        <i class="dot {each.holder.connected ? 'warn' : 'bad'}"></i>
        <p class="grow">
          <bdi><b>{each.holder.name}</b>{whereabouts(each.holder)}</bdi>: {each.holder.life}.
          <span class="dim">
            It {each.does}{each.sinceMillis < 0 ? '' : `, and started ${time(each.sinceMillis)} ago`}; {time(
              each.leftMillis,
            )}
            left at most.
          </span>
        </p>
        {#if each.entry > 0}
          <a class="link" href={address(space, 'entries', `#${each.entry}`)}>{each.name} #{each.entry}</a>
        {/if}
        <Abort
          {space}
          transaction={each.transaction}
          who={each.holder.name}
          done={() => (aborted = [...aborted, each.transaction])}
        />
      </div>
    {/each}
  </section>
{/if}

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: 6px 11px;
    align-items: baseline;
    padding: 9px 14px;
    border-top: 1px solid var(--line);
  }
  p {
    min-width: 200px;
    overflow-wrap: anywhere;
  }
  b {
    font-weight: 600;
  }
</style>
