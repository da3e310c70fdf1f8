<script lang="ts">
  import { ofJob } from '../lib/api';
  import { Poll } from '../lib/poll.svelte';
  import type { SlowTask, Timings } from '../lib/timings';
  import { duration } from '../lib/words';

  /** Shows where the tasks are that have been running for unusually long. Asks for nothing while there are none. */
  let { job, timings, slowMillis }: { job: string; timings: Timings; slowMillis: number } = $props();

  interface Location {
    task: number;
    frame: string;
    calls: string;
    stack: string;
    threads: string;
  }
  interface Stacks {
    stacks: Location[];
    ageMillis: number;
    missing: string;
  }

  const MAX_SHOWN: number = 3;
  /** The run time from which a task is shown even if too few have finished to call it a straggler. */
  const LONG_MILLIS: number = 10_000;

  let limit: number = $derived(Math.min(slowMillis, Math.max(LONG_MILLIS, 4 * timings.durations.medianMillis)));
  let slow: SlowTask[] = $derived(
    timings.slowest
      .filter((each) => each.outcome === 'running' && each.runMillis > limit)
      .filter((each, at, all) => all.findIndex(({ task }) => task === each.task) === at)
      .slice(0, MAX_SHOWN),
  );
  /** Half of the shortest run time, rounded down to a power of two so that the path rarely changes. */
  let seconds: number = $derived(2 ** Math.max(0, Math.floor(Math.log2((slow.at(-1)?.runMillis ?? 0) / 2000))));
  const poll: Poll<Stacks> = new Poll(() => (slow.length > 0 ? ofJob(job, `/stacks?seconds=${seconds}`) : null));

  /** The last stack of each task stays on the page until the next one arrives. */
  let known: Record<number, Location & { at: number }> = $state({});
  $effect((): void => {
    const at: number = poll.at - (poll.value?.ageMillis ?? 0);
    for (const each of poll.value?.stacks ?? []) {
      known[each.task] = { ...each, at };
    }
  });
</script>

{#if slow.length > 0}
  <section class="card stragglers">
    <header><h2>Where the slow {slow.length > 1 ? 'tasks are' : 'task is'}</h2></header>
    {#each slow as each (each.task)}
      {const place = $derived(known[each.task])}
      <article>
        <p>
          <b class="mono"><bdi>{timings.names[each.task] ?? `task ${each.task}`}</bdi></b>
          <span class="dim">has been running on <bdi>{each.machine}</bdi> for {duration(each.runMillis)}.</span>
        </p>
        {#if place}
          <div class="listing mono">
            <p>
              {#if place.frame}<b>{place.frame}</b>{:else}None of your Java code is running.{/if}
              {#if place.calls}<span class="dim">{place.frame ? 'calls' : 'The thread is in'} {place.calls}</span>{/if}
            </p>
            <p class="dim">{place.stack}</p>
          </div>
          <details>
            <summary class="faint">
              All frames and threads, as of {new Date(place.at).toLocaleTimeString()}
            </summary>
            <pre class="listing mono">{place.threads}</pre>
          </details>
        {:else}
          <p class="faint">{poll.problem?.message ?? (poll.value?.missing || 'Asking for its stack …')}</p>
        {/if}
      </article>
    {/each}
  </section>
{/if}

<style>
  article {
    display: grid;
    gap: 6px;
    padding: 10px 14px;
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  div.listing {
    max-height: 200px;
    overflow: auto;
    white-space: normal;
  }
  div.listing p:last-child {
    white-space: pre-wrap;
  }
  summary {
    font-size: 11.5px;
    cursor: pointer;
  }
  pre {
    margin-top: 6px;
  }
</style>
