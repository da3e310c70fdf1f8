<script lang="ts">
  import { get, of, post } from '../lib/api';
  import { closedByEscape } from '../lib/keys';
  import { may, type Right } from '../lib/rights.svelte';
  import type { Latest } from '../lib/rows.svelte';
  import type { Line, Listing } from '../lib/types';
  import { bytes, moment, quotedBlank, time } from '../lib/words';
  import Ask from './Ask.svelte';
  import Clamp from './Clamp.svelte';
  import EntryEditor from './EntryEditor.svelte';
  import EntryStory from './EntryStory.svelte';
  import Hold from './Hold.svelte';
  import Icon from './Icon.svelte';
  import PartLines from './PartLines.svelte';

  interface Props {
    space: string;
    entry: number;
    now: number;
    lag: number;
    /** Called with the entry whenever it has been loaded. */
    found: (latest: Latest) => void;
    /** Called with the ID of the replacement or copy that the user has written. */
    written: (entry: number) => void;
    close: () => void;
  }
  let { space, entry, now, lag, found, written, close }: Props = $props();

  let listing = $state.raw<Listing | null>(null);
  let problem: string = $state('');
  let lastName: string = $state('Entry');
  let line: Line | undefined = $derived(listing?.lines[0]);
  let name: string = $derived(line?.name ?? lastName);
  let isOfJob: boolean = $derived(line?.className.startsWith('org.gridspace.job.') ?? false);
  let broken: number[] = $state.raw([]);
  let asking: string = $state('');
  /** The ID that the space had when the open dialog appeared. */
  let spaceId: string = '';
  let minutes: number | null = $state(null);
  /** The entry as it was when its editor opened. The editor stays open if the entry is taken. */
  let editing = $state.raw<{ line: Line; copies: boolean } | null>(null);
  let looked: number = $state(0);

  $effect(() => closedByEscape(close));
  $effect(() => {
    void looked; // reload after a change
    const stop: AbortController = new AbortController();
    const ask = (): void => {
      get<Listing>(of(space, `/entries/${entry}`), stop.signal).then(
        (answer): void => {
          listing = answer;
          problem = '';
          found({ entry, line: answer.lines[0] });
        },
        (e: Error): void => {
          problem = stop.signal.aborted ? problem : e.message;
        },
      );
    };
    ask();
    const again: number = window.setInterval(ask, 3000);
    return (): void => {
      stop.abort();
      clearInterval(again);
    };
  });

  function change(what: string, body: object = {}): Promise<void> {
    return post(of(space, what), { ...body, spaceId }).then((): void => {
      looked++;
    });
  }

  /** Only an administrator may change the entries of a job. */
  function mayChange(rights: Right[]): boolean {
    return may(space, isOfJob ? [...rights, 'administer'] : rights);
  }

  function confirm(action: string): void {
    spaceId = listing?.spaceId ?? '';
    minutes = null; // a proposed number could shorten the entry's life unnoticed
    asking = action;
  }

  function edit(copies: boolean): void {
    editing = line ? { line, copies } : null;
  }
</script>

