<script lang="ts">
  import type { Snippet } from 'svelte';
  import { address } from '../lib/place.svelte';
  import type { Queue, Schedule } from '../lib/types';
  import { moment, time } from '../lib/words';
  import Pipeline from './Pipeline.svelte';
  import QueueTable from './QueueTable.svelte';

  /** The pipeline, the queues and the schedules of one space. Further notes follow as children. */
  interface Props {
    space: string;
    title: string;
    queues: Queue[];
    schedules: Schedule[];
    unlocked: boolean;
    children?: Snippet;
  }
  let { space, title, queues, schedules, unlocked, children }: Props = $props();
</script>

<section class="card" aria-label="Queues">
  <header>
    <h2 class="grow cut">{title}</h2>
    <a class="link" href={address(space, 'entries')}>Browse entries</a>
  </header>
  {#if queues.length > 0}
    <QueueTable {space} {queues} {unlocked} />
    <div class="drawing"><Pipeline {space} {queues} /></div>
  {/if}
  {#each schedules as each, at (at)}
    <p class="schedule">
      <span class="dim">Schedule</span> <b><bdi>{each.name}</bdi></b>
      <span class="grow dim"><bdi>{each.times}</bdi></span>
      <span class="num">
        {each.leftMillis > 0 ? `next in ${time(each.leftMillis)}` : 'due'}
        <span class="dim">· {moment(each.dueMillis)}</span>
      </span>
    </p>
  {/each}
  {@render children?.()}
</section>

<style>
  .drawing {
    border-top: 1px solid var(--line);
  }
  .schedule {
    display: flex;
    flex-wrap: wrap;
    gap: 2px 8px;
    padding: 7px 14px;
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  .schedule .grow {
    flex-basis: 140px;
  }
</style>
