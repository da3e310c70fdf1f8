<script lang="ts">
  import { queueWith } from '../lib/account';
  import { get, of } from '../lib/api';
  import { rowsOf } from '../lib/classes';
  import { command } from '../lib/commands.svelte';
  import { address } from '../lib/place.svelte';
  import type { Overview, Point } from '../lib/types';
  import { bytes, count, counted, rate, time } from '../lib/words';
  import Chart from '../parts/Chart.svelte';
  import Mend from '../parts/Mend.svelte';
  import Previews from '../parts/Previews.svelte';
  import Problems from '../parts/Problems.svelte';
  import Queues from '../parts/Queues.svelte';
  import Shares from '../parts/Shares.svelte';
  import Transactions from '../parts/Transactions.svelte';

  interface Props {
    space: string;
    frame: Overview | null;
    /** Whether the frame describes the present, so that its alerts or their absence may be shown. */
    current: boolean;
  }
  let { space, frame, current }: Props = $props();

  const HOUR: number = 3_600_000;
  let points: Point[] = $state.raw([]);

  void remember();

  async function remember(): Promise<void> {
    const before: { points: Point[] } = await get<{ points: Point[] }>(of(space, '/history')).catch(() => ({
      points: [],
    }));
    const until: number = before.points.at(-1)?.at ?? 0;
    points = [...before.points, ...points.filter((point) => point.at > until)];
  }

  $effect(() => {
    if (frame) {
      const { ratesUntil, written, taken, read, entries } = frame.figures;
      const next: Point = { at: ratesUntil, written, taken, read, entries };
      queueMicrotask((): void => {
        const last: Point | undefined = points[points.length - 1];
        if (next.at > (last?.at ?? 0)) {
          points = [...points.filter((point) => point.at > next.at - HOUR).slice(-3600), next];
        }
      });
    }
  });

  let figures = $derived(frame?.figures);
  let internal = $derived(frame ? rowsOf(frame).filter((row) => row.isInternal && row.version === '') : []);
  let grown = $derived.by((): number => {
    const then: Point | undefined = points.find((point) => point.at >= (frame?.now ?? 0) - 60_000);
    return then && figures ? figures.entries - then.entries : 0;
  });
</script>

