<script lang="ts">
  import { address, place } from '../lib/place.svelte';
  import type { ClassRow } from '../lib/classes';
  import { bytes, short } from '../lib/words';

  /** Lists the entry classes of a space with their entry counts and sizes. */
  let { space, rows, here }: { space: string; rows: ClassRow[]; here: ClassRow | undefined } = $props();

  let most: number = $derived(Math.max(1, ...rows.filter((row) => !row.isAll).map((row) => row.entries)));

  function packageOf(row: ClassRow): string {
    return row.className.slice(0, -row.name.length - 1);
  }
</script>

<section class="classes" aria-label="Classes">
  {#each rows as row, at (row.key)}
    {#if row.isInternal && !rows[at - 1]?.isInternal}<h2>Internal to the grid</h2>{/if}
    <a
      class={['class', { version: row.version !== '' }]}
      href={address(space, place().page, row.className, { type: row.type })}
      aria-current={row === here ? 'true' : undefined}
      title={row.isAll ? undefined : `${row.className} ${row.version}`}
    >
      <span class={row.version ? 'fields' : 'cut'}>{row.version || row.name}</span><span class="num right">
        {short(row.entries)}
      </span>
      {#if !row.isAll}
        {#if !row.version}
          <small class="cut wide">{packageOf(row)}</small>
          <small class={['num right wide', { dead: row.dead > 0 }]}>
            {row.dead > 0 ? `${short(row.dead)} dead` : bytes(row.bytes)}
          </small>
        {/if}
        <span class="bar wide"><i style:width="{Math.max(0.8, (row.entries / most) * 100)}%"></i></span>
      {/if}
    </a>
  {/each}
</section>

<style>
  .classes {
    overflow: auto;
    border-right: 1px solid var(--line);
  }
  h2 {
    margin-top: 8px;
    padding: 12px 16px 4px;
    border-top: 1px solid var(--line);
    color: var(--faint);
    font-size: 11.5px;
    font-weight: 500;
  }
  .class {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 1px 8px;
    padding: 7px 14px;
    border-left: 2px solid transparent;
  }
  .class.version {
    padding-left: 26px;
  }
  .fields {
    overflow-wrap: anywhere;
    color: var(--dim);
    font-size: 12px;
  }
  .class:hover {
    background: var(--sunk);
  }
  .class[aria-current] {
    border-left-color: var(--accent);
    background: var(--accent-bg);
  }
  small {
    color: var(--faint);
    font-size: 11px;
  }
  .class[aria-current] small {
    color: var(--dim);
  }
  .class small.dead {
    color: var(--bad);
  }
  .bar {
    grid-column: 1 / -1;
    height: 3px;
    margin-top: 3px;
    border-radius: 3px;
    background: var(--sunk);
  }
  .bar i {
    display: block;
    height: 100%;
    border-radius: 3px;
    background: var(--accent);
  }
  @media (max-width: 760px) {
    .classes {
      display: flex;
      overflow: auto hidden;
      border-right: 0;
      border-bottom: 1px solid var(--line);
    }
    h2 {
      flex: none;
      align-self: center;
      margin: 0;
      padding: 0 4px 0 12px;
      border-top: 0;
      border-left: 1px solid var(--line);
    }
    .class,
    .class.version {
      flex: none;
      max-width: 60vw;
      padding: 8px 12px;
      border-bottom: 2px solid transparent;
      border-left: 0;
    }
    .class[aria-current] {
      border-bottom-color: var(--accent);
    }
  }
</style>
