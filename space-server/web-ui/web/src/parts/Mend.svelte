<script lang="ts">
  import { countOf } from '../lib/account';
  import { of } from '../lib/api';
  import { may } from '../lib/rights.svelte';
  import type { Queue } from '../lib/types';
  import Action from './Action.svelte';
  import Throttle from './Throttle.svelte';

  /** The buttons that change a whole queue. */
  let { space, queue }: { space: string; queue: Queue | undefined } = $props();
</script>

{#if queue && !queue.data && may(space, ['take'])}
  {#if countOf(queue, 'retrying') > 0}
    <Action
      label="Retry all now"
      question="Retry the failed {queue.name} entries now?"
      path={of(space, '/retry')}
      body={{ class: queue.className }}
    >
      Each entry that waits for a retry becomes ready at once. Planned, postponed and dead entries stay as they are.
    </Action>
  {/if}
  <Throttle {space} {queue} />
{/if}
