<script lang="ts">
  import type { Snippet } from 'svelte';

  /** Shows only the first lines of long content, until the user asks for the rest. */
  let { label, children }: { label: string; children: Snippet } = $props();

  const MOST_PIXELS: number = 156;
  let height: number = $state(0);
  let open: boolean = $state(false);
</script>

{#if open}<button class="link" onclick={() => (open = false)}>Show less</button>{/if}
<div class="clamp" style:max-height={open ? undefined : `${MOST_PIXELS}px`}>
  <div bind:clientHeight={height}>{@render children()}</div>
</div>
{#if !open && height > MOST_PIXELS}<button class="link" onclick={() => (open = true)}>{label}</button>{/if}

<style>
  .clamp {
    overflow: clip;
  }
</style>
