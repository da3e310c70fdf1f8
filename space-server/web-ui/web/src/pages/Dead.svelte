<script lang="ts">
  import { untrack } from 'svelte';
  import { get, of } from '../lib/api';
  import { command, quoted } from '../lib/commands.svelte';
  import { joined, kindsOf, withPatternsOnly, type Group, type Kind } from '../lib/dead';
  import { may } from '../lib/rights.svelte';
  import type { ClassFigures, Overview } from '../lib/types';
  import { count, moment } from '../lib/words';
  import Copy from '../parts/Copy.svelte';
  import DeadEntry from '../parts/DeadEntry.svelte';
  import Revive from '../parts/Revive.svelte';

  /** Groups the dead entries of a class, or of all classes, by cause. A list changes only on request, so that no button moves under the pointer. */
  interface Props {
    space: string;
    className: string;
    frame: Overview;
  }
  let { space, className, frame }: Props = $props();

  interface Page {
    spaceId: string;
    groups: Group[];
    reached: number;
    end: boolean;
  }

  /** The number of messages beyond which only their patterns are kept. */
  const MOST_KEPT: number = 5000;
  const MOST_SHOWN: number = 50;
  /** The number of groups whose entries are loaded at once. */
  const MOST_OPEN: number = 10;
  const FIRST_ENTRIES: number = 3;
  const MORE_ENTRIES: number = 10;
  const FIRST_KINDS: number = 10;
  /** The number of further entries that the user has asked for, by the position of their group. */
  let more: Record<number, number> = $state({});
  let groups: Group[] | null = $state.raw(null);
  /** The number of further messages that the user has asked for, by the position of their group. */
  let moreKinds: Record<number, number> = $state({});
  let counted: number = $state(0);
  let countedMillis: number = $state(0);
  let problem: string = $state('');
  let spaceId: string = $state('');
  let report: string = $state('');
  let round: number = $state(0);
  let types: ClassFigures[] = $derived(
    frame.classes.filter((each) => !each.internal && (className === '' || each.className === className)),
  );
  let dead: number = $derived(types.reduce((sum, each) => sum + each.dead, 0));
  let kind: string = $derived(className === '' ? '' : `${types[0]?.name ?? className} `);
  let kinds: Kind[][] = $derived.by((): Kind[][] => (groups ?? []).map(kindsOf));
  let all: number[] = $derived.by((): number[] => (groups ?? []).flatMap((group) => group.entries));

  $effect(() => {
    void round;
    const stop: AbortController = new AbortController();
    untrack(() => load(stop.signal)).catch((e: unknown): void => {
      problem = stop.signal.aborted ? problem : (e as Error).message;
    });
    return (): void => stop.abort();
  });

  // An empty list has no buttons, so it follows the space.
  $effect(() => {
    void frame;
    untrack(() => {
      round += groups?.length === 0 && dead > 0 ? 1 : 0;
    });
  });

  async function load(signal: AbortSignal): Promise<void> {
    [groups, counted, problem, spaceId, more, moreKinds] = [null, 0, '', '', {}, {}];
    const found: Group[] = [];
    const at: number = Date.now();
    let kept: number = 0;
    for (const { type } of types) {
      for (let page: Page = { spaceId, groups: [], reached: 0, end: false }; !page.end;) {
        page = await get<Page>(of(space, `/dead/${type}?by=cause&after=${page.reached}`), signal);
        spaceId ||= page.spaceId;
        kept += page.groups.reduce((sum, group) => sum + group.messages.length, 0);
        found.push(...(kept > MOST_KEPT ? page.groups.map(withPatternsOnly) : page.groups));
        counted += page.groups.reduce((sum, group) => sum + group.entries.length, 0);
      }
    }
    const sorted: Group[] = [...Map.groupBy(found, (group) => group.cause)]
      .map(([cause, parts]): Group => joined(cause, parts))
      .sort((a, b) => b.entries.length - a.entries.length);
    const others: Group[] = sorted.splice(MOST_SHOWN);
    [groups, countedMillis] = [others.length > 0 ? [...sorted, joined('', others)] : sorted, at];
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
  {:else if !groups || (groups.length === 0 && dead > 0)}
    <p class="hint">Counting the dead entries … {counted > 0 ? count(counted) : ''}</p>
  {:else}
    <section class="card" aria-label="Dead entries">
      <header class="actions">
        <h2 class="grow">{all.length === 0 ? `No ${kind}entry is dead.` : described(all.length)}</h2>
        {#if dead !== all.length}
          <button class="btn quiet" onclick={() => round++}>Count again ({count(dead)} now)</button>
        {/if}
        {#if all.length > 0 && may(space, ['take'])}
          {const isMixed = $derived(kinds.flat().length > 1)}
          <Revive
            {space}
            {groups}
            {className}
            {spaceId}
            what="all {described(all.length)}"
            {isMixed}
            suffix=" all"
            {done}
          />
        {:else if all.length > 0}
          <Copy
            text={command('dead', space, `${className && quoted(className)} --revive`.trim())}
            label="Copy command to revive"
          />
        {/if}
      </header>
      <p class="note">
        An entry is dead after its last failed attempt, or if a program has rejected it. {#if all.length > 0}These
          entries were counted at {moment(countedMillis)}.{/if}
      </p>
      {#each groups as group, at (group.cause)}
        {const shown = $derived((at < MOST_OPEN ? FIRST_ENTRIES : 0) + (more[at] ?? 0))}
        {const own = $derived(kinds[at] ?? [])}
        {const listed = $derived(FIRST_KINDS + (moreKinds[at] ?? 0))}
        <div class="group actions">
          <b class="num">{count(group.entries.length)}</b>
          <div class="grow">
            <p>
              {#if group.cause}<b><bdi>{group.cause}</bdi></b>{:else}<i>Too many different causes to group</i>{/if}
            </p>
            {#each own.length > 1 ? own.slice(0, listed) : [] as { message, entries } (message)}
              <div class="message actions">
                <b class="num">{count(entries.length)}</b>
                <bdi class="grow">{message}</bdi>
                <Revive
                  {space}
                  groups={[{ cause: group.cause, message, entries }]}
                  {className}
                  {spaceId}
                  what={described(entries.length)}
                  {done}
                />
              </div>
            {/each}
            {#if own.length > listed}
              <button class="link more" onclick={() => (moreKinds[at] = listed)}>
                Show more of the {count(own.length - listed)} other messages
              </button>
            {/if}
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
          <Revive
            {space}
            groups={[group]}
            {className}
            {spaceId}
            what={described(group.entries.length)}
            isMixed={own.length > 1}
            {done}
          />
        </div>
      {/each}
    </section>
  {/if}
</div>

<style>
  .message {
    margin-top: 6px;
  }
  .message > b {
    min-width: 40px;
  }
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
