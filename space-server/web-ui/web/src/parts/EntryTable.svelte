<script lang="ts" module>
  import { SvelteMap } from 'svelte/reactivity';

  /** The columns that the user has chosen, by class. */
  const choices: SvelteMap<string, string[]> = new SvelteMap();
</script>

<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { ANY } from '../lib/classes';
  import { isForPage } from '../lib/keys';
  import { type Latest, Rows } from '../lib/rows.svelte';
  import type { FieldName, Filter, Line, Shown } from '../lib/types';
  import { bytes, count, moment, quotedBlank, time } from '../lib/words';
  import ColumnChooser from './ColumnChooser.svelte';
  import NoMatch from './NoMatch.svelte';

  interface Props {
    space: string;
    filter: Filter;
    last: number;
    now: number;
    total: number;
    /** Whether the space is currently unreachable. */
    away: boolean;
    /** A number whose change reloads the table. */
    written: number;
    latest: Latest;
    chosen: number;
    choose: (entry: number) => void;
    learn: (fields: FieldName[]) => void;
  }
  let { space, filter, last, now, total, away, written, latest, chosen, choose, learn }: Props = $props();

  const ROW: number = 32;
  const HEAD: number = 30;
  const NEAR: number = 12 * ROW;
  const NARROW: number = 420;
  const GAP: number = 10;
  /** The width of a row without its fields. */
  const BESIDE: number = 188;
  let rows: Rows = $state.raw(untrack(() => new Rows(space, filter)));
  let view: HTMLElement | undefined = $state();
  let top: number = $state(0);
  let height: number = $state(600);
  let width: number = $state(600);
  let first = $derived(Math.max(0, Math.floor(top / ROW) - 4));
  let visible = $derived(rows.lines.slice(first, first + Math.ceil(height / ROW) + 8));
  let least = $derived(width < NARROW ? 80 : 100);
  let classColumns: number = $derived(filter.class === ANY ? 1 : 0);
  let fitting = $derived(Math.max(1, Math.floor((width - BESIDE) / (least + GAP)) - classColumns));
  let names = $derived(rows.fields.map((field) => field.name));
  let filtered = $derived(filter.where.map((test) => test.field).filter((name) => names.includes(name)));
  /** Unless the user has chosen, as many columns as fit, starting with those of the filter. */
  let wanted = $derived(choices.get(filter.class) ?? [...new Set([...filtered, ...names])].slice(0, fitting));
  let columns = $derived(names.filter((name) => wanted.includes(name)));
  let template = $derived(`74px repeat(${(columns.length || 1) + classColumns}, minmax(0, 1fr)) 76px`);
  let leastWidth = $derived(
    columns.length > fitting ? `${BESIDE + (columns.length + classColumns) * (least + GAP)}px` : undefined,
  );
  let atTop = $derived(rows.lines[Math.floor(top / ROW)]?.entry ?? 0);
  let extent: string = $derived(
    filter.where.length === 0
      ? `${count(total)} in the space now`
      : `${rows.atStart && rows.atEnd ? '' : 'at least '}${count(rows.lines.length)} matching`,
  );

  $effect(() => {
    void written;
    const fresh: Rows = new Rows(space, filter);
    rows = fresh;
    top = 0;
    untrack((): void => void load(fresh, chosen || 1));
    return (): void => fresh.close();
  });
  $effect((): void => {
    const state: Latest = latest;
    untrack((): void => rows.update(state));
  });
  let wasAway: boolean = false;
  $effect(() => {
    if (wasAway && !away) {
      void jump(untrack(() => atTop)); // reload, because entries may have changed
    }
    wasAway = away;
  });
  $effect((): void => learn(rows.fields));

  async function load(into: Rows, from: number): Promise<void> {
    await into.from(from);
    view?.scrollTo({ top: 0 });
    if (!into.atStart && !into.problem) {
      shift(await into.up()); // a short list cannot be scrolled to load the older entries
    }
  }

  async function scrolled(): Promise<void> {
    if (!view || rows.problem) {
      return;
    }
    top = view.scrollTop;
    const below: number = rows.lines.length * ROW - top - height;
    if (below < NEAR && !rows.atEnd && !rows.busy) {
      shift(-(await rows.down()));
    } else if (top < NEAR && !rows.atStart && !rows.busy) {
      shift(await rows.up());
    }
  }

  /** Adjusts the scroll position after rows were added or removed at the top, so that the visible rows do not move. */
  function shift(by: number): void {
    if (by !== 0 && view) {
      const to: number = view.scrollTop + by * ROW;
      void tick().then((): void => {
        view?.scrollTo({ top: to });
      });
    }
  }

  async function oldest(): Promise<void> {
    await rows.from(1);
    view?.scrollTo({ top: 0 });
  }

  async function newest(): Promise<void> {
    await rows.newest();
    await tick();
    view?.scrollTo({ top: rows.lines.length * ROW });
  }

  async function jump(to: number): Promise<void> {
    await rows.again(to);
    view?.scrollTo({ top: 0 });
  }

  function key(event: KeyboardEvent): void {
    const inList: boolean = view !== undefined && view === document.activeElement;
    const step: number = { j: 1, k: -1 }[event.key] ?? (inList ? { ArrowDown: 1, ArrowUp: -1 }[event.key] : 0) ?? 0;
    if (step === 0 || !isForPage(event)) {
      return;
    }
    event.preventDefault();
    view?.focus({ preventScroll: true });
    const at: number = rows.lines.findIndex((line) => line.entry === chosen);
    const next: Line | undefined = rows.lines[at < 0 ? Math.floor(top / ROW) : at + step];
    if (next) {
      choose(next.entry);
      const place: number = rows.lines.indexOf(next) * ROW;
      if (place < top || place + ROW > top + height - HEAD) {
        view?.scrollTo({ top: Math.max(0, place - height / 2) });
      }
    }
  }

  function brief(value: Shown): string {
    if (value.kind === 'instant' || value.kind === 'timestamp') {
      const at: number = Date.parse(value.text);
      return Number.isNaN(at) ? value.text : moment(at);
    }
    return (
      quotedBlank(value) || value.line || (value.whole || value.kind === 'string' ? value.text : bytes(value.bytes))
    );
  }

  function isNumber(value: Shown): boolean {
    return /^(byte|short|int|long|float|double|bigint|decimal)$/.test(value.kind);
  }
