<script lang="ts">
  import { queueWith } from '../lib/account';
  import { isRefusal } from '../lib/live.svelte';
  import { of } from '../lib/api';
  import {
    type Grid,
    type GridSpace,
    type Problem,
    type Statement,
    presentWorkers,
    slotsInUse,
    total,
  } from '../lib/grid';
  import { address } from '../lib/place.svelte';
  import { may } from '../lib/rights.svelte';
  import { count, counted, time } from '../lib/words';
  import Action from '../parts/Action.svelte';
  import JobTable from '../parts/JobTable.svelte';
  import Mend from '../parts/Mend.svelte';
  import Problems from '../parts/Problems.svelte';
  import Queues from '../parts/Queues.svelte';
  import Slots from '../parts/Slots.svelte';

  /** The first page. If the data is not current, the page makes no statement about the grid. */
  let { grid, current }: { grid: Grid; current: boolean } = $props();

  const MOST_JOBS: number = 10;
  const MOST_WORKERS: number = 48;
  let problems = $derived(current ? grid.problems : []);
  let doubts = $derived(grid.spaces.flatMap((space) => space.doubts.map((each) => ({ ...each, space: space.name }))));
  /** A user who has only spaces sees nothing about jobs and workers. */
  let computes: boolean = $derived(grid.jobs.length + grid.workers.length > 0);
  /** In a grid that runs jobs, classes that nobody takes are their data. */
  let queued: GridSpace[] = $derived(
    grid.spaces
      .filter((space) => space.schedules.length > 0 || space.queues.some((each) => !each.data || !computes))
      .sort((a, b) => Number(a.missing) - Number(b.missing)),
  );
  let hiddenJobs: number = $derived(Math.max(0, grid.jobs.length - MOST_JOBS) + grid.moreJobs);
  let verdict: Statement = $derived.by((): Statement => {
    if (!current) {
      return { level: '', says: 'The current state of the grid is unknown.' };
    } else if (grid.spaces.length === 0) {
      const evidence: string = 'Start one with “gridspace space render”, and it will appear here.';
      return { level: '', says: 'No space has been found yet.', evidence };
    }
    const loading = grid.spaces.find((space) => space.loading);
    if (loading) {
      return { level: '', says: `Loading ${loading.name} …` };
    }
    const open: number = total(grid.spaces, (space) => space.openJobs);
    const jobs: string = open === 0 ? 'no job is' : `${counted(open, 'job')} ${open === 1 ? 'is' : 'are'}`;
    const parts: string = `${counted(presentWorkers(grid).length, 'worker')} and ${counted(grid.spaces.length, 'space')}`;
    const unwatched: number = grid.spaces.filter((space) => space.entries < 0).length;
    const more: string = unwatched > 0 ? ` The console does not watch ${count(unwatched)} of the spaces.` : '';
    const has: string = computes ? `${parts}, and ${jobs} in progress` : counted(grid.spaces.length, 'space');
    return { level: 'ok', says: 'No problem found.', evidence: `The grid has ${has}.${more}` };
  });

  function problemsOf(space: GridSpace): Problem[] {
    return grid.problems.filter((each) => each.space === space.name);
  }
</script>

