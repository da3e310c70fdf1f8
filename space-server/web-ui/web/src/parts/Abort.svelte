<script lang="ts">
  import { of, post } from '../lib/api';
  import { command } from '../lib/commands.svelte';
  import { may } from '../lib/rights.svelte';
  import Ask from './Ask.svelte';
  import Copy from './Copy.svelte';

  /** A button that aborts a transaction after confirmation. Read-only users can copy the equivalent command instead. */
  interface Props {
    space: string;
    transaction: string;
    who: string;
    done: () => void;
  }
  let { space, transaction, who, done }: Props = $props();

  let asking: boolean = $state(false);

  async function abort(): Promise<void> {
    await post(of(space, `/transactions/${transaction}/abort`), {});
    done();
  }
</script>

{#if may(space, ['administer'])}
  <button class="btn danger" onclick={() => (asking = true)}>Abort…</button>
{:else}
  <Copy text={command('transactions', space, `--abort ${transaction}`)} label="Copy command to abort" />
{/if}
{#if asking}
  <Ask title="Abort the transaction of {who}?" action="Abort it" danger act={abort} close={() => (asking = false)}>
    <p class="dim">
      Entries that it took become available again, and entries that it wrote are discarded. The next operation of {who}
      in this transaction will fail.
    </p>
  </Ask>
{/if}
