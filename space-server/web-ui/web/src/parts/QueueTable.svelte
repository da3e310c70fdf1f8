<script lang="ts">
  import { rowsOf } from '../lib/classes';
  import { command } from '../lib/commands.svelte';
  import { address } from '../lib/place.svelte';
  import type { Overview, Queue } from '../lib/types';
  import { bytes, count, rate, time, whereabouts } from '../lib/words';

  /** Shows each of the user's classes as a queue. */
  let { space, frame }: { space: string; frame: Overview } = $props();

  const MOST_CLASSES: number = 12;
  const MOST_NAMES: number = 3;
  let all: boolean = $state(false);
  /** Classes with dead entries come first. Within both groups the order is stable, so that rows do not jump. */
  let queues: Queue[] = $derived(
    [...frame.queues].sort((a, b) => Math.sign(b.dead) - Math.sign(a.dead) || a.name.localeCompare(b.name)),
  );
  let internal = $derived(rowsOf(frame).filter((row) => row.isInternal && row.version === ''));

  function oldest(queue: Queue): string {
    return queue.ready === 0 || queue.oldestMillis < 0
      ? '–'
      : `${queue.oldestAtLeast ? 'at least ' : ''}${time(queue.oldestMillis)}`;
  }

  function left(queue: Queue): string {
    if (queue.leftMillis > 0) {
      return time(queue.leftMillis);
    }
    return queue.leftMillis < 0 && queue.in > queue.out ? 'growing' : '–';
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

<section class="card" aria-label="Queues">
  <header>
    <h2 class="grow">Entries by class</h2>
    <a class="link" href={address(space, 'entries')}>Browse entries</a>
  </header>
  {#if queues.length === 0}
    <p class="empty">
      No entries of your own classes yet.
      <code class="mono">{command('write', space, 'Message text=string:hello')}</code> writes one.
    </p>
  {:else}
    <table>
      <thead>
        <tr>
          <th>Class</th>
          {#each ['Ready', 'Held', 'Delayed', 'Dead', 'Oldest ready', 'In/s', 'Out/s', 'Empty in'] as name (name)}
            <th class="right">{name}</th>
          {/each}
          <th>Consumers</th>
        </tr>
      </thead>
      <tbody>
        {#each queues.slice(0, all ? undefined : MOST_CLASSES) as each (each.className)}
          <tr>
            <td class="name">
              <a href={address(space, 'entries', each.className)} title={each.className}><b>{each.name}</b></a>
            </td>
            <td class="right num" data-label="Ready">{count(each.ready)}</td>
            <td class="right num" data-label="Held">{count(each.held)}</td>
            <td class="right num" data-label="Delayed">{count(each.delayed)}</td>
            <td class="right num" data-label="Dead">
              {#if each.dead > 0}
                <a class="tag bad" href={address(space, 'dead', each.className)}>{count(each.dead)}</a>
              {:else}0{/if}
            </td>
            <td class="right num" data-label="Oldest ready">{oldest(each)}</td>
            <td class="right num" data-label="In/s">{each.in < 0 ? '–' : rate(each.in)}</td>
            <td class="right num" data-label="Out/s">{each.out < 0 ? '–' : rate(each.out)}</td>
            <td class="right num" data-label="Empty in">{left(each)}</td>
            <td
              class="name dim"
              data-label="Consumers"
              title={each.consumers?.map((who) => who.name + whereabouts(who)).join('\n')}
            >
              <bdi>{consumers(each)}</bdi>
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
  {#if !all && queues.length > MOST_CLASSES}
    <p class="note">
      <button class="link" onclick={() => (all = true)}>Show all {count(queues.length)} classes</button>
    </p>
  {/if}
  {#if internal[0]}
    <p class="note">
      <a class="link" href={address(space, 'entries', internal[0].className)}>Internal to the grid</a>:
      {count(internal.reduce((sum, row) => sum + row.entries, 0))} entries,
      {bytes(internal.reduce((sum, row) => sum + row.bytes, 0))}
    </p>
  {/if}
</section>

<style>
  .name {
    overflow-wrap: anywhere;
  }
  .num {
    white-space: nowrap;
  }
  @media (max-width: 1100px) {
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
    td.name,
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
