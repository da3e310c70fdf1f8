<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Statement } from '../lib/grid';

  /** The first sentence of a page, with its evidence and remedy. Further statements follow as children. */
  interface Props {
    verdict: Statement;
    children?: Snippet;
  }
  let { verdict, children }: Props = $props();
</script>

<section class="card" aria-label="Summary">
  <div class="verdict" data-level={verdict.level} data-cause={verdict.cause}>
    <i class="dot {verdict.level || 'off'}"></i>
    <div class="grow">
      <h2>{verdict.says}</h2>
      {#if verdict.evidence}<p class="evidence dim">{verdict.evidence}</p>{/if}
      {#if verdict.remedy}<p class="remedy"><b>What would help:</b> {verdict.remedy}</p>{/if}
    </div>
  </div>
  {@render children?.()}
</section>

<style>
  .verdict {
    display: flex;
    align-items: baseline;
    gap: 10px;
    padding: 15px 14px 15px 13px;
    overflow-wrap: anywhere;
  }
  .dot {
    width: 9px;
    height: 9px;
  }
  h2 {
    font-size: 16px;
    font-weight: 620;
    letter-spacing: -0.015em;
    line-height: 1.4;
  }
  p {
    margin-top: 5px;
  }
</style>
