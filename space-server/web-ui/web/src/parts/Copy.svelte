<script lang="ts">
  /** A button that copies a text and briefly confirms it. If the browser denies clipboard access, the text is shown instead. */
  let { text, label }: { text: string; label: string } = $props();

  const SHOWN: number = 2000;
  let copied: boolean = $state(false);
  let byHand: boolean = $state(false);

  $effect(() => {
    void text;
    copied = false;
    byHand = false;
  });
  $effect(() => {
    const timer: number = copied ? window.setTimeout(() => (copied = false), SHOWN) : 0;
    return (): void => clearTimeout(timer);
  });

  async function copy(): Promise<void> {
    try {
      await navigator.clipboard.writeText(text);
      copied = true;
    } catch {
      byHand = true;
    }
  }

  function select(input: HTMLInputElement): void {
    input.select();
  }
</script>

{#if byHand}
  <input class="field mono grow" readonly value={text} aria-label={label} {@attach select} />
{:else}
  <button class="btn" onclick={() => void copy()} title={text}>
    <span role="status">{copied ? 'Copied' : label}</span>
  </button>
{/if}
