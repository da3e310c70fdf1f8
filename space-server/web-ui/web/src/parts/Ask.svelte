<script lang="ts">
  import type { Snippet } from 'svelte';
  import { countAsOpen } from '../lib/dialogs.svelte';
  import { closedByEscape } from '../lib/keys';

  interface Props {
    title: string;
    action: string;
    /** The label of the button that closes the dialog without acting. */
    dismiss?: string;
    danger?: boolean;
    act: () => Promise<void>;
    close: () => void;
    children?: Snippet;
  }
  let { title, action, dismiss = 'Cancel', danger = false, act, close, children }: Props = $props();
  let problem: string = $state('');
  let busy: boolean = $state(false);

  $effect(() => closedByEscape(close));
  $effect(countAsOpen);

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    busy = true;
    problem = '';
    try {
      await act();
      close();
    } catch (e) {
      problem = (e as Error).message;
      busy = false;
    }
  }

  function reveal(message: HTMLElement): void {
    message.scrollIntoView({ block: 'center' });
  }

  /** A dialog that is removed instead of closed does not give the focus back by itself. */
  function open(dialog: HTMLDialogElement): () => void {
    const opener: Element | null = document.activeElement;
    dialog.showModal();
    return (): void => (opener instanceof HTMLElement ? opener.focus() : undefined);
  }
</script>

<dialog {@attach open} onclose={close} aria-label={title}>
  <form onsubmit={submit}>
    <h2>{title}</h2>
    {@render children?.()}
    {#if problem}<p class="bad" role="alert" {@attach reveal}>{problem}</p>{/if}
    <div class="row end">
      <button type="button" class="btn quiet" onclick={close}>{dismiss}</button>
      <button class={['btn', { danger }]} disabled={busy}>{action}</button>
    </div>
  </form>
</dialog>

<style>
  dialog {
    width: min(440px, 94vw);
    max-height: 84vh;
    padding: 18px 20px;
    overflow: auto;
    border: 1px solid var(--line2);
    border-radius: 12px;
    background: var(--raised);
    color: var(--text);
    box-shadow: var(--shadow);
  }
  dialog::backdrop {
    background: #00000055;
  }
  form {
    display: grid;
    gap: 12px;
  }
  h2 {
    font-size: 15px;
    overflow-wrap: anywhere;
  }
  .bad {
    color: var(--bad);
  }
  .end {
    justify-content: end;
  }
</style>
