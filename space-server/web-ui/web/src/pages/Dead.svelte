<script lang="ts">
  import { untrack } from 'svelte';
  import { get, of } from '../lib/api';
  import { command, quoted } from '../lib/commands.svelte';
  import { may } from '../lib/rights.svelte';
  import type { ClassFigures, Overview } from '../lib/types';
  import { count } from '../lib/words';
  import Copy from '../parts/Copy.svelte';
  import DeadEntry from '../parts/DeadEntry.svelte';
  import Revive from '../parts/Revive.svelte';

  /** Groups the dead entries of a class, or of all classes, by cause. It counts them once, and then on request. */
  interface Props {
    space: string;
    className: string;
    frame: Overview;
  }
  let { space, className, frame }: Props = $props();

  /** Dead entries with one cause, which is empty if they have various causes. */
  interface Group {
    cause: string;
    entries: number[];
    diedMillis: number[];
  }
  interface Page {
    spaceId: string;
    groups: Group[];
    reached: number;
    end: boolean;
  }

  const MOST_KEPT: number = 5000;
  const MOST_SHOWN: number = 50;
  /** The number of groups whose entries are loaded at once. */
  const MOST_OPEN: number = 10;
  const FIRST_ENTRIES: number = 3;
  const MORE_ENTRIES: number = 10;
  /** The number of further entries that the user has asked for, by the position of their group. */
  let more: Record<number, number> = $state({});
  let groups: Group[] | null = $state.raw(null);
  let counted: number = $state(0);
  let problem: string = $state('');
  let spaceId: string = $state('');
  let report: string = $state('');
  let round: number = $state(0);
  let types: ClassFigures[] = $derived(
    frame.classes.filter((each) => !each.internal && (className === '' || each.className === className)),
  );
  let dead: number = $derived(types.reduce((sum, each) => sum + each.dead, 0));
  let kind: string = $derived(className === '' ? '' : `${types[0]?.name ?? className} `);
  let all: number[] = $derived.by((): number[] => (groups ?? []).flatMap((group) => group.entries));

  $effect(() => {
    void round;
    const stop: AbortController = new AbortController();
    untrack(() => load(stop.signal)).catch((e: unknown): void => {
      problem = stop.signal.aborted ? problem : (e as Error).message;
    });
    return (): void => stop.abort();
  });

  async function load(signal: AbortSignal): Promise<void> {
    [groups, counted, problem, spaceId, more] = [null, 0, '', '', {}];
    const rest: Group = { cause: '', entries: [], diedMillis: [] };
    // eslint-disable-next-line svelte/prefer-svelte-reactivity -- the page never shows this map
    const byCause: Map<string, Group> = new Map();
    for (const { type } of types) {
      for (let page: Page = { spaceId, groups: [], reached: 0, end: false }; !page.end;) {
        page = await get<Page>(of(space, `/dead/${type}?by=cause&after=${page.reached}`), signal);
        spaceId ||= page.spaceId;
        for (const { cause, entries, diedMillis } of page.groups) {
          if (cause !== '' && !byCause.has(cause) && byCause.size < MOST_KEPT) {
            byCause.set(cause, { cause, entries: [], diedMillis: [] });
          }
          const group: Group = byCause.get(cause) ?? rest;
          group.entries.push(...entries);
          group.diedMillis.push(...diedMillis);
          counted += entries.length;
        }
      }
    }
    const sorted: Group[] = [...byCause.values()].sort((a, b) => b.entries.length - a.entries.length);
    const others: Group[] = [rest, ...sorted.splice(MOST_SHOWN)];
    const entries: number[] = others.flatMap((group) => group.entries);
    const diedMillis: number[] = others.flatMap((group) => group.diedMillis);
    groups = entries.length > 0 ? [...sorted, { cause: '', entries, diedMillis }] : sorted;
  }

  /** Returns the positions of the last entries of a group, newest first. */
  function newest(group: Group, most: number): number[] {
    return Array.from({ length: Math.min(most, group.entries.length) }, (_, at) => group.entries.length - 1 - at);
  }

  function done(result: string): void {
    report = result;
    round++;
  }

  function described(entries: number): string {
    return `${count(entries)} dead ${kind}${entries === 1 ? 'entry' : 'entries'}`;
  }
</script>

<div class="page">
  {#if report}<p class="dim" role="status">{report}</p>{/if}
  {#if problem}
    <p class="hint" role="alert">{problem} <button class="link" onclick={() => round++}>Count again</button></p>
  {:else if !groups}
    <p class="hint">Counting the dead entries … {counted > 0 ? count(counted) : ''}</p>
  {:else}
    <section class="card" aria-label="Dead entries">
      <header class="actions">
        <h2 class="grow">{all.length === 0 ? `No ${kind}entry is dead.` : described(all.length)}</h2>
        {#if dead !== all.length}
          <button class="btn quiet" onclick={() => round++}>Count again ({count(dead)} now)</button>
        {/if}
        {#if all.length > 0 && may(space, ['take'])}
          <Revive {space} {groups} {className} {spaceId} what="all {described(all.length)}" suffix=" all" {done} />
        {:else if all.length > 0}
          <Copy
            text={command('dead', space, `${className && quoted(className)} --retry`.trim())}
            label="Copy command to retry"
          />
        {/if}
      </header>
      <p class="note">An entry is dead after its last failed attempt, or if a program has rejected it.</p>
      {#each groups as group, at (group.cause)}
        {const shown = $derived((at < MOST_OPEN ? FIRST_ENTRIES : 0) + (more[at] ?? 0))}
        <div class="group actions">
          <b class="num">{count(group.entries.length)}</b>
          <div class="grow">
            <p>
              {#if group.cause}<b><bdi>{group.cause}</bdi></b>{:else}<i>Too many different causes to group</i>{/if}
            </p>
            {#each newest(group, shown) as index (index)}
              <DeadEntry
                {space}
                {className}
                entry={group.entries[index] ?? 0}
                diedMillis={group.diedMillis[index] ?? 0}
                cause={group.cause}
              />
            {/each}
            {#if group.entries.length > shown}
              <button class="link more" onclick={() => (more[at] = (more[at] ?? 0) + MORE_ENTRIES)}>
                Show {count(Math.min(MORE_ENTRIES, group.entries.length - shown))} more
              </button>
            {/if}
          </div>
          <Revive {space} groups={[group]} {className} {spaceId} what={described(group.entries.length)} {done} />
        </div>
      {/each}
    </section>
  {/if}
</div>

<style>
  .more {
    margin-top: 6px;
  }
  .actions {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 4px 10px;
  }
  .group {
    padding: 10px 14px;
    border-top: 1px solid var(--line);
  }
  .group > b {
    min-width: 64px;
  }
  .grow {
    flex-basis: 260px;
    overflow-wrap: anywhere;
  }
</style>
