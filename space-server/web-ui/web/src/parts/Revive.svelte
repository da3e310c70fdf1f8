<script lang="ts">
  import { of, post } from '../lib/api';
  import { count } from '../lib/words';
  import Ask from './Ask.svelte';

  /** Buttons that retry or remove the given dead entries after confirmation. */
  interface Props {
    space: string;
    entries: number[];
    what: string;
    /** Follows the verb on the buttons. */
    suffix?: string;
    done: () => void;
  }
  let { space, entries, what, suffix = '', done }: Props = $props();

  const BATCH: number = 4096;
  let asking: 'Retry' | 'Remove' | null = $state(null);
  let sent: number = $state(0);

  $effect(() => (): void => {
    asking = null; // leaving the page ends a long change
  });

  async function act(): Promise<void> {
    const [verb, all] = [asking, entries];
    for (; asking === verb && sent < all.length; sent += BATCH) {
      await post(of(space, `/dead/${verb === 'Remove' ? 'remove' : 'retry'}`), {
        entries: all.slice(sent, sent + BATCH),
      });
    }
    done();
  }

  function ask(verb: 'Retry' | 'Remove'): void {
    sent = 0;
    asking = verb;
  }
</script>

<span class="row">
  <button class="btn" onclick={() => ask('Retry')}>Retry{suffix}…</button>
  <button class="btn danger" onclick={() => ask('Remove')}>Remove{suffix}…</button>
</span>
{#if asking}
  <Ask title="{asking} {what}?" action={asking} danger={asking === 'Remove'} {act} close={() => (asking = null)}>
    <p class="dim">
      {asking === 'Remove'
        ? 'A removed entry is gone for all clients. This cannot be undone.'
        : 'A retried entry is ready again, with all its attempts.'}
      {#if entries.length > 1}Entries that have died since the count are not affected.{/if}
    </p>
    {#if sent > 0 && sent < entries.length}<p role="status">{count(sent)} of {count(entries.length)} are done.</p>{/if}
  </Ask>
{/if}
