<script lang="ts">
  import { ofJob, post } from '../lib/api';
  import { isConsumer, type Job, progressOf, timeLeftOf, workOf } from '../lib/grid';
  import { address } from '../lib/place.svelte';
  import { may } from '../lib/rights.svelte';
  import { count, counted } from '../lib/words';
  import Ask from './Ask.svelte';
  import Icon from './Icon.svelte';
  import ProgressBar, { STATES } from './ProgressBar.svelte';

  /** Shows how far a job is, and offers its downloads and its cancellation. */
  let { job, reused }: { job: Job; reused: number } = $props();

  const work: ReturnType<typeof workOf> = $derived(workOf(job, reused));
  let asking: boolean = $state(false);

  async function cancel(): Promise<void> {
    await post(ofJob(job.job, '/cancel'), {});
  }
</script>

<section
  class="card progress"
  aria-label="Progress"
  data-state={job.state}
  data-total={work.total}
  data-done={work.returned}
  data-failed={work.failed}
  data-cancelled={work.cancelled}
  data-running={job.running}
  data-waiting={job.waiting}
>
  <div class="row head">
    <h2 class="num">{progressOf(job)}</h2>
    <span class="left dim">{timeLeftOf(job)}</span>
    <span class="row actions">
      <a class="btn report" href={ofJob(job.job, '/report')} download title="This job as one HTML file">
        <Icon name="download" />Report
      </a>
      <a
        class="btn trace"
        href={ofJob(job.job, '/trace')}
        download
        title="The timeline as Chrome trace JSON, for Perfetto"
      >
        <Icon name="download" />Trace
      </a>
      {#if may(job.space, ['administer']) && job.state === 'open'}
        <button class="btn danger cancel" onclick={() => (asking = true)}>Cancel job…</button>
      {/if}
    </span>
  </div>
  {#if !isConsumer(job)}<ProgressBar {job} {reused} />{/if}
  <div class="row head">
    <div class="legend num">
      {#each STATES.filter(({ name }) => work[name] > 0) as { name, label, color } (name)}
        <span style:--color="var(--{color})">{count(work[name])} {label}</span>
      {/each}
      {#if work.waiting > 0}<span style:--color="var(--line)">{count(work.waiting)} waiting</span>{/if}
      {#if job.elements && job.running > 0}{counted(job.running, 'task')} running{/if}
      {#if job.submitted < 0}The job's program has not reported its task counts.{/if}
    </div>
    <span class="origin faint cut">
      {#if job.client}Program {job.client} ·{/if}
      <a class="link" href={address(job.space)}>Space {job.space}</a>
    </span>
  </div>
</section>
{#if asking}
  <Ask
    title="Cancel the job {job.name}?"
    action="Cancel the job"
    dismiss="Keep it running"
    danger
    act={cancel}
    close={() => (asking = false)}
  >
    <p class="dim">
      Its waiting tasks are removed and its running tasks are stopped. Its program keeps the results that it already
      has.
    </p>
  </Ask>
{/if}

<style>
  .progress {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 10px;
    padding: 11px 14px 12px;
  }
  .head {
    flex-wrap: wrap;
  }
  h2 {
    font-size: 13px;
  }
  .actions,
  .origin {
    margin-left: auto;
  }
  .origin {
    font-size: 11.5px;
  }
</style>
