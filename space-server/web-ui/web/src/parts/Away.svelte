<script lang="ts">
  import type { Live, Trouble } from '../lib/live.svelte';
  import { moment, time } from '../lib/words';

  /** Says what keeps the page from going on, and that it will by itself. */
  let { live, trouble, space }: { live: Live; trouble: Trouble; space: string } = $props();

  let says: string = $derived(
    {
      console: 'The console doesn’t answer. Has it been ended?',
      space: `The space ${space} doesn’t answer, for ${time(live.behind)}.`,
      unknown: `No tracker knows a space called ${space}.`,
    }[trouble],
  );
  let seen: boolean = $derived((live.frame?.last ?? 0) > 0);
</script>

<p role="alert">
  <i class="dot bad"></i>
  <span>
    <b><bdi>{says}</bdi></b>
    {#if seen}What you see is from {moment(live.at - (live.frame?.awayMillis ?? 0))}.{/if}
    This page goes on by itself.
  </span>
</p>

<style>
  p {
    display: flex;
    flex: none;
    gap: 11px;
    align-items: baseline;
    padding: 10px 20px;
    border-bottom: 1px solid var(--line);
    background: var(--bad-bg);
  }
  b {
    font-weight: 600;
  }
</style>
