<script lang="ts">
  import type { GridWorker } from '../lib/grid';

  /** Shows the slots of a worker as cells, of which the busy ones are filled. Many slots share a cell. */
  let { worker }: { worker: GridWorker } = $props();

  const MOST_CELLS: number = 16;
  let cells: number = $derived(Math.max(1, Math.min(MOST_CELLS, worker.slots)));
  let filled: number = $derived(worker.state === 'gone' ? 0 : (cells * worker.busy) / Math.max(1, worker.slots));
</script>

<span aria-hidden="true">
  {#each { length: cells }, at (at)}<i class={{ busy: at < filled }}></i>{/each}
</span>

<style>
  span {
    display: flex;
    gap: 2px;
    min-width: 72px;
  }
  i {
    flex: 1;
    height: 8px;
    border-radius: 2px;
    background: var(--line2);
  }
  .busy {
    background: var(--c1);
  }
</style>
