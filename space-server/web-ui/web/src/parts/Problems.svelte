<script lang="ts">
  import type { Snippet } from 'svelte';
  import { steady } from '../lib/dialogs.svelte';
  import type { Problem, Statement } from '../lib/grid';
  import { counted } from '../lib/words';
  import Headline from './Headline.svelte';
  import ProblemLine from './ProblemLine.svelte';

  /** One line for each problem, and then for each doubt. */
  interface Props {
    problems: Problem[];
    doubts?: Problem[];
    /** The first line if there is no problem. */
    calm?: Statement;
    namesSpace?: boolean;
    /** Shows the buttons that mend a problem. */
    mend?: Snippet<[Problem]>;
  }
  let { problems: latest, doubts = [], calm, namesSpace = false, mend }: Props = $props();

  const MOST_LINES: number = 6;
  let problems: Problem[] = $derived.by(steady(() => latest));
  let all: boolean = $state(false);
  /** The key leaves out numbers, so that a line stays open while its figures change. */
  let lines: { key: string; problem: Problem }[] = $derived.by(() => {
    const kinds: string[] = [...problems, ...doubts].map((each) =>
      JSON.stringify([each.space, each.className, each.cause || each.says.replace(/\d.*/s, '')]),
    );
    return [...problems, ...doubts].map((problem, at) => ({
      key: `${kinds[at]} ${kinds.slice(0, at).filter((kind) => kind === kinds[at]).length}`,
      problem,
    }));
  });
  let hidden: number = $derived(all || lines.length <= MOST_LINES ? 0 : lines.length - MOST_LINES + 1);
</script>

{#snippet list()}
  {#each lines.slice(0, lines.length - hidden) as { key, problem }, at (key)}
    <ProblemLine
      {problem}
      isFirst={at === 0 && problems.length > 0}
      isAlone={at === 0 && problems.length === 1}
      namesSpace={namesSpace && problem.space !== ''}
    >
      {@render mend?.(problem)}
    </ProblemLine>
  {/each}
  {#if hidden > 0}<button class="link more" onclick={() => (all = true)}>
      Show {counted(hidden, 'more line')}
    </button>{/if}
{/snippet}

{#if calm && problems.length === 0}
  <Headline verdict={calm}>{@render list()}</Headline>
{:else}
  <section class="card" aria-label="Summary">{@render list()}</section>
{/if}

<style>
  .more {
    width: 100%;
    padding: 7px 14px 7px 32px;
    border-top: 1px solid var(--line);
  }
</style>