<div class="page">
  {#if !frame || !figures}
    <p class="hint">Loading {space} …</p>
  {:else}
    {#if current}
      <Problems
        problems={frame.alerts.map((each) => ({ ...each, space }))}
        doubts={frame.doubts.map((each) => ({ ...each, space }))}
        calm={{
          level: 'ok',
          says: 'No problem found.',
          evidence: frame.doubts[0] ? 'The following may be harmless.' : '',
        }}
      >
        {#snippet mend(problem)}
          <Mend {space} queue={queueWith(problem, frame.queues)} />
        {/snippet}
      </Problems>
    {/if}
    <Transactions {space} all={frame.transactions} />
    <div class="four">
      <section class="card figure">
        <h2>Entries</h2>
        <b>{count(figures.entries)}</b>
        <span>
          {grown === 0 ? bytes(figures.bytes) : `${grown > 0 ? '+' : '−'} ${count(Math.abs(grown))} in the last minute`}
        </span>
      </section>
      <section class="card figure">
        <h2>Operations per second</h2>
        <b>{rate(figures.written + figures.taken + figures.read)}</b>
        <span>{rate(figures.written)} writes · {rate(figures.taken)} takes</span>
      </section>
      <section class="card figure">
        <h2>Memory</h2>
        <b>{bytes(figures.heapUsed)}</b>
        <span>of {bytes(figures.heapMost)}; writes are refused above that</span>
      </section>
      {#if figures.diskSize > 0}
        <section class="card figure">
          <h2>Disk</h2>
          <b>{bytes(figures.diskFree)}</b>
          <span>
            free of {bytes(figures.diskSize)}{figures.diskReserve > 0
              ? `; writes need ${bytes(figures.diskReserve)}`
              : ''}
          </span>
        </section>
      {:else}
        <section class="card figure">
          <h2>Clients</h2>
          <b>{count(figures.clients)}</b>
          <span>{count(figures.waits)} waits · {count(figures.transactions)} transactions</span>
        </section>
      {/if}
    </div>
    <Queues {space} title="Entries by class" queues={frame.queues} schedules={frame.schedules} problems={frame.alerts}>
      {#if frame.queues.length === 0}
        <p class="empty">
          No entries of your own classes yet.
          <code class="mono">{command('write', space, 'Message text=string:hello')}</code> writes one.
        </p>
      {/if}
      {#if internal[0]}
        <p class="note internal">
          <a class="link" href={address(space, 'entries', internal[0].className)}>Internal to the grid</a>:
          {count(internal.reduce((sum, row) => sum + row.entries, 0))} entries,
          {bytes(internal.reduce((sum, row) => sum + row.bytes, 0))}
        </p>
      {/if}
    </Queues>
    <section class="card">
      <header><h2>Operations per second</h2></header>
      <Chart
        label="Operations per second, last hour"
        times={points.map((point) => point.at + frame.lagMillis)}
        lines={(['written', 'taken', 'read'] as const).map((name, at) => ({
          name,
          color: `c${at + 1}`,
          values: points.map((point) => point[name]),
        }))}
      />
    </section>
    {#if frame.shared.length > 0}
      <section class="card">
        <header><h2>Shared objects</h2></header>
        <table>
          <thead class="sr">
            <tr><th>Name</th><th>Kind</th><th>Waiting threads</th><th>Objects</th><th>Size</th></tr>
          </thead>
          <tbody>
            {#each frame.shared as each, at (at)}
              <tr>
                <td class="cut" title={each.name}><b>{each.name || 'Objects of a job'}</b></td>
                <td class="dim wide">{each.as}</td>
                <td class="right num">{each.waits > 0 ? `${count(each.waits)} waiting` : ''}</td>
                <td class="right num">{counted(each.objects, 'object')}</td>
                <td class="right num dim wide">{bytes(each.bytes)}</td>
              </tr>
            {/each}
          </tbody>
        </table>
      </section>
    {/if}
    {#each frame.classes.filter((each) => each.name === 'Preview' && each.entries > 0) as each (each.type)}
      <Previews
        {space}
        className={each.className}
        written={frame.queues.find((queue) => queue.className === each.className)?.totals.written ?? 0}
      />
    {/each}
    <Shares now={frame.now} />
    {#if frame.hosts.length > 0}
      <section class="card">
        <header><h2>Hosts of {space}</h2></header>
        <div class="hosts">
          {#each frame.hosts as host, i (i)}
            {const gone = $derived(host.silentMillis >= 5000 && !host.shortage)}
            <div class={['host', { leads: host.role === 'leads', gone }]}>
              <span class="row">
                <b class="grow cut">{host.name || 'a host'}</b>
                <span class={['tag', { accent: host.role === 'leads', bad: gone || host.shortage }]}>
                  {gone ? 'not responding' : host.role}
                </span>
              </span>
              <span class="mono dim">{host.address}</span>
              {#if gone}<span class="dim">for {time(host.silentMillis)}</span>
              {:else if host.diskSize > 0}<span class="dim">{bytes(host.diskFree)} free on disk</span>{/if}
            </div>
          {/each}
        </div>
      </section>
    {/if}
  {/if}
</div>

<style>
  .internal {
    padding-top: 10px;
    border-top: 1px solid var(--line);
  }
  .hosts {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(190px, 1fr));
    gap: 10px;
    padding: 0 14px 14px;
  }
  .host {
    display: grid;
    align-content: start;
    gap: 6px;
    padding: 10px 11px;
    border: 1px solid var(--line);
    border-radius: 7px;
    background: var(--bg);
  }
  .host.leads {
    border-color: var(--accent);
  }
  .host.gone {
    border-color: var(--bad);
    border-style: dashed;
  }
</style>
