<script lang="ts">
  import { markOf, paintOf, sizeOf, wordsOf } from '../lib/account';
  import { inPipelineOrder } from '../lib/pipeline';
  import { address } from '../lib/place.svelte';
  import type { Alert, Queue } from '../lib/types';
  import { bytes, count, rate, time, whereabouts } from '../lib/words';
  import AccountBar from './AccountBar.svelte';
  import Sparkline from './Sparkline.svelte';

  /** Shows each of the user's classes as a queue. A figure that is zero or unknown is left out. */
  let { space, queues, problems }: { space: string; queues: Queue[]; problems: Alert[] } = $props();

  const MOST_CLASSES: number = 12;
  const MOST_NAMES: number = 2;
  let all: boolean = $state(false);
  let shown: Queue[] = $derived(
    inPipelineOrder(queues).filter((each, at) => all || at < MOST_CLASSES || markOf(each, problems)),
  );

  function oldest(queue: Queue): string {
    return queue.data || queue.oldestMillis < 1000
      ? ''
      : `${queue.oldestAtLeast ? 'over ' : ''}${time(queue.oldestMillis)}`;
  }

  function consumers(queue: Queue): string {
    const names: string[] = queue.consumers.map((each) => each.name);
    const groups: string[] = [...new Set(names)].map((name): string => {
      const copies: number = names.filter((each) => each === name).length;
      return copies > 1 ? `${name} × ${copies}` : name;
    });
    const more: string = groups.length > MOST_NAMES ? ` and ${groups.length - MOST_NAMES} more` : '';
    return groups.slice(0, MOST_NAMES).join(', ') + more || (queue.data ? '' : 'none');
  }
</script>

{#snippet figure(label: string, text: string)}
  <td class={['right num', { blank: text === '' }]} data-label={label}>{text}</td>
{/snippet}

<table>
  <colgroup>
    {#each [19, 8.5, 27, 8, 8.5, 5, 5, 8.5, 10.5] as width, at (at)}<col style:width="{width}%" />{/each}
  </colgroup>
  <thead>
    <tr>
      <th>Queue</th>
      <th colspan="2">Entries</th>
      {#each ['Size', 'Oldest', 'In/s', 'Out/s'] as name (name)}<th class="right">{name}</th>{/each}
      <th class="trend">Last 5 min</th>
      <th>Consumers</th>
    </tr>
  </thead>
  <tbody>
    {#each shown as each (each.className)}
      {const { states } = $derived(each.account)}
      {const mark = $derived(markOf(each, problems))}
      <tr>
        <td class="name">
          <a href={address(space, 'queue', each.className)} title={each.className}><b>{each.name}</b></a>
          {#if mark}<span class="tag {mark.level}">{mark.words}</span>{/if}
          {#if each.pausedClass && each.cause !== 'paused'}<span class="tag">paused</span>{/if}
          {#if each.limit}<span class="tag">limit {each.limit}</span>{/if}
        </td>
        <td class="bar"><AccountBar {states} height={10} /></td>
        <td class="states">
          {#each states as share, at (at)}
            {const text = $derived(`${sizeOf(share)} ${wordsOf(share)}`)}
            <span class="num">
              {#if states.length > 1}<i class="swatch" style:background={paintOf(share)}></i>{/if}
              {#if share.state === 'dead'}<a class="link" href={address(space, 'dead', each.className)}>{text}</a>
              {:else}{text}{/if}
            </span>
          {:else}<span class="faint">empty</span>{/each}
          {#if each.leftMillis >= 5000}<span class="faint">empty in {time(each.leftMillis)}</span>{/if}
        </td>
        {@render figure('Size', each.account.bytes > 0 ? bytes(each.account.bytes) : '')}
        {@render figure('Oldest', oldest(each))}
        {@render figure('In/s', each.in > 0 ? rate(each.in) : '')}
        {@render figure('Out/s', each.out > 0 ? rate(each.out) : '')}
        <td class="trend">
          {#if each.chart.some((ready) => ready > 0)}<Sparkline values={each.chart} />{/if}
        </td>
        <td
          class={['who dim', { blank: consumers(each) === '' }]}
          data-label="Consumers"
          title={each.consumers.map((who) => who.name + whereabouts(who)).join('\n')}
        >
          <bdi>{consumers(each)}</bdi>
        </td>
      </tr>
    {/each}
  </tbody>
</table>
{#if shown.length < queues.length}
  <p class="note">
    <button class="link" onclick={() => (all = true)}>Show all {count(queues.length)} classes</button>
  </p>
{/if}

<style>
  table {
    table-layout: fixed;
  }
  th:not(:first-child),
  td:not(:first-child) {
    padding-left: 0;
  }
  td {
    padding-block: 6px;
  }
  .name a:hover {
    color: var(--accent);
  }
  .name a {
    margin-right: 3px;
  }
  .swatch {
    margin-right: 1px;
  }
  tr > .trend:not(:first-child) {
    padding-left: 10px;
  }
  .states > span {
    display: inline-block;
    margin-right: 10px;
  }
  .who,
  .name {
    overflow-wrap: anywhere;
  }
  .num {
    white-space: nowrap;
  }
  @media (max-width: 1150px) {
    colgroup,
    thead,
    .trend,
    .blank {
      display: none;
    }
    tr {
      display: flex;
      flex-wrap: wrap;
      gap: 5px 14px;
      padding: 10px 14px;
      border-top: 1px solid var(--line);
    }
    td {
      padding: 0;
      border: 0;
    }
    .name,
    .bar,
    .states {
      flex-basis: 100%;
    }
    td[data-label] {
      font-size: 11.5px;
    }
    td[data-label]::before {
      content: attr(data-label) ' ';
      color: var(--faint);
    }
  }
</style>
