<script lang="ts">
  import { countOf } from '../lib/account';
  import { of } from '../lib/api';
  import { steady } from '../lib/dialogs.svelte';
  import { may } from '../lib/rights.svelte';
  import type { Queue } from '../lib/types';
  import { count } from '../lib/words';
  import Action from './Action.svelte';
  import Throttle from './Throttle.svelte';

  /** The buttons that change a whole queue. */
  let { space, queue: latest }: { space: string; queue: Queue | undefined } = $props();

  let queue: Queue | undefined = $derived.by(steady(() => latest));
</script>

{#if queue && !queue.data && may(space, ['take'])}
  {#if countOf(queue, 'retrying') > 0}
    <Action
      label="Retry all now"
      question="Retry the failed {queue.name} entries now?"
      path={of(space, '/retry')}
      body={{ class: queue.className }}
      tells={({ changed }) => `${count(changed)} failed ${changed === 1 ? 'entry is' : 'entries are'} ready again.`}
    >
      Each entry that waits for a retry becomes ready at once. Planned, postponed and dead entries stay as they are.
    </Action>
  {/if}
  <Throttle {space} {queue} />
{/if}