{#snippet dismiss(space: GridSpace)}
  {#if space.missing && may(space.name, ['administer'], true)}
    <Action label="Dismiss" question="Dismiss the space {space.name}?" path={of(space.name, '/dismiss')} danger>
      The console forgets the space, and its alerts end for everybody. No data is deleted, and the space appears again
      if it returns.
    </Action>
  {/if}
{/snippet}

<div class="page">
  <Problems {problems} doubts={current ? doubts : []} calm={verdict} namesSpace={grid.spaces.length > 1}>
    {#snippet mend(problem)}
      {const space = $derived(grid.spaces.find((each) => each.name === problem.space))}
      {#if space}
        <Mend space={space.name} queue={queueWith(problem, space.queues)} />
        {@render dismiss(space)}
      {/if}
    {/snippet}
  </Problems>
  {#each queued as space (space.name)}
    <Queues
      space={space.name}
      title="Queues of {space.name}"
      queues={space.queues}
      schedules={space.schedules}
      problems={problemsOf(space)}
      oldMillis={space.awayMillis > 0 ? space.answeredMillis : 0}
    >
      {#if space.moreQueues > 0}
        <p class="note">
          The <a class="link" href={address(space.name)}>space's page</a> has {count(space.moreQueues)} more queues.
        </p>
      {/if}
    </Queues>
  {/each}
  {#if computes}<section class="card">
      <header>
        <h2 class="grow">Jobs</h2>
        <a class="link" href={address('', 'jobs')}>{hiddenJobs > 0 ? `${count(hiddenJobs)} more` : 'All jobs'}</a>
      </header>
      <JobTable jobs={grid.jobs.slice(0, MOST_JOBS)} />
      {#if grid.jobs.length === 0}
        <p class="empty">No jobs yet. A job appears here when a program submits its first task.</p>
      {/if}
    </section>{/if}
  <div class={{ two: computes }}>
    {#if computes}<section class="card">
        <header>
          <h2>Workers</h2>
          <span class="faint grow">{slotsInUse(grid)}</span>
          <a class="link" href={address('', 'workers')}>
            {grid.workers.length > MOST_WORKERS ? `${count(grid.workers.length - MOST_WORKERS)} more` : 'All workers'}
          </a>
        </header>
        {#if grid.workers.length === 0}
          <p class="empty">No workers yet. <code class="mono">gridspace worker</code> starts one.</p>
        {:else}
          <div class="cells">
            {#each grid.workers.slice(0, MOST_WORKERS) as worker, at (at)}
              <a
                class={['worker', { gone: worker.state === 'gone' }]}
                href={address('', 'workers')}
                title={worker.says}
              >
                <span class="row">
                  <b class="grow cut">{worker.machine}</b>
                  <small class="num">
                    {worker.state === 'working' && worker.busy > 0 ? `${worker.busy} of ${worker.slots}` : worker.state}
                  </small>
                </span>
                {#if grid.workers.some((other) => other !== worker && other.machine === worker.machine)}
                  <small class="cut">{[worker.owner, worker.process].filter(Boolean).join(', process ')}</small>
                {/if}
                <Slots {worker} />
              </a>
            {/each}
          </div>
        {/if}
      </section>{/if}
    <section class="card">
      <header><h2>Spaces</h2></header>
      {#if grid.spaces.length === 0}
        <p class="empty">No spaces yet.</p>
      {:else}
        <table>
          <thead class="sr"><tr><th>Space</th><th>Jobs</th><th>Entries</th></tr></thead>
          <tbody>
            {#each grid.spaces as space (space.name)}
              {const isDenied = $derived(problemsOf(space).some(isRefusal))}
              <tr>
                <td class="name"><a href={address(space.name)}><b>{space.name}</b></a></td>
                <td class="dim">
                  {#if space.loading}Loading …
                  {:else if isDenied}
                    <span class="tag">
                      {problemsOf(space).some(({ cause }) => cause === 'denied') ? 'no access' : 'refuses queries'}
                    </span>
                  {:else if space.awayMillis > 0}
                    <span class="tag bad">no response for {time(space.awayMillis)}</span>
                  {:else if space.openJobs > 0}{counted(space.openJobs, 'job')}{/if}
                </td>
                <td class="right num dim">
                  {#if space.answeredMillis > 0 && !isDenied}{count(space.entries)}
                    {space.entries === 1 ? 'entry' : 'entries'}{/if}
                </td>
              </tr>
            {/each}
          </tbody>
        </table>
      {/if}
    </section>
  </div>
</div>

<style>
  .two {
    align-items: start;
  }
  .cells {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(130px, 1fr));
    gap: 8px;
    padding: 0 14px 14px;
  }
  .worker {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 6px;
    padding: 7px 9px 9px;
    border: 1px solid var(--line);
    border-radius: 7px;
    background: var(--bg);
  }
  .worker.gone {
    border-color: var(--faint);
    border-style: dashed;
  }
  small {
    color: var(--dim);
    font-size: 11px;
  }
  .name {
    overflow-wrap: anywhere;
  }
</style>
