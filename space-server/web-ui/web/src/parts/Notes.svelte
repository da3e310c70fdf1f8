<script lang="ts">
  /** The footnotes of a card: why its data could not be loaded, and what the data summarizes or leaves out. */
  let { notes = [], problem }: { notes?: string[] | undefined; problem: Error | null } = $props();
</script>

{#if problem}<p class="note">Not up to date: {problem.message}</p>{/if}
{#each notes as note, at (at)}<p class="note">{note}</p>{/each}
