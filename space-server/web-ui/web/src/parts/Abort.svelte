<script lang="ts">
  import { of } from '../lib/api';
  import { command } from '../lib/commands.svelte';
  import { may } from '../lib/rights.svelte';
  import Action from './Action.svelte';
  import Copy from './Copy.svelte';

  /** A button that aborts a transaction after confirmation. Read-only users can copy the equivalent command instead. */
  interface Props {
    space: string;
    transaction: string;
    who: string;
    done: () => void;
  }
  let { space, transaction, who, done }: Props = $props();
</script>

{#if may(space, ['administer'])}
  {const path = $derived(of(space, `/transactions/${transaction}/abort`))}
  <Action label="Abort" action="Abort it" question="Abort the transaction of {who}?" {path} {done} danger>
    Entries that it took become available again, and entries that it wrote are discarded. The next operation in this
    transaction will fail.
  </Action>
{:else}
  <Copy text={command('transactions', space, `--abort ${transaction}`)} label="Copy command to abort" />
{/if}
