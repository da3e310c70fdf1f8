<script lang="ts">
  import type { Part } from '../lib/types';
  import PartLines from './PartLines.svelte';

  /** Shows the structure of an object with one line per part. Nested parts appear below their parent. */
  let { parts }: { parts: Part[] } = $props();
</script>

<dl>
  {#each parts as part, i (i)}
    <div>
      <dt class="dim"><bdi>{part.name}</bdi></dt>
      <dd><bdi class={{ faint: part.parts.length > 0 }}>{part.says}</bdi></dd>
      {#if part.parts.length > 0}<dd class="within"><PartLines parts={part.parts} /></dd>{/if}
    </div>
  {/each}
</dl>

<style>
  dl,
  dd {
    margin: 0;
  }
  div {
    display: flex;
    flex-wrap: wrap;
    gap: 0 8px;
  }
  .within {
    flex-basis: 100%;
    padding-left: 10px;
    border-left: 1px solid var(--line2);
  }
</style>
