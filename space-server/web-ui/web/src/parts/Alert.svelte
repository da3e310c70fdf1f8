<script lang="ts">
  import type { Alert } from '../lib/types';

  /** One problem in a list, with the address of its details if there are any. */
  let { alert, link }: { alert: Alert; link: string } = $props();
</script>

<div class="alert">
  <i class="dot {alert.level || 'off'}"></i>
  <p class="grow"><b>{alert.says}</b> <span class="dim">{alert.more}</span></p>
  {#if link}<a class="link" href={link}>See why</a>{/if}
</div>