<aside aria-label="Entry details">
  <header class="row">
    <h2 class="grow cut">{name} <span class="mono dim">{entry}</span></h2>
    <button class="close" onclick={close} aria-label="Close"><Icon name="close" /></button>
  </header>
  {#if problem}<p class="hint" role="alert">{listing ? 'Not up to date: ' : ''}{problem}</p>{/if}
  {#if listing && !line}
    <p class="hint">This entry no longer exists.</p>
  {:else if listing && line}
    {#each listing.fields as field, i (field.name)}
      {const value = $derived(line.values[i])}
      <div class="value">
        <span class="dim">{field.name}<br /><small>{field.declared}</small></span>
        <div class="text">
          {#if !value || value.kind === 'null'}<span class="faint">null</span>
          {:else}
            <Clamp label={value.whole ? 'Show all' : 'Show more'}>
              {#if value.parts.length > 0}<PartLines parts={value.parts} />
              {:else}<bdi>{quotedBlank(value) || value.line || value.text}</bdi>{/if}
            </Clamp>
            {#if value.kind === 'bytes' && value.bytes > 60 && !broken.includes(i)}
              <img
                src={of(space, `/entries/${entry}/${field.place}/image`)}
                alt="Content of {field.name}"
                onerror={() => (broken = [...broken, i])}
              />
            {/if}
            {#if !value.whole && value.kind === 'string'}<span class="dim">… {bytes(value.bytes)}</span>{/if}
            {#if !value.whole || value.kind === 'bytes'}
              <a class="link" href={of(space, `/entries/${entry}/${field.place}/content`)} download>Download</a>
            {/if}
          {/if}
        </div>
      </div>
    {/each}
    <ol>
      <li>
        <i class="dot"></i>
        <span>
          <b>Written</b>
          <span class="dim">
            {line.written
              ? `${moment(line.written + lag)}, ${time(Math.max(0, now - line.written))} ago`
              : 'before this host started'}
          </span>
        </span>
      </li>
      {#if line.keeping}
        <li>
          <i class="dot {line.keeping === 'dead' ? 'bad' : 'warn'}"></i>
          <Hold {space} spaceId={listing.spaceId} {line} {now} done={() => looked++} />
        </li>
      {:else}
        <li>
          <i class="dot off"></i><span><b>Available</b> <span class="dim">to the next matching take</span></span>
        </li>
      {/if}
      <li>
        <i class="dot off"></i>
        <span>
          <b>Lease</b>
          <span class="dim">
            {line.expires < 0 ? 'never expires' : `${time(Math.max(0, line.expires - now))} left`}
          </span>
        </span>
      </li>
    </ol>
    {#if mayChange(['take']) || mayChange(['write'])}
      <div class="changes">
        {#if !isOfJob && may(space, ['take', 'write']) && ['', 'delayed', 'dead'].includes(line.keeping)}
          <button class="btn" onclick={() => edit(false)}>Edit…</button>
        {/if}
        {#if mayChange(['write'])}
          <button class="btn" onclick={() => confirm('renew')}>Renew…</button>
          <button class="btn" onclick={() => edit(true)}>Copy and write…</button>
        {/if}
        {#if mayChange(['take']) && ['', 'delayed'].includes(line.keeping)}
          <button class="btn danger" onclick={() => confirm('take')}>{line.keeping ? 'Remove' : 'Take'}…</button>
        {/if}
      </div>
    {/if}
  {/if}
  {#key looked}<EntryStory {space} {entry} found={(story) => (lastName = story.name)} />{/key}
</aside>
{#if asking === 'take'}
  <Ask
    title={line?.keeping ? `Remove ${name} ${entry}?` : `Take ${name} ${entry} out of the space?`}
    action={line?.keeping ? 'Remove' : 'Take it'}
    danger
    act={() => change(`/entries/${entry}/take`)}
    close={() => (asking = '')}
  >
    <p class="dim">The entry will be removed for all clients. This cannot be undone.</p>
  </Ask>
{:else if asking === 'renew'}
  <Ask
    title="Renew the lease of {name} {entry}"
    action="Renew"
    act={() => change(`/entries/${entry}/renew`, { leaseMillis: (minutes ?? 0) * 60_000 })}
    close={() => (asking = '')}
  >
    <label class="row">
      Minutes from now <input class="field" type="number" min="1" required bind:value={minutes} />
    </label>
    {#if line}
      <p class="dim">
        {line.expires < 0
          ? 'This entry never expires. With a lease, it is removed when the lease ends.'
          : `The new lease replaces the ${time(Math.max(0, line.expires - now))} that are left.`}
      </p>
    {/if}
  </Ask>
{:else if editing}
  <EntryEditor {space} line={editing.line} copies={editing.copies} {written} close={() => (editing = null)} />
{/if}

<style>
  aside {
    overflow: auto;
    border-left: 1px solid var(--line);
  }
  header {
    padding: 11px 14px;
  }
  .hint {
    padding: 6px 14px 12px;
  }
  .close {
    display: grid;
    place-items: center;
    width: 28px;
    height: 28px;
    border-radius: 7px;
    color: var(--dim);
  }
  .value {
    display: grid;
    grid-template-columns: 92px minmax(0, 1fr);
    align-items: baseline;
    gap: 10px;
    padding: 6px 14px;
  }
  .value .dim {
    overflow-wrap: anywhere;
  }
  small {
    color: var(--faint);
    font-size: 11px;
  }
  .text {
    overflow-wrap: anywhere;
  }
  .text bdi {
    white-space: pre-wrap;
  }
  img {
    display: block;
    max-width: 100%;
    margin-bottom: 6px;
    border-radius: 6px;
  }
  .changes {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
    padding: 12px 14px;
    border-top: 1px solid var(--line);
  }
  ol {
    margin: 8px 0;
    padding: 12px 14px;
    border-top: 1px solid var(--line);
    list-style: none;
  }
  li {
    display: grid;
    grid-template-columns: 9px minmax(0, 1fr);
    gap: 11px;
    padding-bottom: 11px;
  }
  li .dot {
    width: 9px;
    height: 9px;
    margin-top: 6px;
  }
  b {
    display: block;
    font-weight: 560;
  }
  @media (max-width: 1100px) {
    aside {
      position: fixed;
      top: 0;
      right: 0;
      bottom: 0;
      z-index: 5;
      width: min(360px, 100vw);
      background: var(--panel);
      box-shadow: var(--shadow);
    }
  }
</style>
