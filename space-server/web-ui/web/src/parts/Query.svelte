<script lang="ts">
  import { closedByEscape } from '../lib/keys';
  import type { FieldName, Test } from '../lib/types';

  /** Edits the field conditions that filter the entry list. */
  interface Props {
    where: Test[];
    fields: FieldName[];
    change: (where: Test[]) => void;
  }
  let { where, fields, change }: Props = $props();

  const comparisons: string[] = ['is', 'is not', 'at least', 'at most', 'greater', 'less', 'starts with'];
  let adding: boolean = $state(false);
  let draft: Test = $state({ field: '', comparison: 'is', value: '' });

  $effect(() => (adding ? closedByEscape(() => (adding = false)) : undefined));

  function add(event: SubmitEvent): void {
    event.preventDefault();
    adding = false;
    change([...where, { ...draft }]);
  }

  function begin(): void {
    draft = { field: fields[0]?.name ?? '', comparison: 'is', value: '' };
    adding = true;
  }

  function focus(element: HTMLElement): void {
    element.focus();
  }
</script>

{#each where as test, i (i)}
  <span class="chip">
    <span>{test.field}</span><span class="dim">{test.comparison}</span><span class="cut">
      <bdi>{test.value || '“”'}</bdi>
    </span>
    <button aria-label="Remove {test.field}" onclick={() => change(where.filter((_, at) => at !== i))}>×</button>
  </span>
{/each}
{#if adding}
  <form class="row" onsubmit={add}>
    <select class="field" bind:value={draft.field} aria-label="Field" {@attach focus}>
      {#each fields as field (field.name)}<option>{field.name}</option>{/each}
    </select>
    <select class="field" bind:value={draft.comparison} aria-label="Comparison">
      {#each comparisons as comparison (comparison)}<option>{comparison}</option>{/each}
    </select>
    <input class="field" bind:value={draft.value} aria-label="Value" placeholder="value" />
    <button class="btn">Filter</button>
  </form>
{:else}
  <button class="btn quiet" onclick={begin} disabled={fields.length === 0}>+ Field</button>
{/if}

<style>
  .chip {
    display: inline-flex;
    max-width: 100%;
    border: 1px solid var(--line2);
    border-radius: 6px;
    background: var(--panel);
    font-size: 12px;
  }
  .chip > * {
    padding: 3px 7px;
  }
  .chip > * + * {
    border-left: 1px solid var(--line);
  }
</style>
