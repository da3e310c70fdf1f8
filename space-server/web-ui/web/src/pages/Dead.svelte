<script lang="ts">
  import { untrack } from 'svelte';
  import { get, of } from '../lib/api';
  import { command, quoted } from '../lib/commands.svelte';
  import { address } from '../lib/place.svelte';
  import type { ClassFigures, Overview } from '../lib/types';
  import { count } from '../lib/words';
  import Copy from '../parts/Copy.svelte';
  import Revive from '../parts/Revive.svelte';

  /** Groups the dead entries of a class, or of all classes, by reason. It counts them once, and then on request. */
  interface Props {
    space: string;
    className: string;
    frame: Overview;
    unlocked: boolean;
  }
  let { space, className, frame, unlocked }: Props = $props();

  /** Dead entries with one reason, which is empty if they have various reasons. */
  interface Group {
    reason: string;
    entries: number[];
  }
  interface Page {
    spaceId: string;
    groups: Group[];
    reached: number;
    end: boolean;
  }

  const MOST_KEPT: number = 5000;
  const MOST_SHOWN: number = 50;
  const MOST_LINKS: number = 8;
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
    [groups, counted, problem, spaceId] = [null, 0, '', ''];
    const rest: number[] = [];
    // eslint-disable-next-line svelte/prefer-svelte-reactivity -- the page never shows this map
    const byReason: Map<string, number[]> = new Map();
    for (const { type } of types) {
      for (let page: Page = { spaceId, groups: [], reached: 0, end: false }; !page.end;) {
        page = await get<Page>(of(space, `/dead/${type}?after=${page.reached}`), signal);
        spaceId ||= page.spaceId;
        for (const { reason, entries } of page.groups) {
          if (reason !== '' && !byReason.has(reason) && byReason.size < MOST_KEPT) {
            byReason.set(reason, []);
          }
          (byReason.get(reason) ?? rest).push(...entries);
          counted += entries.length;
        }
      }
    }
    const sorted: Group[] = [...byReason]
      .map(([reason, entries]): Group => ({ reason, entries }))
      .sort((a, b) => b.entries.length - a.entries.length);
    const others: number[] = rest.concat(sorted.splice(MOST_SHOWN).flatMap((group) => group.entries));
    groups = others.length > 0 ? [...sorted, { reason: '', entries: others }] : sorted;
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
        {#if all.length > 0 && unlocked}
          <Revive {space} {groups} {className} {spaceId} what="all {described(all.length)}" suffix=" all" {done} />
        {:else if all.length > 0}
          <Copy
            text={command('dead', space, `${className && quoted(className)} --retry`.trim())}
            label="Copy command to retry"
          />
        {/if}
      </header>
      <p class="note">An entry is dead after its last failed attempt, or if a program has rejected it.</p>
      {#each groups as group (group.reason)}
        <div class="group actions">
          <b class="num">{count(group.entries.length)}</b>
          <div class="grow">
            <p>
              {#if group.reason}<bdi>{group.reason}</bdi>{:else}<i>Too many different reasons to group</i>{/if}
            </p>
            <p class="links">
              {#each group.entries.slice(0, MOST_LINKS) as entry (entry)}
                <a class="link" href={address(space, 'entries', className, { entry })}>#{entry}</a>
              {/each}
              {#if group.entries.length > MOST_LINKS}
                <span class="faint">and {count(group.entries.length - MOST_LINKS)} more</span>
              {/if}
            </p>
          </div>
          {#if unlocked}
            <Revive {space} groups={[group]} {className} {spaceId} what={described(group.entries.length)} {done} />
          {/if}
        </div>
      {/each}
    </section>
  {/if}
</div>

<style>
  .actions,
  .links {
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
