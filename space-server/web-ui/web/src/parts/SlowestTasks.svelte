<script lang="ts">
  import type { SlowTask, Span } from '../lib/timings';
  import { bytes, duration } from '../lib/words';

  /** Lists the tasks with the longest run times. Each can be shown in the task stream. */
  let { tasks, names, show }: { tasks: SlowTask[]; names: Record<number, string>; show: (span: Span) => void } =
    $props();

  const OUTCOMES: Record<string, string> = { failed: 'bad', lost: 'bad', running: 'accent' };
</script>

<section class="card slowest">
  <header><h2>Slowest tasks</h2></header>
  {#if tasks.length === 0}
    <p class="empty">The slowest tasks appear when workers have reported their timings.</p>
  {:else}
    <table class="num">
      <thead>
        <tr>
          <th>Work</th><th class="right wide">Task</th><th>Machine</th><th class="right wide">CPU time</th><th
            class="right wide"
          >
            Memory
          </th>
          <th class="right">Run time</th>
        </tr>
      </thead>
      <tbody>
        {#each tasks as each, at (at)}
          <tr>
            <td class="work">
              <button
                class="link mono"
                title="Show in the task stream"
                onclick={() => show({ from: each.start, to: each.start + each.runMillis })}
              >
                <bdi>{names[each.task] ?? `task ${each.task}`}</bdi>
              </button>
              {#if each.outcome !== 'returned'}
                <span class="tag {OUTCOMES[each.outcome] ?? ''}">{each.outcome}</span>
              {/if}
            </td>
            <td class="right dim wide">{each.task}</td>
            <td class="cut machine" title={each.machine}>{each.machine}</td>
            <td class="right dim wide">{each.cpuMillis < 0 ? '–' : duration(each.cpuMillis)}</td>
            <td class="right dim wide">{each.peakMemoryBytes <= 0 ? '–' : bytes(each.peakMemoryBytes)}</td>
            <td class="right">{duration(each.runMillis)}</td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
</section>

<style>
  td {
    padding-block: 5px;
    white-space: nowrap;
  }
  .work {
    width: 55%;
    white-space: normal;
  }

  .work button {
    text-align: left;
    white-space: normal;
    overflow-wrap: anywhere;
  }

  .machine {
    width: 20%;
    max-width: 0;
  }
</style>
