<script lang="ts">
  import { address } from '../lib/place.svelte';
  import type { Queue } from '../lib/types';
  import { count, counted, rate, time, whereabouts } from '../lib/words';
  import Sparkline from './Sparkline.svelte';
  import Throttle from './Throttle.svelte';

  /** Shows each of the user's classes as a queue. */
  let { space, queues, unlocked }: { space: string; queues: Queue[]; unlocked: boolean } = $props();

  const COLUMNS: string[] = ['Ready', 'Oldest', 'In/s', 'Out/s', 'Failed/s', 'Empty in', 'Held', 'Delayed', 'Dead'];
  const MOST_CLASSES: number = 12;
  const MOST_NAMES: number = 3;
  let all: boolean = $state(false);
  /** Classes with an alert come first and data last. Within these groups the order is stable, so that rows do not jump. */
  let sorted: Queue[] = $derived(
    [...queues].sort((a, b) => rank(a) - rank(b) || a.name.localeCompare(b.name, 'en', { numeric: true })),
  );

  function rank(queue: Queue): number {
    return queue.finding ? 0 : queue.data ? 2 : 1;
  }

  function known(perSecond: number): string {
    return perSecond < 0 ? '–' : rate(perSecond);
  }

  function oldest(queue: Queue): string {
    return queue.ready === 0 || queue.data || queue.oldestMillis < 0
      ? '–'
      : `${queue.oldestAtLeast ? 'at least ' : ''}${time(queue.oldestMillis)}`;
  }

  function left(queue: Queue): string {
    if (queue.leftMillis > 0) {
      return time(queue.leftMillis);
    }
    return queue.finding === 'growing' ? 'growing' : '–';
  }

  function consumers(queue: Queue): string {
    const names: string[] = (queue.consumers ?? []).map((each) => each.name);
    const groups: string[] = [...new Set(names)].map((name): string => {
      const copies: number = names.filter((each) => each === name).length;
      return copies > 1 ? `${name} × ${copies}` : name;
    });
    const more: string = groups.length > MOST_NAMES ? ` and ${groups.length - MOST_NAMES} more` : '';
    return queue.consumers ? groups.slice(0, MOST_NAMES).join(', ') + more || 'none' : '–';
  }
</script>

<table>
  <thead>
    <tr>
      <th>Class</th>
      {#each COLUMNS as name (name)}<th class="right">{name}</th>{/each}
      <th>Consumers</th>
      {#if unlocked}<th><span class="sr">Actions</span></th>{/if}
    </tr>
  </thead>
  <tbody>
    {#each sorted.slice(0, all ? undefined : MOST_CLASSES) as each (each.className)}
      <tr>
        <td class="name">
          <a href={address(space, 'entries', each.className)} title={each.className}><b>{each.name}</b></a>
          {#if each.pausedClass}<span class="tag warn">paused</span>{/if}
          {#if each.limit}<span class="tag">limit {each.limit}</span>{/if}
          {#if each.blockedGroups > 0}<span class="tag warn">{counted(each.blockedGroups, 'group')} blocked</span>{/if}
        </td>
        <td class="right num ready" data-label="Ready">{count(each.ready)} <Sparkline values={each.chart} /></td>
        <td class="right num" data-label="Oldest">{oldest(each)}</td>
        <td class="right num" data-label="In/s">{known(each.in)}</td>
        <td class="right num" data-label="Out/s">{known(each.out)}</td>
        <td class="right num" class:failed={each.failures > 0} data-label="Failed/s">{known(each.failures)}</td>
        <td class="right num" data-label="Empty in">{left(each)}</td>
        <td class="right num" data-label="Held">{count(each.held)}</td>
        <td class="right num" data-label="Delayed">{count(each.delayed)}</td>
        <td class="right num" data-label="Dead">
          {#if each.dead > 0}
            <a class="tag bad" href={address(space, 'dead', each.className)}>{count(each.dead)}</a>
          {:else}0{/if}
        </td>
        <td
          class="who dim"
          data-label="Consumers"
          title={each.consumers?.map((who) => who.name + whereabouts(who)).join('\n')}
        >
          <bdi>{consumers(each)}</bdi>
        </td>
        {#if unlocked}<td class="name">
            {#if !each.data}<Throttle {space} queue={each} />{/if}
          </td>{/if}
      </tr>
    {/each}
  </tbody>
</table>
{#if !all && queues.length > MOST_CLASSES}
  <p class="note">
    <button class="link" onclick={() => (all = true)}>Show all {count(queues.length)} classes</button>
  </p>
{/if}

<style>
  th:not(:first-child),
  td:not(:first-child) {
    padding-left: 0;
  }
  .failed {
    color: var(--bad);
  }
  .who,
  .name {
    overflow-wrap: anywhere;
  }
  .num {
    white-space: nowrap;
  }
  @media (max-width: 1200px) {
    thead {
      display: none;
    }
    tr {
      display: grid;
      grid-template-columns: repeat(4, minmax(0, 1fr));
      gap: 6px 10px;
      padding: 10px 14px;
      border-top: 1px solid var(--line);
    }
    td.name {
      grid-column: 1 / -1;
    }
    td.ready,
    td.who {
      grid-column: span 2;
    }
    td.name,
    td.who,
    td.num {
      padding: 0;
      border: 0;
      text-align: left;
      white-space: normal;
    }
    td[data-label]::before {
      content: attr(data-label);
      display: block;
      color: var(--faint);
      font-size: 11.5px;
    }
  }
</style>
