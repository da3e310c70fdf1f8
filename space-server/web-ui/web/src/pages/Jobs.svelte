<script lang="ts">
  import type { JobList } from '../lib/grid';
  import { counted, time } from '../lib/words';
  import JobTable from '../parts/JobTable.svelte';

  let { list }: { list: JobList } = $props();

  let open = $derived(list.jobs.filter((job) => job.state === 'open'));
  let ended = $derived(list.jobs.filter((job) => job.state !== 'open'));
</script>

<div class="page">
  <section class="card">
    <header><h2>In progress</h2></header>
    <JobTable jobs={open} />
    {#if open.length === 0}
      <p class="empty">No job is in progress. A job appears here when a program submits its first task.</p>
    {/if}
  </section>
  <section class="card">
    <header>
      <h2 class="grow">Ended</h2>
      <span class="faint">kept for {time(list.keptMillis)}</span>
    </header>
    <JobTable jobs={ended} />
    {#if ended.length === 0}<p class="empty">No job has ended recently.</p>{/if}
  </section>
  {#if list.moreJobs > 0}<p class="note">This list leaves out {counted(list.moreJobs, 'more job')}.</p>{/if}
</div>
