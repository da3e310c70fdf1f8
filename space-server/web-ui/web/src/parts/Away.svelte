<script lang="ts">
  import { moment } from '../lib/words';

  /** A banner that explains why updates have stopped and that they resume automatically. */
  interface Props {
    message: string;
    /** The time of the data that is still shown, or 0. */
    dataFrom: number;
  }
  let { message, dataFrom }: Props = $props();
</script>

<p role="alert">
  <i class="dot bad"></i>
  <span>
    <b><bdi>{message}</bdi></b>
    {#if dataFrom > 0}The data shown is from {moment(dataFrom)}.{/if}
    This page reconnects automatically.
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
</style>