</script>

<svelte:window onkeydown={key} />

{#if columns.length < names.length || (names.length > 0 && choices.has(filter.class))}
  <ColumnChooser all={names} shown={columns} choose={(shown) => choices.set(filter.class, shown)} />
{/if}
<div class="around">
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (the list is interactive unless it is empty) -->
  <div
    class="view"
    bind:this={view}
    bind:clientHeight={height}
    bind:clientWidth={width}
    onscroll={() => void scrolled()}
    role={visible.length > 0 ? 'listbox' : 'group'}
    aria-label="Entries, oldest first"
    aria-activedescendant={visible.some((line) => line.entry === chosen) ? `entry-${chosen}` : undefined}
    tabindex="0"
  >
    <div class="head" style:min-width={leastWidth} style:grid-template-columns={template} aria-hidden="true">
      <span>Number</span>
      {#if classColumns > 0}<span>Class</span>{/if}
      {#each columns as name (name)}<span class="cut">{name}</span>{:else}<span></span>{/each}
      <span class="right">State, lease</span>
    </div>
    <div class="all" style:min-width={leastWidth} style:height="{rows.lines.length * ROW}px">
      {#each visible as line, i (line.entry)}
        <!-- svelte-ignore a11y_click_events_have_key_events (the list handles keyboard input) -->
        <div
          class="line"
          id="entry-{line.entry}"
          role="option"
          tabindex="-1"
          aria-selected={line.entry === chosen}
          style:top="{(first + i) * ROW}px"
          style:grid-template-columns={template}
          onclick={() => choose(line.entry)}
        >
          <span class="mono dim">{line.entry}</span>
          {#if classColumns > 0}<span class="cut" title={line.className}>{line.name}</span>{/if}
          {#each columns as name (name)}
            {const value = $derived(line.values[names.indexOf(name)])}
            <span class={['cut', { num: value && isNumber(value) }]}>
              {#if !value || value.kind === 'null' || value.kind === 'missing'}<span class="faint">–</span>
              {:else}<bdi>{brief(value)}</bdi>{/if}
            </span>
          {:else}<span></span>{/each}
          <span class="right dim">
            {#if line.keeping === 'dead'}<span class="tag bad">dead</span>
            {:else if line.keeping === 'delayed' && line.attempts > 0}<span class="tag warn">retrying</span>
            {:else if line.keeping === 'delayed'}<span class="tag">delayed</span>
            {:else if line.keeping}<span class="tag warn">{line.keeping === 'token' ? 'lock' : 'held'}</span>
            {:else if line.expires < 0}–{:else}{time(Math.max(0, line.expires - now))}{/if}
          </span>
        </div>
      {/each}
    </div>
    {#if rows.problem && !away}<p class="hint" role="alert">{rows.problem}</p>
    {:else if !rows.problem && rows.lines.length === 0 && !rows.busy}
      {#if filter.where.length > 0}<NoMatch {space} {filter} />
      {:else}<p class="hint">There are no entries.</p>{/if}
    {/if}
  </div>
</div>
<div class="below">
  <span class="num grow cut" role="status">
    {#if rows.busy && rows.lines.length === 0}Searched up to #{count(rows.reached)} of #{count(last)} …
    {:else if atTop}from #{count(atTop)} · {extent}{/if}
  </span>
  {#if rows.at}
    <span class="num">Listed at {moment(rows.at)}</span>
    <button class="link" onclick={() => void load(rows, rows.atStart && top < ROW ? 1 : atTop)}>Refresh</button>
  {/if}
  <span class="row">
    <input
      type="range"
      min="1"
      max={Math.max(1, last)}
      value={atTop || 1}
      onchange={(event) => void jump(event.currentTarget.valueAsNumber)}
      aria-label="Jump to entry number"
    />
    <button class="link" onclick={() => void oldest()}>Oldest</button>
    <button class="link" onclick={() => void newest()}>Newest</button>
  </span>
</div>

<style>
  .head,
  .line {
    display: grid;
    align-items: center;
    gap: 10px;
    padding: 0 14px;
  }
  .head {
    position: sticky;
    top: 0;
    z-index: 1;
    height: 30px;
    border-bottom: 1px solid var(--line);
    background: var(--bg);
    color: var(--faint);
    font-size: 11.5px;
  }
  .around {
    position: relative;
    flex: 1;
    min-height: 0;
  }
  .view {
    position: absolute;
    inset: 0;
    overflow: auto;
    overflow-anchor: none;
  }
  .view:focus-visible {
    outline-offset: -2px;
  }
  .view:has([aria-selected='true']) {
    outline: 0;
  }
  .view:focus-visible [aria-selected='true'] {
    box-shadow: inset 3px 0 var(--accent);
  }
  .all {
    position: relative;
  }
  .line {
    position: absolute;
    right: 0;
    left: 0;
    height: 32px;
    border-bottom: 1px solid var(--line);
    cursor: pointer;
  }
  .line:hover {
    background: var(--sunk);
  }
  .line[aria-selected='true'] {
    background: var(--accent-bg);
  }
  .below {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 12px;
    padding: 7px 14px;
    border-top: 1px solid var(--line);
    color: var(--dim);
    font-size: 12px;
  }
  [role='status'] {
    flex-basis: 190px;
  }
  input {
    width: clamp(80px, 11vw, 240px);
    accent-color: var(--accent);
  }
</style>
