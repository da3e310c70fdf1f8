<script lang="ts">
  import { closedByEscape } from '../lib/keys';
  import { rowsOf } from '../lib/classes';
  import type { Grid } from '../lib/grid';
  import { address } from '../lib/place.svelte';
  import { addressOfHistory, parseSearch } from '../lib/stories';
  import type { Overview } from '../lib/types';
  import { short } from '../lib/words';

  interface Props {
    space: string;
    frame: Overview | null;
    grid: Grid | null;
    pages: { name: string; href: string }[];
    close: () => void;
  }
  let { space, frame, grid, pages, close }: Props = $props();

  interface Hit {
    name: string;
    what: string;
    to: string;
    /** Returns a more exact address, which takes a request. */
    resolve?: () => Promise<string>;
  }

  const prompt: string = 'Job, worker, class, entry number, or Order id=A-1007';
  let text: string = $state('');
  let at: number = $state(0);
  /** The classes of the open space, and then the queues of the others. */
  let classes = $derived([
    ...rowsOf(frame).flatMap((row) => (row.isAll ? [] : [{ ...row, space }])),
    ...(grid?.spaces ?? [])
      .filter((each) => !frame || each.name !== space)
      .flatMap((each) =>
        each.queues.map(({ name, className }) => ({
          name,
          className,
          space: each.name,
          type: 0,
          version: '',
          entries: 0,
        })),
      ),
  ]);
  let hits: Hit[] = $derived(find(text.trim()));

  $effect(() => closedByEscape(close));

  function find(wanted: string): Hit[] {
    const found: Hit[] = [];
    const number: string | undefined = /^#?(\d{1,18})$/.exec(wanted)?.[1];
    if (number && space !== '') {
      found.push({ name: `Entry #${number}`, what: 'by its number', to: address(space, 'entries', `#${number}`) });
    }
    const small: string = wanted.toLowerCase();
    const { name, where } = parseSearch(wanted);
    for (const row of classes) {
      const elsewhere: string = frame && row.space === space ? '' : ` in ${row.space}`;
      if (where.length > 0 && !row.type && row.className.toLowerCase().includes(name.toLowerCase())) {
        found.push({
          name: `${row.name}${wanted.slice(name.length)}`,
          what: `history of the matching entries${elsewhere}`,
          to: address(row.space, 'history', row.className),
          resolve: () => addressOfHistory(row.space, row.className, where),
        });
      } else if (`${row.className} ${row.version}`.toLowerCase().includes(small)) {
        found.push({
          name: row.version ? `${row.name} · ${row.version}` : row.name,
          what: elsewhere ? `class${elsewhere}` : `${short(row.entries)} entries`,
          to: address(row.space, 'entries', row.className, { type: row.type }),
        });
      }
    }
    const others: Hit[] = [
      ...pages.map((page): Hit => ({ name: page.name, what: 'page', to: page.href })),
      ...(grid?.jobs ?? []).map((job): Hit => ({ name: job.name, what: 'job', to: address('', 'jobs', job.job) })),
      ...(grid?.spaces ?? []).map(({ name }): Hit => ({ name, what: 'space', to: address(name) })),
      ...(grid?.workers ?? []).map((each): Hit => ({ name: each.machine, what: 'worker', to: address('', 'workers') })),
    ];
    return [...found, ...others.filter((hit) => hit.name.toLowerCase().includes(small))].slice(0, 12);
  }

  function key(event: KeyboardEvent): void {
    if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
      event.preventDefault();
      const step: number = event.key === 'ArrowDown' ? 1 : -1;
      at = (at + step + hits.length) % Math.max(1, hits.length);
    } else if (event.key === 'Enter') {
      const hit: Hit | undefined = hits[at];
      if (hit) {
        void open(hit);
      }
    }
  }

  async function open(hit: Hit): Promise<void> {
    location.hash = hit.resolve ? await hit.resolve().catch(() => hit.to) : hit.to;
    close();
  }

  function clicked(event: MouseEvent, hit: Hit): void {
    if (hit.resolve) {
      event.preventDefault();
      void open(hit);
    } else {
      close();
    }
  }

  function focus(input: HTMLElement): void {
    input.focus();
  }
</script>

<div class="veil">
  <button class="out" onclick={close} aria-label="Close" tabindex="-1"></button>
  <div class="box" role="dialog" aria-modal="true" aria-label="Find">
    <input
      bind:value={text}
      oninput={() => (at = 0)}
      onkeydown={key}
      {@attach focus}
      role="combobox"
      aria-expanded="true"
      aria-controls="hits"
      aria-activedescendant={hits.length ? `hit-${at}` : undefined}
      aria-label={prompt}
      placeholder={prompt}
    />
    <div id="hits" role="listbox" aria-label="Results">
      {#each hits as hit, i (i)}
        <a id="hit-{i}" role="option" aria-selected={i === at} href={hit.to} onclick={(event) => clicked(event, hit)}>
          <span class="cut">{hit.name}</span><small>{hit.what}</small>
        </a>
      {/each}
    </div>
    {#if hits.length === 0}<p class="none">
        No results. To search by value, enter a class and a condition, as in Order id=A-1007.
      </p>{/if}
  </div>
</div>

<style>
  .veil {
    position: fixed;
    inset: 0;
    z-index: 9;
    display: grid;
    place-items: start center;
    padding-top: 12vh;
    background: #00000055;
  }
  .out {
    position: absolute;
    inset: 0;
    cursor: default;
  }
  .box {
    position: relative;
    width: min(600px, 94vw);
    overflow: hidden;
    border-radius: 12px;
    background: var(--raised);
    box-shadow: var(--shadow);
  }
  input {
    width: 100%;
    padding: 15px 18px;
    border: 0;
    border-bottom: 1px solid var(--line);
    outline: 0;
    background: none;
    font-size: 15px;
  }
  a {
    display: flex;
    gap: 10px;
    padding: 9px 18px;
  }
  a[aria-selected='true'] {
    background: var(--accent-bg);
  }
  small {
    margin-left: auto;
    color: var(--dim);
  }
  .none {
    padding: 12px 18px;
    color: var(--dim);
  }
</style>
