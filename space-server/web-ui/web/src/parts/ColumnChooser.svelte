<script lang="ts">
  /** Says how many columns of the entry table are hidden, and lets the user choose them. */
  interface Props {
    all: string[];
    shown: string[];
    choose: (shown: string[]) => void;
  }
  let { all, shown, choose }: Props = $props();
  let hidden: string[] = $derived(all.filter((name) => !shown.includes(name)));
</script>

<details>
  <summary class="cut">
    {#if hidden.length === 0}All {all.length} columns are shown
    {:else}{hidden.length} of {all.length} columns {hidden.length === 1 ? 'is' : 'are'} hidden: {hidden.join(', ')}{/if}
  </summary>
  <div class="row">
    <button class="link" onclick={() => choose(all)}>Show all</button>
    {#each all as name (name)}
      <label class="row">
        <input
          type="checkbox"
          bind:checked={
            () => shown.includes(name), (on) => choose(on ? [...shown, name] : shown.filter((each) => each !== name))
          }
        />{name}
      </label>
    {/each}
  </div>
</details>

<style>
  details {
    flex: none;
    max-height: 30vh;
    padding: 6px 14px;
    overflow: auto;
    border-bottom: 1px solid var(--line);
    color: var(--dim);
    font-size: 12px;
  }
  summary {
    cursor: pointer;
  }
  div {
    flex-wrap: wrap;
    gap: 6px 14px;
    padding-top: 6px;
  }
  label {
    gap: 2px;
  }
</style>
