<script lang="ts">
  import { NO_CONSOLE, ofJob, post } from './lib/api';
  import { findWith } from './lib/commands.svelte';
  import { type Grid, type Job, type JobList, originOf, presentWorkers, slotsInUse } from './lib/grid';
  import { isForPage } from './lib/keys';
  import { Live } from './lib/live.svelte';
  import { checkLogin, login } from './lib/login.svelte';
  import { outcome } from './lib/outcome.svelte';
  import { address, adjust, go, KEY, place } from './lib/place.svelte';
  import { Poll } from './lib/poll.svelte';
  import { choose, onSystemTheme, paint, theme } from './lib/theme';
  import { short, time } from './lib/words';
  import Dead from './pages/Dead.svelte';
  import Entries from './pages/Entries.svelte';
  import GridPage from './pages/GridPage.svelte';
  import JobPage from './pages/JobPage.svelte';
  import Jobs from './pages/Jobs.svelte';
  import Overview from './pages/Overview.svelte';
  import QueuePage from './pages/QueuePage.svelte';
  import Waits from './pages/Waits.svelte';
  import Workers from './pages/Workers.svelte';
  import Away from './parts/Away.svelte';
  import Finder from './parts/Finder.svelte';
  import Headline from './parts/Headline.svelte';
  import Icon from './parts/Icon.svelte';
  import LoginState from './parts/LoginState.svelte';
  import RightsOf from './parts/RightsOf.svelte';

  interface Page {
    name: string;
    icon: string;
    href: string;
    isCurrent: boolean;
    count: string;
    hot: boolean;
  }

  const LOGIN_CHECK_MILLIS: number = 10_000;

  /** Whether the key in the URL, if any, has been exchanged for a login, which reading may require. */
  let hasTriedKey: boolean = $state(false);
  let { unlocked, refusal, commit } = $derived(login());
  let ready: boolean = $derived(hasTriedKey && refusal === '');
  let keyProblem: string = $state('');
  let finding: boolean = $state(false);
  let lastSpace: string = $state('');
  let here = $derived(place());
  let onGrid: boolean = $derived(here.space === '');
  let onJobs: boolean = $derived(here.page === 'jobs');

  const live: Live = new Live();
  const names: Poll<{ spaces: string[]; commandOptions: string }> = new Poll(
    () => (ready ? '/api/spaces' : null),
    (): number => (names.value?.spaces.length ? 10_000 : 2000),
  );
  const grid: Poll<Grid> = new Poll(
    () => (ready && (onGrid || finding) ? '/api/grid' : null),
    () => (onJobs ? 5000 : 1000),
  );
  const jobs: Poll<JobList> = new Poll(() => (ready && onJobs && !here.detail ? '/api/jobs' : null));
  const job: Poll<Job> = new Poll(() => (ready && onJobs && here.detail ? ofJob(here.detail) : null));
  /** The source of the current page, if that page is about the whole grid. */
  let poll = $derived(onJobs ? (here.detail ? job : jobs) : grid);

  let known: string[] = $derived(names.value?.spaces ?? []);
  let busiest: string | undefined = $derived(
    grid.value?.spaces.find((each) => each.queues.length > 0 || each.openJobs > 0)?.name,
  );
  /** The space to which the links of the navigation lead. */
  let space: string = $derived(
    here.space || job.value?.space || (known.includes(lastSpace) ? lastSpace : (busiest ?? known[0] ?? '')),
  );
  /** Includes the selected space even if no tracker currently knows it. */
  let spaces = $derived(space === '' || known.includes(space) ? known : [space, ...known]);
  /** The spaces for which the page may offer changes. */
  let editable: string[] = $derived.by((): string[] => {
    const shown: Grid | null = here.page === '' ? grid.value : null;
    const active = shown?.spaces.filter((each) => each.missing || each.queues.length + each.schedules.length > 0);
    return unlocked
      ? (active?.map((each) => each.name) ?? [here.space || (job.value?.space ?? '')]).filter(Boolean)
      : [];
  });
  let queueName: string = $derived(
    here.page === 'queue'
      ? (live.frame?.queues.find((each) => each.className === here.detail)?.name ?? here.detail)
      : '',
  );
  let trouble: string = $derived(!ready ? '' : onGrid ? gridTrouble() : spaceTrouble());
  let updatedAt: number = $derived(onGrid ? poll.at : live.at);
  let dataFrom: number = $derived.by((): number => {
    if (onGrid) {
      return poll.value && poll.problem ? poll.at : 0;
    }
    return live.frame?.last ? live.at - live.frame.awayMillis : 0;
  });
  let worst = $derived(onGrid ? 'off' : trouble ? 'bad' : live.frame ? (live.frame.alerts[0]?.level ?? 'ok') : 'off');
  let gridPages: Page[] = $derived.by((): Page[] => {
    const now: Grid | null = grid.value;
    return [
      page('Grid', 'grid', '', '', now?.problems.length || undefined, true),
      page(
        'Jobs',
        'jobs',
        '',
        'jobs',
        now?.spaces.reduce((sum, each) => sum + each.openJobs, 0),
      ),
      page('Workers', 'workers', '', 'workers', now ? presentWorkers(now).length : undefined),
    ];
  });
  let spacePages: Page[] = $derived.by((): Page[] => {
    const figures = live.denial ? undefined : live.frame?.figures;
    return space === ''
      ? []
      : [
          page('Overview', 'home', space, ''),
          page('Entries', 'entries', space, 'entries', figures?.entries),
          page('History', 'history', space, 'history'),
          page('Waits', 'waits', space, 'waits', figures?.hopeless || figures?.userWaits, Boolean(figures?.hopeless)),
        ];
  });
  let pages: Page[] = $derived([...gridPages, ...spacePages]);
  let title: string = $derived(pages.find((each) => each.isCurrent)?.name ?? (onGrid ? 'Grid' : 'Overview'));

  function page(name: string, icon: string, of: string, to: string, count?: number, hot: boolean = false): Page {
    const isCurrent: boolean =
      here.space === of && ({ job: 'jobs', dead: 'entries', queue: '' }[here.page] ?? here.page) === to;
    return { name, icon, href: address(of, to), isCurrent, count: count === undefined ? '' : short(count), hot };
  }

  function gridTrouble(): string {
    if (poll.problem?.passes) {
      return poll.problem.message;
    }
    return job.value?.verdict.cause === 'space-unreachable' ? `The space ${job.value.space} is not responding.` : '';
  }

  function spaceTrouble(): string {
    const messages = {
      console: NO_CONSOLE,
      space: `The space ${space} is not responding (for ${time(live.behind)}).`,
      unknown: `No tracker knows a space called ${space}.`,
    };
    return live.trouble ? messages[live.trouble] : '';
  }

  paint(theme());
  onSystemTheme((): void => paint(theme()));
  void logIn();
  async function logIn(): Promise<void> {
    const key: string | undefined = KEY.exec(location.hash)?.[1];
    if (key) {
      history.replaceState(null, '', location.hash.replace(KEY, '#')); // remove the key from the URL
      await post('/api/unlock', { key }).catch((e: unknown): void => {
        keyProblem = (e as Error).message;
      });
    }
    await checkLogin();
    hasTriedKey = true;
  }

  function navigated(): void {
    keyProblem = '';
    if (KEY.test(location.hash)) {
      void logIn();
    }
  }

  $effect((): void => live.watch(ready ? here.space : ''));
  $effect(() => {
    const timer: number = window.setInterval((): void => void (document.hidden || checkLogin()), LOGIN_CHECK_MILLIS);
    return (): void => clearInterval(timer);
  });
  $effect((): void => void (poll.problem && !poll.problem.passes && checkLogin()));
  $effect((): void => findWith(names.value?.commandOptions ?? ''));
  $effect((): void => {
    if (here.space !== '') {
      lastSpace = here.space;
    }
  });
  $effect((): void => {
    const all: Job[] = here.page === 'job' && grid.isCurrent ? (grid.value?.jobs ?? []) : [];
    const newest: Job | undefined = all.filter((each) => each.state === 'open').at(-1) ?? all[0];
    if (newest) {
      adjust({ page: 'jobs', detail: newest.job });
    }
  });
  $effect((): void => {
    document.title = [job.value?.name, queueName || title, here.space, 'Gridspace'].filter(Boolean).join(' · ');
  });

  function flip(): void {
    choose(document.documentElement.dataset['theme'] === 'dark' ? 'light' : 'dark');
  }

  function key(event: KeyboardEvent): void {
    if (event.key === '/' && isForPage(event)) {
      event.preventDefault();
      finding = true;
    }
  }
