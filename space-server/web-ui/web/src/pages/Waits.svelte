<script lang="ts">
  import { get, of } from '../lib/api';
  import { command } from '../lib/commands.svelte';
  import { address, place } from '../lib/place.svelte';
  import { may } from '../lib/rights.svelte';
  import type { Overview, Verdict, WaitLine } from '../lib/types';
  import { count, time } from '../lib/words';
  import Action from '../parts/Action.svelte';
  import Copy from '../parts/Copy.svelte';
  import HeldEntry from '../parts/HeldEntry.svelte';
  import VerdictCard from '../parts/VerdictCard.svelte';

  let { space, frame }: { space: string; frame: Overview | null } = $props();

  const names: Record<string, string> = {
    bad: 'cannot be served',
    warn: 'held',
    ok: 'normal',
    '': 'not fully checked',
  };
  let waits = $state.raw<WaitLine[] | null>(null);
  let verdict = $state.raw<Verdict | null>(null);
  let problem: string = $state('');
  let chosen = $derived(Number(place().detail) || 0);
  let shown = $derived(waits?.find((wait) => wait.number === chosen) ?? null);
  /** The grid's own requests come last, unless something is wrong with them. */
  let firstRoutine = $derived(waits?.find((wait) => wait.internal && (wait.level === '' || wait.level === 'ok')));
  /** The ID of the first matching entry that is held, or 0. */
  let held = $derived(verdict?.level === 'warn' ? (verdict.nearest.find((near) => near.entry > 0)?.entry ?? 0) : 0);

  $effect(() => {
    void frame?.now; // reload with every frame
    get<{ waits: WaitLine[] }>(of(space, '/waits')).then(
      (answer): void => {
        waits = answer.waits;
        problem = '';
      },
      (e: Error): void => {
        problem = e.message;
      },
    );
  });

  $effect(() => {
    if (chosen === 0) {
      verdict = null;
      return;
    }
    const stop: AbortController = new AbortController();
    const ask = (): void => {
      get<Verdict>(of(space, `/waits/${chosen}`), stop.signal).then(
        (answer): void => {
          verdict = answer;
          problem = '';
        },
        (e: Error): void => {
          problem = stop.signal.aborted ? problem : e.message;
        },
      );
    };
    ask();
    const again: number = window.setInterval(ask, 5000);
    return (): void => {
      stop.abort();
      clearInterval(again);
    };
  });
</script>

<div class="page tight">
  <div class={['why', { all: chosen === 0 }]}>
    <section class="list" aria-label="Waiting requests">
      {#if waits === null}
        <p class="hint">Loading …</p>
      {:else}
        {#each waits as wait (wait.number)}
          {#if wait === firstRoutine}<h2>Internal to the grid</h2>{/if}
          <a
            class="wait"
            href={address(space, 'waits', wait.number)}
            aria-current={wait.number === chosen ? 'true' : undefined}
          >
            <span class="row">
              <b class="grow cut">{wait.count > 1 ? `${count(wait.count)} × ` : ''}{wait.who}</b>
              <span class="tag {wait.level}">{wait.says ? names[wait.level] : 'new'}</span>
            </span>
            <span class="mono dim cut"><bdi>{wait.wanted}</bdi></span>
            <span class="row dim">
              <span class="grow">{wait.sinceMillis < 0 ? '' : `for ${time(wait.sinceMillis)}`}</span>
              <span>{wait.leftMillis < 0 ? 'no timeout' : `${time(wait.leftMillis)} left`}</span>
            </span>
          </a>
        {:else}
          <p class="hint">No take or read is currently waiting.</p>
        {/each}
      {/if}
    </section>
    <section class="reason" aria-label="Diagnosis">
      {#if problem && !verdict}<p class="hint" role="alert">{problem}</p>{/if}
      {#if verdict}
        <div class="row">
          <a class="btn quiet back" href={address(space, 'waits')}>‹ All</a>
          <code class="mono grow cut"><bdi>{verdict.wanted}</bdi></code>
          <span class="dim">{shown?.who ?? ''}</span>
        </div>
        <VerdictCard {verdict}>
          {#if held > 0}<HeldEntry {space} entry={held} now={frame?.now ?? Date.now()} />{/if}
        </VerdictCard>
        <div class="row">
          <Copy text={command('why', space, verdict.arguments)} label="Copy as command" />
          {#if may(space, ['administer']) && shown}
            <Action
              label="End this wait"
              action="End it"
              question="End the waiting request of {shown.who}?"
              path={of(space, `/waits/${chosen}/cancel`)}
              danger
            >
              The client’s call returns as if it had timed out.
            </Action>
          {/if}
        </div>
      {:else if chosen === 0 && waits?.length}
        <p class="hint">Select a request to see why it is waiting.</p>
      {/if}
    </section>
  </div>
</div>

<style>
  .why {
    display: grid;
    flex: 1;
    grid-template-rows: minmax(0, 1fr);
    grid-template-columns: minmax(300px, 0.85fr) minmax(0, 1.4fr);
    min-height: 0;
  }
  .list {
    overflow: auto;
    border-right: 1px solid var(--line);
  }
  h2 {
    margin: 0;
    padding: 20px 18px 4px;
    color: var(--faint);
    font-size: 11.5px;
    font-weight: 500;
  }
  .wait {
    display: grid;
    gap: 4px;
    padding: 11px 16px;
    border-bottom: 1px solid var(--line);
    border-left: 2px solid transparent;
  }
  .wait:hover {
    background: var(--sunk);
  }
  .wait[aria-current] {
    border-left-color: var(--accent);
    background: var(--accent-bg);
  }
  b {
    font-weight: 580;
  }
  .reason {
    display: flex;
    flex-direction: column;
    gap: 14px;
    padding: 14px 20px 28px;
    overflow: auto;
  }
  .reason > :global(*) {
    flex: none;
  }
  .back {
    display: none;
  }
  @media (max-width: 760px) {
    .why {
      grid-template-columns: minmax(0, 1fr);
    }
    .why:not(.all) .list,
    .why.all .reason {
      display: none;
    }
    .reason {
      padding: 12px;
    }
    .back {
      display: inline-flex;
    }
  }
</style>
