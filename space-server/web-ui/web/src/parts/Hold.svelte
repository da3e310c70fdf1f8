<script lang="ts">
  import type { Line } from '../lib/types';
  import { counted, time, whereabouts } from '../lib/words';
  import Abort from './Abort.svelte';
  import Revive from './Revive.svelte';

  /** Shows which client holds an entry and how, with a button to abort its transaction. */
  interface Props {
    space: string;
    line: Line;
    now: number;
    unlocked: boolean;
    done: () => void;
  }
  let { space, line, now, unlocked, done }: Props = $props();

  const kept: Record<string, string> = {
    written: 'Being written',
    taken: 'Held for a take',
    unconfirmed: 'Taken by a client that has disconnected',
    read: 'Read under a transaction',
    token: 'Represents a held lock',
    delayed: 'Delayed',
    dead: 'Dead',
  };
  let who = $derived(line.holder);
</script>

<span class="hold">
  <b>{kept[line.keeping] ?? 'Held'}</b>
  {#if who}
    <span>
      by <bdi>{who.name}{whereabouts(who)}</bdi>
    </span>
    <span class="row life"><i class="dot" class:bad={!who.connected}></i>{who.life}</span>
  {:else if line.held}
    <span class="dim">by a client that has not been seen since the space’s host started</span>
  {/if}
  {#if line.reason}
    <span class="reason">
      {#if line.attempts > 0}<span class="dim">after {counted(line.attempts, 'failed attempt')}:</span>{/if}
      <bdi>{line.reason}</bdi>
    </span>
  {/if}
  {#if line.keeping === 'dead'}
    {#if unlocked}
      {@const groups = [{ reason: line.reason, entries: [line.entry] }]}
      <Revive {space} {groups} className={line.className} what="{line.name} {line.entry}" {done} />
    {/if}
  {:else if line.keeping === 'delayed'}
    <span class="dim">Ready in {time(Math.max(0, line.until - now))}.</span>
  {:else if line.until > 0}
    <span class="dim">Released in at most {time(Math.max(0, line.until - now))}, unless renewed.</span>
  {/if}
  {#if line.held}
    <span class="row">
      <span class="dim grow cut" title={line.held}>Transaction {line.held}</span>
      <Abort {space} transaction={line.held} who={who?.name ?? 'that client'} {unlocked} {done} />
    </span>
  {/if}
</span>

<style>
  .reason {
    overflow-wrap: anywhere;
  }
  .hold {
    display: grid;
    gap: 3px;
    min-width: 0;
  }
  b {
    font-weight: 560;
  }
  .life {
    align-items: baseline;
  }
</style>
