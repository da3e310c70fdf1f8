<script lang="ts">
  import { login, logOut } from '../lib/login.svelte';
  import { tell } from '../lib/outcome.svelte';
  import { may, rightsBySpace } from '../lib/rights.svelte';

  /** Says who is logged in and whether the page offers changes, with the button that logs out. */
  let { space }: { space: string } = $props();

  let mayChange: boolean = $derived((['take', 'write', 'administer'] as const).some((each) => may(space, [each])));

  function leave(): void {
    logOut().catch((e: Error): void => tell(`You are still logged in. ${e.message}`));
  }
</script>

{#if login().member}<span class="cut">Logged in as <b>{login().member}</b></span>{/if}
<span class="row">
  {#if !login().unlocked}
    <span title="To make changes, open the address that the console printed.">
      {login().refusal ? 'Not logged in' : 'Read-only'}
    </span>
  {:else}
    {#if rightsBySpace.has(space) || !login().member}
      <span class="grow cut">{mayChange || !login().member ? 'Editing enabled' : `Read-only in ${space}`}</span>
    {/if}
    <button class="link" onclick={leave}>Log out</button>
  {/if}
</span>

<style>
  button {
    flex: none;
  }
</style>
