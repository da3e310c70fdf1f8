<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Problem } from '../lib/grid';
  import { address, addressOfAlert, place } from '../lib/place.svelte';
  import Icon from './Icon.svelte';

  /** The title of a problem, which opens to its evidence, its remedy, its links and the children. */
  interface Props {
    problem: Problem;
    isFirst: boolean;
    isAlone: boolean;
    namesSpace: boolean;
    children: Snippet;
  }
  let { problem, isFirst, isAlone, namesSpace, children }: Props = $props();

  /** Is null until the user toggles the line or uses its buttons. Until then, only a page's single problem is open. */
  let chosen: boolean | null = $state(null);
  let open: boolean = $derived(chosen ?? isAlone);
  let links: [string, string][] = $derived.by((): [string, string][] => {
    const { space, className, to } = problem;
    const found: [string, string][] = [];
    if (className && place().page !== 'queue') {
      found.push(['Open the queue', address(space, 'queue', className)]);
    }
    if (to && !to.startsWith('queue/')) {
      found.push([to.startsWith('dead/') ? 'See the dead entries' : 'See why', addressOfAlert(space, to)]);
    } else if (space && !className && place().space === '') {
      found.push(['Open the space', address(space)]);
    }
    return found;
  });

  function toggle(event: MouseEvent): void {
    event.preventDefault();
    chosen = !open;
  }
</script>

{#snippet prose(text: string)}
  {#each text.split(/`(gridspace [^`]+)`/) as piece, at (at)}
    {#if at % 2 === 1}<code class="mono">{piece}</code>{:else}{piece}{/if}
  {/each}
{/snippet}

<details class={['problem', { verdict: isFirst }]} data-level={problem.level} data-cause={problem.cause} {open}>
  <summary onclick={toggle}>
    <i class="dot {problem.level || 'off'}"></i>
    <div class="grow">
      <svelte:element this={isFirst ? 'h2' : 'span'} class="says">{problem.says}</svelte:element>
      {#if namesSpace}<span class="tag"><bdi class="cut">{problem.space}</bdi></span>{/if}
    </div>
    <span class="toggle"><Icon name="right" /></span>
  </summary>
  {#if open}
    <div class="body" onfocusin={() => (chosen = true)}>
      <!-- A queue's evidence quotes users' text, which must not pass for a command. -->
      <p class="dim">
        {#if problem.className}{problem.evidence}{:else}{@render prose(problem.evidence ?? problem.more)}{/if}
      </p>
      {#if problem.remedy}<p><b>What would help:</b> {@render prose(problem.remedy)}</p>{/if}
      <div class="buttons">
        {@render children()}
        {#each links as [label, href] (label)}<a class="link" {href}>{label}</a>{/each}
      </div>
    </div>
  {/if}
</details>

<style>
  details:not(:first-child) {
    border-top: 1px solid var(--line);
  }
  summary {
    display: flex;
    align-items: baseline;
    gap: 11px;
    padding: 7px 10px 7px 14px;
    overflow-wrap: anywhere;
    list-style: none;
    cursor: pointer;
  }
  .verdict summary {
    padding-block: 10px;
  }
  .dot {
    transform: translateY(-1px);
  }
  .says {
    display: inline;
    margin-right: 5px;
    font-weight: 520;
  }
  h2.says {
    font-size: 15px;
    font-weight: 620;
    letter-spacing: -0.012em;
  }
  .tag {
    max-width: 100%;
  }
  .toggle {
    display: grid;
    align-self: center;
    color: var(--faint);
  }
  summary:hover .toggle {
    color: var(--accent);
  }
  [open] .toggle {
    transform: rotate(90deg);
  }
  .body {
    display: grid;
    gap: 5px;
    max-width: 900px;
    margin-top: -2px;
    padding: 0 36px 12px 32px;
    overflow-wrap: anywhere;
  }
  .buttons {
    margin-top: 3px;
  }
  .link:not(:first-child) {
    margin-left: 5px;
  }
  .buttons:not(:has(*)) {
    display: none;
  }
</style>
