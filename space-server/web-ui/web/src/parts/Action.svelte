<script lang="ts">
  import type { Snippet } from 'svelte';
  import { post } from '../lib/api';
  import { tell } from '../lib/outcome.svelte';
  import Ask from './Ask.svelte';

  /** A button that sends one change after confirmation. The children describe its effect. */
  interface Props {
    label: string;
    /** The label of the button that confirms. */
    action?: string;
    question: string;
    path: string;
    body?: object;
    danger?: boolean;
    /** Returns a sentence for a change whose effect the page may not show. */
    tells?: (answer: { changed: number }) => string;
    done?: () => void;
    children: Snippet;
  }
  let { label, action = label, question, path, body = {}, danger = false, tells, done, children }: Props = $props();

  /** The change as it was when the dialog opened, because the page around it keeps changing. */
  let asked: { question: string; path: string; body: object } | null = $state.raw(null);

  async function act(): Promise<void> {
    if (asked) {
      const describe: Props['tells'] = tells;
      const answer: { changed: number } = await post(asked.path, asked.body);
      if (describe) {
        tell(describe(answer));
      }
      done?.();
    }
  }
</script>

<button class={['btn', { danger }]} onclick={() => (asked = { question, path, body })}>{label}…</button>
{#if asked}
  <Ask title={asked.question} {action} {danger} {act} close={() => (asked = null)}>
    <p class="dim">{@render children()}</p>
  </Ask>
{/if}
