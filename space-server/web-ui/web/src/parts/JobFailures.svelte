<script lang="ts">
  import { ofJob } from '../lib/api';
  import { Poll } from '../lib/poll.svelte';
  import type { Failures } from '../lib/timings';
  import { count } from '../lib/words';
  import Notes from './Notes.svelte';

  /** Lists the failed attempts of a job by cause, each cause with one stack trace. */
  let { job, pause }: { job: string; pause: number } = $props();

  const failures: Poll<Failures> = new Poll(
    () => ofJob(job, '/failures'),
    () => pause,
  );

  function expandIf(details: HTMLDetailsElement, isFirst: boolean): void {
    details.open = isFirst; // only initially, so that an update does not undo the user's choice
  }
</script>

<section class="card">
  <header><h2>Failures</h2></header>
  {#each failures.value?.groups ?? [] as group, at (at)}
    <details class="failure" {@attach (details) => expandIf(details, at === 0)}>
      <summary>
        <b>{count(group.count)} × {group.cause}</b>
        <span class="dim">{group.message}</span>
      </summary>
      <p class="faint">
        {group.count > group.names.length ? 'First in' : 'In'}
        {#each group.names as name, at (at)}{at > 0 ? ', ' : ''}<bdi class="mono">{name}</bdi>{/each}.
        {#if group.machines.length > 0}On {group.machines.join(', ')}.{/if}
      </p>
      {#if group.trace}<pre class="listing mono">{group.trace}</pre>{/if}
    </details>
  {:else}
    {#if failures.value}
      <p class="empty">No failures were recorded. They would appear here by cause, with stack traces.</p>
    {/if}
  {/each}
  <Notes notes={failures.value?.notes} problem={failures.problem} />
</section>

<style>
  details {
    padding: 9px 14px;
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  summary {
    cursor: pointer;
  }
  bdi {
    color: var(--text);
  }

  details p {
    margin: 4px 0 6px;
    font-size: 11.5px;
  }
</style>
