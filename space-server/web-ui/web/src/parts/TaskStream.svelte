<script lang="ts">
  import { ofJob } from '../lib/api';
  import { Poll } from '../lib/poll.svelte';
  import { arrange, labelWidth, laneCount, type Layout, scaled, within } from '../lib/stream-layout';
  import { PHASES, type Span, type Stream } from '../lib/timings';
  import { count } from '../lib/words';
  import Icon from './Icon.svelte';
  import Notes from './Notes.svelte';
  import StreamCanvas from './StreamCanvas.svelte';
  import StreamTable from './StreamTable.svelte';

  /**
   * Shows which slot ran which task when. The page holds two responses at most: the whole job in coarse bars, and the
   * last view in detail. A new view is drawn from these at once, and fetched when it has stopped changing.
   */
  let {
    job,
    pause,
    slowMillis,
    names,
  }: { job: string; names: Record<number, string>; pause: number; slowMillis: number } = $props();

  const DEBOUNCE_MILLIS: number = 150;
  const MINUTE: number = 60_000;
  /** The console merges bars that are narrower than this many pixels. */
  const NARROWEST_BAR: number = 3;
  /** About as many bars as a browser without a GPU paints in a frame. With many slots, wider bars are merged too. */
  const BARS_PER_FRAME: number = 6000;

  let card: HTMLElement | undefined = $state();
  let width: number = $state(0);
  /** The view that the user has chosen; null for the whole job. */
  let zoom = $state.raw<Span | 'last minute' | null>(null);
  /** The first worker of the current page of workers, preceded by those of the earlier pages. */
  let firstWorkers: number[] = $state.raw([0]);
  let detailQuery = $state<string | null>(null);

  /** The resolution to request. Rounded, so that a resized window or a new worker rarely causes a request. */
  let pixels: number = $derived.by((): number => {
    const lanes: number = whole.latest ? laneCount(whole.latest) : 1;
    const most: number = Math.min((width - labelWidth(width)) / NARROWEST_BAR, BARS_PER_FRAME / Math.max(1, lanes));
    return 25 * Math.max(1, Math.round(most / 25));
  });
  let path: string = $derived(ofJob(job, `/stream?pixels=${pixels}&firstWorker=${firstWorkers.at(-1)}`));
  const whole: Poll<Stream> = new Poll(
    () => (width > 0 ? path : null),
    () => pause,
  );
  const detail: Poll<Stream> = new Poll(
    () => detailQuery && path + detailQuery,
    () => 2 * pause,
  );

  let stream: Stream | null = $derived(whole.latest);
  let extent: Span = $derived({ from: stream?.start ?? 0, to: Math.max(stream?.end ?? 0, (stream?.start ?? 0) + 1) });
  let zoomed: Span | null = $derived(zoom === 'last minute' ? within(extent, extent.to - MINUTE, MINUTE) : zoom);
  let view: Span = $derived(zoomed ?? extent);
  let finer: Stream | null = $derived(zoomed && detail.latest);
  let layout: Layout | null = $derived(stream?.workers.length ? arrange(stream, finer, view, width) : null);
  let wantedQuery: string | null = $derived(zoomed && `&from=${zoomed.from.toFixed(3)}&to=${zoomed.to.toFixed(3)}`);
  let lastWorker: number = $derived(stream ? stream.firstWorker + stream.workers.length : 0);

  $effect(() => {
    const query: string | null = wantedQuery;
    const timer: number = window.setTimeout(() => (detailQuery = query), DEBOUNCE_MILLIS);
    return (): void => clearTimeout(timer);
  });

  function barsOf(response: Stream | null): number {
    return (response?.workers ?? []).flatMap((worker) => worker.lanes).reduce((sum, lane) => sum + lane.bars.length, 0);
  }

  function scale(factor: number, share: number = 0.5): void {
    zoom = scaled(extent, view, factor, share);
  }

  /** Moves the view by a share of its width. */
  function move(share: number): void {
    zoom = within(extent, view.from + share * (view.to - view.from), view.to - view.from);
  }

  /** Scrolls to the stream and shows a span with a margin on both sides. */
  export function reveal({ from, to }: Span): void {
    zoom = within(extent, from - (to - from) / 2, 2 * (to - from));
    card?.scrollIntoView({ block: 'nearest' });
  }
</script>

{#snippet button(icon: string, label: string, act: () => void, disabled: boolean)}
  <button class="btn square" aria-label={label} title={label} onclick={act} {disabled}><Icon name={icon} /></button>
{/snippet}

<section class="card stream" bind:this={card}>
  <header>
    <h2>Task stream</h2>
    {#if layout}
      <div class="legend">
        {#each PHASES as { name, color } (name)}<span style:--color="var(--{color})">{name}</span>{/each}
        {#if slowMillis < Infinity}<span style:--color="var(--amber)">slow</span>{/if}
        <span style:--color="var(--red)">failed or lost</span>
      </div>
      <div class="row tools">
        {@render button('left', 'Earlier', () => move(-0.5), view.from <= extent.from)}
        {@render button('right', 'Later', () => move(0.5), view.to >= extent.to)}
        {@render button('minus', 'Zoom out', () => scale(2), zoomed === null)}
        {@render button('plus', 'Zoom in', () => scale(0.5), false)}
        <button class="btn" aria-pressed={zoom === null} onclick={() => (zoom = null)}>All</button>
        {#if extent.to - extent.from > MINUTE}
          <button class="btn" aria-pressed={zoom === 'last minute'} onclick={() => (zoom = 'last minute')}>
            Last minute
          </button>
        {/if}
      </div>
    {/if}
  </header>
  <div class="plot" bind:clientWidth={width}>
    {#if layout}
      <StreamCanvas
        {layout}
        {extent}
        {slowMillis}
        {names}
        bars={barsOf(stream) + barsOf(detail.latest)}
        {scale}
        {move}
        reset={() => (zoom = null)}
      />
    {/if}
  </div>
  {#if stream && (firstWorkers.length > 1 || lastWorker < stream.workerCount)}
    <div class="row paging dim">
      {@render button(
        'left',
        'Previous workers',
        () => (firstWorkers = firstWorkers.slice(0, -1)),
        firstWorkers.length === 1,
      )}
      {@render button(
        'right',
        'Next workers',
        () => (firstWorkers = [...firstWorkers, lastWorker]),
        lastWorker >= stream.workerCount,
      )}
      Workers {count(stream.firstWorker + 1)} to {count(lastWorker)} of {count(stream.workerCount)}
    </div>
  {/if}
  {#if layout}
    <StreamTable {layout} />
  {:else if stream}
    <p class="empty">Each task appears here as a bar when a worker starts it.</p>
  {/if}
  <Notes notes={(finer ?? stream)?.notes} problem={whole.problem ?? detail.problem} />
</section>

<style>
  header {
    flex-wrap: wrap;
    gap: 8px 12px;
  }
  .tools {
    gap: 4px;
    margin-left: auto;
  }
  .square {
    padding: 5px;
  }
  [aria-pressed='true'] {
    border-color: var(--accent);
    background: var(--accent-bg);
    color: var(--accent);
  }
  .plot {
    margin: 0 14px 4px;
  }
  .paging {
    padding: 0 14px 10px;
  }
</style>
