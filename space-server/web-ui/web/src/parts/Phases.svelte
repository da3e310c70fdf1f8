<script lang="ts">
  import { total } from '../lib/grid';
  import { PHASES, type Timings } from '../lib/timings';
  import { bytes, counted, duration } from '../lib/words';

  /** Shows how the time that a job has spent in slots divides into phases. */
  let { timings }: { timings: Timings } = $props();

  let all: number = $derived(total([...PHASES], ({ key }) => timings.phases[key]) || 1);
  let others: string[] = $derived(
    [
      timings.phases.waitMillis < 0 ? '' : `Waiting for a slot: ${duration(timings.phases.waitMillis)}`,
      timings.cpuMillis < 0 ? '' : `CPU time: ${duration(timings.cpuMillis)}`,
      timings.peakMemoryBytes <= 0 ? '' : `Peak memory: ${bytes(timings.peakMemoryBytes)}`,
    ].filter(Boolean),
  );
</script>

<section class="card phases">
  <header>
    <h2 class="grow">Time per phase</h2>
    <span class="faint">sum of {counted(timings.attempts, 'attempt')}</span>
  </header>
  <div class="rows num">
    {#each PHASES as { name, key, color } (key)}
      {const millis = $derived(Math.max(0, timings.phases[key]))}
      <span>{name}</span>
      <span class="track"><i style:width="{(100 * millis) / all}%" style:background="var(--{color})"></i></span>
      <span class="right">{duration(millis)}</span>
      <span class="right dim">{Math.round((100 * millis) / all)} %</span>
    {/each}
  </div>
  <p class="note">{others.join(' · ')}</p>
</section>

<style>
  .rows {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto auto;
    align-items: center;
    gap: 5px 14px;
    padding: 0 14px 10px;
  }
  .track {
    height: 8px;
    overflow: hidden;
    border-radius: 4px;
    background: var(--sunk);
  }
  i {
    display: block;
    height: 100%;
  }
</style>
