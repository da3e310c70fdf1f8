<script lang="ts">
  import { isConsumer, type Job, originOf, progressOf, timeLeftOf, workOf } from '../lib/grid';
  import { address } from '../lib/place.svelte';
  import { count } from '../lib/words';
  import ProgressBar from './ProgressBar.svelte';

  /** Lists jobs, each with its progress and its first sentence. */
  let { jobs }: { jobs: Job[] } = $props();
</script>

{#each jobs as job, at (at)}
  <div class="job" data-job={job.job}>
    <div>
      <a class="cut" href={address('', 'jobs', job.job)} title={job.name}><b>{job.name || job.job}</b></a>
      <p class="small cut">{[job.space, originOf(job)].filter(Boolean).join(' · ')}</p>
    </div>
    <div class="tasks">
      {#if !isConsumer(job)}<ProgressBar {job} />{/if}
      <p class="small row num">
        <span class="grow cut">
          {progressOf(job)}
          {#if workOf(job).failed > 0}· <span class="failed">{count(workOf(job).failed)} failed</span>{/if}
        </span>
        {timeLeftOf(job)}
      </p>
    </div>
    <p class={['says', { dim: job.verdict.level === 'ok' }]}>
      <i class={['dot', job.verdict.level, { off: job.verdict.level === 'ok' && job.state !== 'open' }]}></i>
      {job.verdict.says}
    </p>
  </div>
{/each}

<style>
  .job {
    display: grid;
    grid-template-columns: minmax(0, 3fr) minmax(0, 4fr) minmax(0, 5fr);
    align-items: center;
    gap: 6px 24px;
    padding: 9px 14px;
    border-top: 1px solid var(--line);
  }
  a {
    display: block;
  }
  a:hover {
    text-decoration: underline;
  }
  .tasks {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 5px;
    padding-top: 5px;
  }
  .small {
    color: var(--faint);
    font-size: 11.5px;
  }
  .failed {
    color: var(--bad);
  }
  .says {
    display: flex;
    align-items: baseline;
    gap: 8px;
    overflow-wrap: anywhere;
  }
  @media (max-width: 1000px) {
    .job {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