</script>

{#snippet links(to: Page[])}
  {#each to as each (each.name)}
    <a class="nav" href={each.href} aria-current={each.isCurrent ? 'page' : undefined}>
      <Icon name={each.icon} />{each.name}
      {#if each.count}<span class={['count', { hot: each.hot }]}>{each.count}</span>{/if}
    </a>
  {/each}
{/snippet}

<svelte:window onkeydown={key} onhashchange={navigated} />

<div class="app">
  <nav class="side" aria-label="Pages">
    <a class="brand" href={address('')}>
      <svg viewBox="0 0 20 20" aria-hidden="true">
        <path d="M10 1.5 17.5 6v8L10 18.5 2.5 14V6z" />
        <circle cx="10" cy="10" r="2.6" />
      </svg>
      Gridspace
    </a>
    {@render links(gridPages)}
    {#if space !== ''}
      <label class="group" for="space">Space</label>
      <div class="pick">
        <i class="dot {worst}"></i>
        <select
          id="space"
          value={space}
          onchange={(event) => go(event.currentTarget.value, onGrid || queueName ? '' : here.page)}
        >
          {#each spaces as name (name)}<option value={name}>{name}</option>{/each}
        </select>
      </div>
      {@render links(spacePages)}
    {/if}
    <div class="foot">
      <span class="row" role="status">
        {#if refusal || live.denial}
          <i class="dot off"></i> No access
        {:else if trouble}
          <i class="dot bad"></i> {onGrid ? 'Not live' : live.at ? `${time(live.behind)} behind` : 'No connection'}
        {:else if updatedAt}
          <i class="dot"></i> Live
        {:else}
          <i class="dot off"></i> Connecting
        {/if}
      </span>
      <LoginState space={here.space} />
      {#if commit && commit !== 'unknown'}<span class="wide">Commit {commit}</span>{/if}
    </div>
  </nav>
  <div class="main">
    <header class="top">
      {#if job.value}
        <h1 class="cut"><a class="dim" href={address('', 'jobs')}>Jobs /</a> <bdi>{job.value.name}</bdi></h1>
        <span class="about faint cut wide">{originOf(job.value)}</span>
      {:else if queueName}
        <h1 class="cut"><a class="dim" href={address(space)}><bdi>{space}</bdi> /</a> <bdi>{queueName}</bdi></h1>
        <span class="about faint cut wide">{queueName === here.detail ? '' : here.detail}</span>
      {:else}
        <h1>{title}</h1>
        <span class="about faint cut">
          {grid.value && here.page === 'workers' ? slotsInUse(grid.value) : here.space}
        </span>
      {/if}
      <span class="grow"></span>
      <button class="ask" onclick={() => (finding = true)} aria-label="Find a job, class or entry">
        <Icon name="find" /><span class="grow words">Find a job, class or entry</span>
        <kbd>/</kbd>
      </button>
      <button class="icon" onclick={flip} aria-label="Switch theme"><Icon name="theme" /></button>
    </header>
    {#if unlocked}<section class="phone" aria-label="Login"><LoginState space={here.space} /></section>{/if}
    {#if keyProblem}<p class="refused" role="alert">{keyProblem}</p>{/if}
    {#if trouble}<Away message={trouble} {dataFrom} />{/if}
    <main class={{ stale: trouble !== '' }}>
      {#if refusal}
        {const evidence = $derived(refusal.replace(/`([^`]+)`/g, '“$1”'))}
        <div class="page"><Headline verdict={{ level: '', says: 'You are not logged in.', evidence }} /></div>
      {:else if !ready}
        <p class="hint">Loading …</p>
      {:else if live.denial}
        {const says = $derived(
          live.denial.cause === 'denied' ? `You may not read the space ${space}.` : live.denial.says,
        )}
        <div class="page"><Headline verdict={{ ...live.denial, says }} /></div>
      {:else if (here.page === 'entries' || here.page === 'history') && !onGrid}
        {#key space}<Entries {space} frame={live.frame} away={trouble !== ''} />{/key}
      {:else if here.page === 'dead' && live.frame}
        {#key `${space} ${here.detail}`}<Dead {space} className={here.detail} frame={live.frame} />{/key}
      {:else if here.page === 'queue' && live.frame}
        {#key `${space} ${here.detail}`}
          <QueuePage {space} className={here.detail} frame={live.frame} current={live.isCurrent} />
        {/key}
      {:else if here.page === 'waits' && !onGrid}
        {#key space}<Waits {space} frame={live.frame} />{/key}
      {:else if !onGrid}
        {#key space}<Overview {space} frame={live.frame} current={live.isCurrent} />{/key}
      {:else if job.value}
        {#key job.value.job}<JobPage job={job.value} current={job.isCurrent} />{/key}
      {:else if jobs.value}
        <Jobs list={jobs.value} />
      {:else if poll.problem && !poll.problem.passes}
        <p class="hint" role="alert">{poll.problem.message}</p>
      {:else if onJobs || !grid.value}
        <p class="hint">{trouble ? '' : 'Loading …'}</p>
      {:else if here.page === 'job'}
        <p class="hint">No job has started yet. This page opens the first job that a program submits.</p>
      {:else if here.page === 'workers'}
        <Workers grid={grid.value} />
      {:else}
        <GridPage grid={grid.value} current={grid.isCurrent} />
      {/if}
      <div aria-live="polite">
        {#if outcome()}<p class="outcome"><bdi>{outcome()}</bdi></p>{/if}
      </div>
    </main>
  </div>
  <nav class="tabs" aria-label="Page tabs">
    {#each pages as each (each.name)}
      <a href={each.href} aria-current={each.isCurrent ? 'page' : undefined}><Icon name={each.icon} />{each.name}</a>
    {/each}
  </nav>
</div>
{#each editable as name (name)}<RightsOf space={name} />{/each}
{#if finding}
  <Finder {space} frame={live.denial ? null : live.frame} grid={grid.value} {pages} close={() => (finding = false)} />
{/if}

<style>
  .app {
    display: grid;
    grid-template-rows: minmax(0, 1fr);
    grid-template-columns: 212px minmax(0, 1fr);
    height: 100%;
  }
  .side {
    display: flex;
    flex-direction: column;
    gap: 2px;
    padding: 12px 10px;
    border-right: 1px solid var(--line);
  }
  .brand {
    display: flex;
    align-items: center;
    gap: 9px;
    padding: 4px 8px 12px;
    font-weight: 640;
    letter-spacing: -0.01em;
  }
  .brand svg {
    width: 20px;
    height: 20px;
    fill: none;
    stroke: var(--accent);
    stroke-width: 1.6;
    stroke-linejoin: round;
  }
  .brand circle {
    fill: var(--accent);
    stroke: none;
  }
  .group {
    margin: 16px 8px 4px;
    color: var(--faint);
    font-size: 11.5px;
    font-weight: 500;
  }
  .pick {
    display: flex;
    align-items: center;
    gap: 8px;
    margin-bottom: 4px;
    padding: 3px 9px;
    border: 1px solid var(--line);
    border-radius: 7px;
    background: var(--panel);
  }
  .pick select {
    width: 100%;
    padding: 5px 0;
    border: 0;
    background: var(--panel);
    font-weight: 600;
    text-overflow: ellipsis;
  }
  .nav {
    display: flex;
    align-items: center;
    gap: 9px;
    padding: 6px 8px;
    border-radius: 6px;
    color: var(--dim);
    font-weight: 500;
  }
  .nav:hover {
    background: var(--sunk);
    color: var(--text);
  }
  .nav[aria-current] {
    background: var(--accent-bg);
    color: var(--accent);
  }
  .count {
    margin-left: auto;
    color: var(--faint);
    font-size: 11px;
    font-variant-numeric: tabular-nums;
  }
  .count.hot {
    padding: 0 6px;
    border-radius: 9px;
    background: var(--bad-bg);
    color: var(--bad);
  }
  .foot {
    display: grid;
    gap: 7px;
    margin-top: auto;
    padding: 10px 8px 2px;
    border-top: 1px solid var(--line);
    color: var(--dim);
    font-size: 11.5px;
  }
  .main,
  main {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }
  .top {
    display: flex;
    flex: none;
    align-items: center;
    gap: 12px;
    height: 52px;
    padding: 0 20px;
    border-bottom: 1px solid var(--line);
  }
  .about {
    flex-shrink: 4;
  }
  .refused {
    padding: 10px 20px;
    background: var(--warn-bg);
  }
  .ask {
    display: flex;
    flex: none;
    align-items: center;
    gap: 8px;
    width: 260px;
    padding: 5px 8px 5px 10px;
    border: 1px solid var(--line);
    border-radius: 7px;
    background: var(--panel);
    color: var(--faint);
  }
  .ask:hover {
    border-color: var(--line2);
  }
  kbd {
    padding: 1px 5px;
    border: 1px solid var(--line2);
    border-radius: 4px;
    font: 500 10.5px Inter;
  }
  .icon {
    display: grid;
    flex: none;
    place-items: center;
    width: 30px;
    height: 30px;
    border-radius: 7px;
    color: var(--dim);
  }
  .icon:hover {
    background: var(--sunk);
    color: var(--text);
  }
  .outcome {
    position: fixed;
    right: 20px;
    bottom: 72px;
    z-index: 6;
    max-width: min(420px, calc(100vw - 40px));
    padding: 10px 14px;
    border: 1px solid var(--line2);
    border-radius: 8px;
    background: var(--panel);
    box-shadow: var(--shadow);
    pointer-events: none;
  }
  .phone,
  .tabs {
    display: none;
  }
  @media (max-width: 760px) {
    .app {
      grid-template-columns: minmax(0, 1fr);
    }
    .side {
      display: none;
    }
    .top {
      height: 48px;
      padding: 0 14px;
    }
    .ask {
      width: auto;
      padding: 6px;
      border: 0;
      background: none;
    }
    .phone {
      display: flex;
      justify-content: space-between;
      gap: 12px;
      padding: 6px 14px;
      border-bottom: 1px solid var(--line);
      color: var(--dim);
      font-size: 11.5px;
    }
    .words,
    kbd {
      display: none;
    }
    .tabs {
      position: fixed;
      right: 0;
      bottom: 0;
      left: 0;
      z-index: 4;
      display: flex;
      height: 58px;
      border-top: 1px solid var(--line);
      background: var(--panel);
    }
    .tabs a {
      display: grid;
      flex: 1;
      place-content: center;
      place-items: center;
      gap: 2px;
      color: var(--dim);
      font-size: 10.5px;
      font-weight: 520;
    }
    .tabs a[aria-current] {
      color: var(--accent);
    }
  }
</style>
