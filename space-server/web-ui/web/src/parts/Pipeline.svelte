<script lang="ts">
  import { briefOf, markOf } from '../lib/account';
  import { type Arrow, arrowsOf, draw, type Drawing, LEAST_ZOOM } from '../lib/pipeline';
  import { address } from '../lib/place.svelte';
  import type { Alert, Queue } from '../lib/types';
  import { rate } from '../lib/words';

  /** Draws which programs and commits write each class, with rates on the arrows and backlogs on the classes. */
  let { space, queues, problems }: { space: string; queues: Queue[]; problems: Alert[] } = $props();

  const id: string = $props.id();
  let width: number = $state(0);
  let shape = $derived(arrowsOf(queues));
  /** Changes only with the shape, so that new figures cause no new layout. */
  let arrows: string = $derived(JSON.stringify(shape.arrows));
  let drawing: Drawing | null = $derived(
    width > 0 && arrows !== '[]' ? draw(JSON.parse(arrows) as Arrow[], width) : null,
  );

  function queueOf(className: string): Queue | undefined {
    return queues.find((queue) => queue.className === className);
  }

  function rateOf({ from, to }: Arrow): number {
    const sources: Queue['sources'] = queueOf(to.name)?.sources ?? [];
    return sources.find((source) => source.name === from.name && source.program === from.isProgram)?.rate ?? -1;
  }
</script>

<div class="pipeline" bind:clientWidth={width}>
  {#if drawing}
    <div
      role="group"
      aria-label="Pipeline"
      style:width="{drawing.width}px"
      style:height="{drawing.height}px"
      style:zoom={Math.max(LEAST_ZOOM, Math.min(1, (width - 1) / drawing.width))}
    >
      <svg width={drawing.width} height={drawing.height} aria-hidden="true">
        <marker {id} viewBox="0 0 8 8" refX="8" refY="4" markerWidth="6" markerHeight="6" orient="auto">
          <path class="head" d="M0 0 8 4 0 8z" />
        </marker>
        {#each drawing.arrows as arrow, at (at)}
          <path class={{ idle: rateOf(arrow) <= 0 }} d={arrow.path} marker-end="url(#{id})" />
        {/each}
      </svg>
      {#each drawing.boxes as box, at (at)}
        {const queue = $derived(box.isProgram ? undefined : queueOf(box.name))}
        <div
          class="place"
          style:left="{box.x}px"
          style:top="{box.y}px"
          style:width="{box.width}px"
          style:height="{box.height}px"
        >
          {#if queue}
            {const mark = $derived(markOf(queue, problems))}
            <a class="class {mark?.level}" href={address(space, 'queue', queue.className)} title={queue.className}>
              <b class="cut">{queue.name}</b>
              <span class="num cut">{briefOf(queue)}</span>
              {#if mark}<span class="mark">{mark.words}</span>{/if}
            </a>
          {:else}
            <span class="program cut dim" title="The program {box.name}">{box.name}</span>
          {/if}
        </div>
      {/each}
      {#each drawing.arrows as arrow, at (at)}
        {#if rateOf(arrow) > 0}
          <span class="rate num" style:left="{arrow.x}px" style:top="{arrow.y}px">
            <span class="sr">From {arrow.from.name} to {arrow.to.name}:</span>{rate(rateOf(arrow))}/s
          </span>
        {/if}
      {/each}
    </div>
  {/if}
</div>
{#if drawing && !shape.isComplete}<p class="note">The drawing leaves out some classes or programs.</p>{/if}

<style>
  .pipeline {
    margin: -8px 14px 0;
    overflow: auto hidden;
  }
  .pipeline > div {
    position: relative;
    margin: 0 auto;
  }
  svg {
    overflow: visible;
  }
  path {
    fill: none;
    stroke: var(--gray);
    stroke-width: 1.3;
  }
  .idle {
    stroke-dasharray: 3 3;
  }
  .head {
    fill: var(--gray);
    stroke: none;
  }
  .place,
  .rate {
    position: absolute;
  }
  .class,
  .program {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: center;
    height: 100%;
    padding: 0 5px 0 8px;
    border: 1px solid var(--line2);
    border-radius: 7px;
    background: var(--bg);
    line-height: 1.25;
  }
  .program {
    display: block;
    padding: 0 8px;
    border-radius: 13px;
    line-height: 24px;
    text-align: center;
  }
  .class:hover {
    border-color: var(--accent);
  }
  .class span,
  .rate {
    color: var(--dim);
    font-size: 11.5px;
  }
  .warn {
    border-color: var(--amber);
    background: var(--warn-bg);
  }
  .bad {
    border-color: var(--red);
    background: var(--bad-bg);
  }
  .class .mark {
    position: absolute;
    top: -9px;
    left: 6px;
    padding: 1px 6px;
    border-radius: 8px;
    background: var(--warn);
    color: var(--panel);
    font-size: 10.5px;
    font-weight: 620;
    white-space: nowrap;
  }
  .bad .mark {
    background: var(--bad);
  }
  .rate {
    padding: 0 3px;
    background: var(--panel);
    white-space: nowrap;
    transform: translate(-50%, -50%);
  }
</style>
