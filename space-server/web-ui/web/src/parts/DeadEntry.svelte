<script lang="ts">
  import { get, of } from '../lib/api';
  import { address } from '../lib/place.svelte';
  import type { Line, Listing } from '../lib/types';
  import { counted, moment, quotedBlank } from '../lib/words';

  /** One dead entry with its time of death, its fields and its reason. */
  interface Props {
    space: string;
    className: string;
    entry: number;
    /** 0 if unknown. */
    diedMillis: number;
    /** The reason is left out if it equals this text. */
    cause: string;
  }
  let { space, className, entry, diedMillis, cause }: Props = $props();

  const MOST_FIELDS: number = 16;
  const MOST_CHARS: number = 80;
  let listing: Promise<Listing> = $derived(get<Listing>(of(space, `/entries/${entry}`)));

  function valueOf(line: Line, at: number): string {
    const value: Line['values'][number] | undefined = line.values[at];
    const text: string = value ? quotedBlank(value) || value.line || value.text : '';
    return text.length > MOST_CHARS ? `${text.slice(0, MOST_CHARS)}…` : text;
  }
</script>

<div class="entry">
  <p class="fields">
    <a class="link" href={address(space, 'entries', className, { entry })}>#{entry}</a>
    <span class="dim num">{diedMillis > 0 ? `died ${moment(diedMillis)}` : 'time of death unknown'}</span>
  </p>
  {#await listing then { fields, lines: [line] }}
    {#if line?.keeping === 'dead'}
      <p class="fields">
        {#each fields.slice(0, MOST_FIELDS) as field, at (at)}
          <span><bdi class="dim">{field.name}</bdi> <bdi class="mono">{valueOf(line, at)}</bdi></span>
        {/each}
        {#if fields.length > MOST_FIELDS}
          <span class="faint">and {counted(fields.length - MOST_FIELDS, 'more field')}</span>
        {/if}
      </p>
      {#if line.reason !== cause}<p class="dim"><bdi>{line.reason}</bdi></p>{/if}
    {:else}
      <p class="faint">The entry is no longer dead.</p>
    {/if}
  {:catch problem}
    <p class="faint">{(problem as Error).message}</p>
  {/await}
</div>

<style>
  .entry {
    margin-top: 6px;
    padding: 6px 9px;
    border-radius: 6px;
    background: var(--bg);
  }
  .fields {
    display: flex;
    flex-wrap: wrap;
    gap: 0 14px;
  }
</style>
