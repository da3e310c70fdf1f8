<script lang="ts">
  import { of, post } from '../lib/api';
  import { may } from '../lib/rights.svelte';
  import { count } from '../lib/words';
  import Ask from './Ask.svelte';

  /** Buttons that revive or remove the given dead entries after confirmation. */
  interface Props {
    space: string;
    /** The entries by the reason, cause or message that the user has seen. An empty one is not compared. */
    groups: { reason?: string; cause?: string; message?: string; entries: number[] }[];
    /** The class of the entries, or empty for any. */
    className: string;
    spaceId?: string;
    what: string;
    /** Whether the entries have different messages. */
    isMixed?: boolean;
    /** Follows the verb on the buttons. */
    suffix?: string;
    /** Called with a sentence that says how many entries were changed. */
    done: (report: string) => void;
  }
  let { space, groups, className, spaceId = '', what, isMixed = false, suffix = '', done }: Props = $props();

  const BATCH: number = 256;
  let asking: 'Revive' | 'Remove' | null = $state(null);
  /** The requests that remain, as they were when the dialog opened. */
  let batches: { spaceId: string; class: string; reason: string; cause: string; message: string; entries: number[] }[] =
    [];
  let total: number = $state(0);
  let sent: number = $state(0);
  let changed: number = 0;

  $effect(() => (): void => {
    asking = null; // leaving the page ends a long change
  });

  async function act(): Promise<void> {
    const [verb, left] = [asking, batches];
    const path: string = of(space, `/dead/${verb === 'Remove' ? 'remove' : 'revive'}`);
    while (asking === verb && left === batches && left[0]) {
      const answer = await post<{ changed: number }>(path, left[0]);
      changed += answer.changed;
      sent += left.shift()?.entries.length ?? 0;
    }
    const report: string =
      `${verb === 'Remove' ? 'Removed' : 'Revived'} ${count(changed)} of ${count(total)}.` +
      (changed < sent ? ` ${count(sent - changed)} had changed or gone in the meantime.` : '');
    done(report);
    if (changed === 0) {
      throw new Error(report);
    }
  }

  function ask(verb: 'Revive' | 'Remove'): void {
    [batches, total, sent, changed] = [[], 0, 0, 0];
    for (const { reason = '', cause = '', message = '', entries } of groups) {
      total += entries.length;
      for (let i: number = 0; i < entries.length; i += BATCH) {
        batches.push({ spaceId, class: className, reason, cause, message, entries: entries.slice(i, i + BATCH) });
      }
    }
    asking = verb;
  }
</script>

<span class="row">
  {#if may(space, ['take', 'write'])}<button class="btn" onclick={() => ask('Revive')}>Revive{suffix}…</button>{/if}
  {#if may(space, ['take'])}<button class="btn danger" onclick={() => ask('Remove')}>Remove{suffix}…</button>{/if}
</span>
{#if asking}
  <Ask title="{asking} {what}?" action={asking} danger={asking === 'Remove'} {act} close={() => (asking = null)}>
    <p class="dim">
      {asking === 'Remove'
        ? 'A removed entry is gone for all clients. This cannot be undone.'
        : 'A revived entry is ready again, with no failed attempts.'}
      {#if total > 1}Only the counted entries are affected.{/if}
      {#if isMixed}<b>The entries have different messages.</b>{/if}
      An entry is skipped if it is no longer dead, or is found dead for another reason.
      {#if groups.some((group) => !group.reason && !group.cause && !group.message)}The reasons of ungrouped entries are
        not checked.{/if}
    </p>
    {#if sent > 0 && sent < total}<p role="status">{count(sent)} of {count(total)} are done.</p>{/if}
  </Ask>
{/if}
