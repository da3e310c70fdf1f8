<script lang="ts">
  import { total } from '../lib/grid';
  import { type Layout, position, type Row, visibleBars } from '../lib/stream-layout';
  import { type Bar, FAILED, PHASES } from '../lib/timings';
  import { count } from '../lib/words';

  /** The text alternative of the task stream: what each worker did in the visible part. */
  let { layout }: { layout: Layout } = $props();

  let open: boolean = $state(false);

  function barsOf(row: Row): Bar[] {
    return row.lanes.flatMap((lane) => lane.pieces).flatMap(visibleBars);
  }

  /** Returns the time for which a bar kept its slot busy within the view. */
  function busyMillis(bar: Bar): number {
    const [start, end, , attempts] = bar;
    const visible: number = Math.min(end, layout.view.to) - Math.max(start, layout.view.from);
    return attempts > 1
      ? visible * Math.min(1, total([...PHASES], ({ index }) => bar[index]) / (end - start || 1))
      : visible;
  }

  function eventsOf({ worker }: Row, bars: Bar[]): string {
    const failed: string = bars.some((bar) => bar[2] === FAILED) ? 'Tasks failed. ' : '';
    return failed + (worker.lostAt === null ? '' : `Lost at ${position(worker.lostAt, 1000)}.`);
  }
</script>

<div class="row note">
  <span class="grow wide">
    Ctrl + wheel zooms, and dragging moves. Pale bars are unfinished tasks, or gaps between merged ones.
  </span>
  <button class="link" aria-expanded={open} onclick={() => (open = !open)}>
    {open ? 'Hide table' : 'Show as table'}
  </button>
</div>
{#if open}
  <table class="num">
    <caption class="sr">The visible part of the task stream by worker. The numbers are approximate.</caption>
    <thead>
      <tr>
        <th>Machine</th><th class="right">Slots</th><th class="right">Attempts</th><th class="right">Busy</th><th
          class="wide"
        >
          Events
        </th>
      </tr>
    </thead>
    <tbody>
      {#each layout.rows as row, at (at)}
        {const bars = $derived(barsOf(row))}
        {const available = $derived(Math.max(1, row.lanes.length) * (layout.view.to - layout.view.from))}
        <tr>
          <td class="machine">{row.worker.machine}</td>
          <td class="right">{row.lanes.length}</td>
          <td class="right">{count(total(bars, (bar) => bar[3]))}</td>
          <td class="right">{Math.min(100, Math.round((100 * total(bars, busyMillis)) / available))} %</td>
          <td class="dim wide">{eventsOf(row, bars)}</td>
        </tr>
      {/each}
    </tbody>
  </table>
{/if}

<style>
  .machine {
    overflow-wrap: anywhere;
  }
</style>
