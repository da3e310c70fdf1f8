<script lang="ts">
  import type { Grid, GridWorker } from '../lib/grid';
  import { bytes, counted, time } from '../lib/words';
  import Problems from '../parts/Problems.svelte';
  import Shares from '../parts/Shares.svelte';
  import Slots from '../parts/Slots.svelte';

  let { grid }: { grid: Grid } = $props();

  let problems = $derived(grid.problems.filter((problem) => problem.to === 'workers'));

  function levelOf(worker: GridWorker): string {
    const levels: Partial<Record<GridWorker['state'], string>> = { working: 'ok', paused: 'warn' };
    return worker.cause === 'silent' ? 'bad' : (levels[worker.state] ?? '');
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (the page has no links, and must scroll by keyboard) -->
<div class="page" role="region" aria-label="Workers" tabindex="0">
  {#if problems.length > 0}
    <Problems problems={problems.map((each) => ({ ...each, to: '' }))} />
  {/if}
  {#if grid.workers.length === 0}
    <p class="hint">
      No worker has joined the grid. Start one with <code class="mono">gridspace worker</code>, and it will appear here.
    </p>
  {:else}
    <section class="card">
      <table>
        <thead>
          <tr>
            <th>Machine</th><th class="wide">Owner</th><th>Busy slots</th><th>Processor</th><th class="wide">
              Memory
            </th><th class="wide">Sandbox</th><th>State</th>
          </tr>
        </thead>
        <tbody>
          {#each grid.workers as worker, at (at)}
            <tr class="worker">
              <td>
                <b>{worker.machine}</b>
                {#each worker.labels as label, place (place)}<span class="tag accent">{label}</span>{/each}
                <small>{worker.address.replace(/:\d+$/, '')}{worker.process && `, process ${worker.process}`}</small>
              </td>
              <td class="wide">
                {worker.owner || '–'}
                {#if !worker.acceptsAll}<small>accepts only some owners</small>{/if}
              </td>
              <td>
                <Slots {worker} />
                <small class="num">
                  {worker.busy < 0 || worker.state === 'gone' ? '–' : worker.busy} of {worker.slots}
                </small>
              </td>
              {#if worker.load}
                <td class="num load">
                  {worker.load.cpuPercent} %<small>of {counted(worker.load.cores, 'core')}</small>
                </td>
                <td class="num load wide">
                  {bytes(worker.load.usedBytes)}<small>of {bytes(worker.load.memoryBytes)}</small>
                </td>
              {:else}
                <td>–</td><td class="wide">–</td>
              {/if}
              <td class="wide">
                <span class={['tag', { warn: worker.missing !== '' }]}>{worker.sandbox || 'unknown'}</span>
                {#if worker.missing}<small>missing: {worker.missing}</small>{/if}
              </td>
              <td>
                <span class="tag {levelOf(worker)}">
                  {worker.state}{worker.goneMillis >= 0 ? ` for ${time(worker.goneMillis)}` : ''}
                </span>
                {#if worker.state === 'unknown'}<small>The console cannot see all tasks of the grid.</small>{/if}
                {#if worker.says}<small>{worker.says}</small>{/if}
              </td>
            </tr>
          {/each}
        </tbody>
      </table>
      <p class="note">
        A worker that has gone stays in this list for {time(grid.goneKeptMillis)}, or until it is restarted.
      </p>
    </section>
  {/if}
  <Shares now={grid.now} />
</div>

<style>
  .page {
    outline-offset: -2px;
  }
  td {
    max-width: 320px;
    overflow-wrap: anywhere;
  }
  .load {
    white-space: nowrap;
  }
  .accent {
    margin-left: 4px;
    white-space: normal;
  }
  small {
    display: block;
    margin-top: 2px;
    color: var(--faint);
    font-size: 11.5px;
  }
</style>
