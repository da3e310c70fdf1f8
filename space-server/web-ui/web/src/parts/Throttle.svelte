<script lang="ts">
  import { of, post } from '../lib/api';
  import type { Queue } from '../lib/types';
  import Ask from './Ask.svelte';

  /** Buttons that pause, resume or limit a class after confirmation. */
  let { space, queue }: { space: string; queue: Queue } = $props();

  type Verb = 'Pause' | 'Resume' | 'Limit';
  const EFFECTS: Record<Verb, string> = {
    Pause: 'No consumer gets an entry of this class or its subclasses until you resume it. Running handlers finish.',
    Resume: 'Consumers get entries of this class and its subclasses again. A limit stays.',
    Limit: 'The limit holds for all consumers of this class and its subclasses together. Each attempt is a claim.',
  };
  /** The change and its class, as they were when the dialog opened. */
  let asking: { verb: Verb; className: string } | null = $state(null);
  let limit: string = $state('');

  function ask(verb: Verb): void {
    limit = queue.limit;
    asking = {
      verb,
      className: { Pause: '', Resume: queue.pausedClass, Limit: queue.limitedClass }[verb] || queue.className,
    };
  }

  async function act(): Promise<void> {
    if (asking) {
      await post(of(space, `/${asking.verb.toLowerCase()}`), { class: asking.className, rate: limit.trim() || 'none' });
    }
  }
</script>

{#each [queue.pausedClass ? 'Resume' : 'Pause', 'Limit'] as const as verb, at (at)}
  <button class="btn" aria-label="{verb} {queue.name}" onclick={() => ask(verb)}>{verb}…</button>
{/each}
{#if asking}
  <Ask title="{asking.verb} {asking.className}?" action={asking.verb} {act} close={() => (asking = null)}>
    <p class="dim">{EFFECTS[asking.verb]}</p>
    {#if asking.verb === 'Limit'}
      <label class="row">
        Claims per time
        <input class="field grow" name="rate" bind:value={limit} placeholder="5/s, 100/1m or none" />
      </label>
    {/if}
  </Ask>
{/if}
