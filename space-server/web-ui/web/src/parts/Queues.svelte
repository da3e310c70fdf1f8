<script lang="ts">
  import type { Snippet } from 'svelte';
  import { of } from '../lib/api';
  import { address } from '../lib/place.svelte';
  import { may } from '../lib/rights.svelte';
  import type { Alert, Queue, Schedule } from '../lib/types';
  import { moment, time } from '../lib/words';
  import Action from './Action.svelte';
  import Pipeline from './Pipeline.svelte';
  import QueueTable from './QueueTable.svelte';

  /** The pipeline, the queues and the schedules of one space. Further notes follow as children. */
  interface Props {
    space: string;
    title: string;
    queues: Queue[];
    schedules: Schedule[];
    problems: Alert[];
    /** The time of the figures if the space has stopped answering, and otherwise 0. */
    oldMillis?: number;
    children?: Snippet;
  }
  let { space, title, queues, schedules, problems, oldMillis = 0, children }: Props = $props();
</script>

<section class="card" aria-label={title}>
  <header>
    <h2 class="cut">{title}</h2>
    {#if oldMillis > 0}<span class="tag bad">as of {moment(oldMillis)}</span>{/if}
    <span class="grow"></span>
    {#if oldMillis === 0}<a class="link" href={address(space, 'entries')}>Browse entries</a>{/if}
  </header>
  <div class={{ stale: oldMillis > 0 }}>
    {#if queues.length > 0}
      <Pipeline {space} {queues} {problems} />
      <QueueTable {space} {queues} {problems} />
    {/if}
    {#each schedules as each, at (at)}
      <div class="schedule">
        <span class="dim">Schedule</span> <b><bdi>{each.name}</bdi></b>
        <span class="grow dim"><bdi>{each.times}</bdi></span>
        <span class="num">
          {each.leftMillis > 0 ? `next in ${time(each.leftMillis)}` : 'due'}
          <span class="dim">· {moment(each.dueMillis)}</span>
        </span>
        {#if oldMillis === 0 && (each.leftMillis > 0 || each.failure) && may(space, ['take', 'write'])}
          <Action
            label="Run now"
            question="Run the schedule “{each.name}” now?"
            path={of(space, '/schedules/run')}
            body={{ name: each.name }}
            tells={() => 'The schedule is due now. A program that declares it writes its entry.'}
          >
            The schedule writes its entry once, as soon as a program that declares it is running. Its later times stay.
          </Action>
        {/if}
      </div>
    {/each}
  </div>
  {@render children?.()}
</section>

<style>
  .schedule {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 2px 8px;
    padding: 7px 14px;
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  .schedule .grow {
    flex-basis: 140px;
  }
</style>
