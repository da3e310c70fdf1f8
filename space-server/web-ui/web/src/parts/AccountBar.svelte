<script lang="ts">
  import { paintOf, sizeOf, wordsOf } from '../lib/account';
  import type { Share } from '../lib/types';

  /** Shows the share of each state in a queue. The same numbers always appear as text nearby. */
  let { states, height }: { states: Share[]; height: number } = $props();
</script>

<span class={['bar', { none: states.length === 0 }]} style:height="{height}px" aria-hidden="true">
  {#each states as share, at (at)}
    <i style:flex-grow={share.count} style:background={paintOf(share)} title="{sizeOf(share)} {wordsOf(share)}"></i>
  {/each}
</span>

<style>
  .bar {
    display: flex;
    gap: 1px;
    overflow: hidden;
    border-radius: 3px;
  }
  .none {
    box-shadow: inset 0 0 0 1px var(--line);
  }
  i {
    flex-basis: 3px;
  }
</style>
