<script lang="ts">
  import { untrack } from 'svelte';
  import { get, post } from '../lib/api';
  import { ANY, type ClassRow, rowsOf } from '../lib/classes';
  import { command } from '../lib/commands.svelte';
  import { address, adjust, place } from '../lib/place.svelte';
  import type { Latest } from '../lib/rows.svelte';
  import type { FieldName, Filter, Overview, Test } from '../lib/types';
  import { count } from '../lib/words';
  import ClassList from '../parts/ClassList.svelte';
  import EntryDetail from '../parts/EntryDetail.svelte';
  import EntryTable from '../parts/EntryTable.svelte';
  import Query from '../parts/Query.svelte';
  import StoryList from '../parts/StoryList.svelte';

  interface Props {
    space: string;
    frame: Overview | null;
    away: boolean;
  }
  let { space, frame, away }: Props = $props();

  let rows: ClassRow[] = $derived(rowsOf(frame));
  let chosen: number = $derived(place().entry);
  let isHistory: boolean = $derived(place().page === 'history');
  /** Empty for an entry that was selected by ID, until the entry has loaded and its class is known. */
  let className: string = $derived(place().detail || (chosen > 0 ? '' : (rows[0]?.className ?? '')));
  let type: number = $derived(place().type);
  let here: ClassRow | undefined = $derived(rows.find((row) => row.className === className && row.type === type));
  let where: Test[] = $state.raw([]);
  /** The name under which the console has saved these conditions. */
  let kept: string = $state('');
  let lost: string = $state('');
  let filter: Filter = $derived({ class: className, type, where });
  let fields: FieldName[] = $state.raw([]);
  /** The entry that the user has written last. The table reloads when it changes. */
  let written: number = $state(0);
  /** The state of the entry in the panel, which the table must not contradict. */
  let latest: Latest = $state.raw({ entry: 0, line: undefined });

  $effect(() => {
    const wanted: string = place().filter;
    if (wanted === untrack(() => kept)) {
      return;
    } else if (wanted === '') {
      where = [];
      kept = '';
      return;
    }
    get<Filter>(`/api/filters/${encodeURIComponent(wanted)}`).then(
      (answer): void => {
        where = answer.where;
        kept = wanted;
      },
      (e: Error): void => {
        lost = e.message;
        adjust({ filter: '' });
      },
    );
  });

  /** Saves the filter and puts its name in the URL, so that it survives a reload and can be shared. */
  async function change(next: Test[]): Promise<void> {
    lost = '';
    where = next;
    const wanted: Filter = { class: className, type, where: next };
    kept =
      next.length === 0
        ? ''
        : await post<{ filter: string }>('/api/filters', wanted).then(
            (answer) => answer.filter,
            () => '',
          );
    adjust({ filter: kept });
  }

  function found(state: Latest): void {
    latest = state;
    const { line } = state;
    if (line && place().detail === '' && place().entry === line.entry) {
      const versions: number = rows.filter((row) => row.className === line.className).length;
      adjust({ detail: line.className, type: versions > 1 ? line.type : 0 });
    }
  }
</script>

<div class="page tight">
  {#if frame && rows.length === 1 && !away && chosen === 0}
    <p class="hint">
      The space is empty. <code class="mono">{command('write', space, 'Message text=string:hello')}</code> writes an entry.
    </p>
  {:else if className || chosen}
    <div class={['panes', { open: chosen > 0 }]}>
      <ClassList {space} {rows} {here} />
      <section class="middle" aria-label="Entries of {className}">
        {#if className && place().filter === kept}
          <div class="query">
            <b class="cut" title={className}>{here?.name ?? className}</b>
            {#if here?.version}<span class="dim cut">{here.version}</span>{/if}
            <Query {where} {fields} change={(next) => void change(next)} />
            <span class="grow"></span>
            {#if lost}<span class="dim" role="alert">{lost}</span>{/if}
            {#if here?.held}<span class="dim wide">{count(here.held)} held</span>{/if}
            {#if here?.delayed}<span class="dim wide">{count(here.delayed)} delayed</span>{/if}
            {#if here?.dead}
              <a class="link" href={address(space, 'dead', here.isAll ? '' : className)}>{count(here.dead)} dead</a>
            {/if}
            <a class="link" href={address(space, isHistory ? 'entries' : 'history', className, { type, filter: kept })}>
              {isHistory ? 'Current entries' : 'History'}
            </a>
          </div>
          {#if isHistory}
            <StoryList {space} {filter} choose={(entry) => adjust({ entry })} learn={(known) => (fields = known)} />
          {:else}
            <EntryTable
              {space}
              {filter}
              last={frame?.last ?? 0}
              now={frame?.now ?? Date.now()}
              total={here?.entries ?? 0}
              {away}
              {written}
              {latest}
              {chosen}
              choose={(entry) => adjust({ entry })}
              learn={(known) => (fields = known)}
            />
          {/if}
        {/if}
      </section>
      {#if chosen > 0}
        {#key chosen}
          <EntryDetail
            {space}
            entry={chosen}
            now={frame?.now ?? Date.now()}
            lag={frame?.lagMillis ?? 0}
            {found}
            written={(entry) => {
              adjust({ entry });
              written = entry;
            }}
            close={() => adjust({ entry: 0, detail: place().detail || ANY })}
          />
        {/key}
      {/if}
    </div>
  {:else if !away}
    <p class="hint">Loading …</p>
  {/if}
</div>

<style>
  .panes {
    display: grid;
    flex: 1;
    grid-template-rows: minmax(0, 1fr);
    grid-template-columns: 204px minmax(0, 1fr);
    min-height: 0;
  }
  .panes.open {
    grid-template-columns: 204px minmax(0, 1fr) 322px;
  }
  .middle {
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }
  .query > a {
    margin-left: 8px;
  }
  .query {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px;
    min-height: 49px;
    padding: 9px 14px;
    border-bottom: 1px solid var(--line);
  }
  @media (max-width: 1100px) {
    .panes.open {
      grid-template-columns: 204px minmax(0, 1fr);
    }
  }
  @media (max-width: 760px) {
    .panes,
    .panes.open {
      grid-template-rows: auto minmax(0, 1fr);
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
