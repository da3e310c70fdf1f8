<script lang="ts" module>
  /** The states of tasks in the order of the bar, with their color variables. Waiting tasks are the empty rest. */
  export const STATES = [
    { name: 'reused', label: 'reused', color: 'c2' },
    { name: 'computed', label: 'done', color: 'c1' },
    { name: 'failed', label: 'failed', color: 'red' },
    { name: 'cancelled', label: 'cancelled', color: 'gray' },
    { name: 'running', label: 'running', color: 'pale' },
  ] as const;
</script>

<script lang="ts">
  import { type Job, workOf } from '../lib/grid';

  /** Shows the work of a job by state, if its total is known. The same numbers always appear as text beside it. */
  let { job, reused = 0 }: { job: Job; reused?: number } = $props();

  const work: ReturnType<typeof workOf> = $derived(workOf(job, reused));
</script>

<div aria-hidden="true">
  {#each STATES.filter(({ name }) => work.totalKnown && work[name] > 0) as { name, color } (name)}
    <i style:width="{(100 * work[name]) / Math.max(1, work.total)}%" style:background="var(--{color})"></i>
  {/each}
</div>

<style>
  div {
    display: flex;
    gap: 1px;
    height: 9px;
    overflow: hidden;
    border-radius: 5px;
    background: var(--line);
  }
  i {
    min-width: 3px;
  }
</style>
