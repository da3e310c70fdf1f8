<script lang="ts">
  import { ofJob } from '../lib/api';
  import { Poll } from '../lib/poll.svelte';
  import type { Output } from '../lib/timings';
  import Notes from './Notes.svelte';

  /** Shows the last lines that the tasks of a job have printed, or that one of them has printed. */
  interface Props {
    job: string;
    hasElements: boolean;
    /** The labels of slow and failed tasks, by their numbers. */
    names: Record<number, string>;
    pause: number;
  }
  let { job, hasElements, names, pause }: Props = $props();

  let typed: string = $state('');
  let number: string | undefined = $derived(/^(?:task )?(\d{1,9})$/.exec(typed.trim())?.[1]);
  /** The last task whose label has the typed number, as in "batch with element 150 (a.jpg)". */
  let ofElement: [string, string] | undefined = $derived(
    Object.entries(names)
      .reverse()
      .find(([, label]) => /^(?:batch with )?(?!task )\S+ (\d+)/.exec(label)?.[1] === typed.trim()),
  );
  let task: string | undefined = $derived(ofElement?.[0] ?? number);
  const output: Poll<Output> = new Poll(
    () => ofJob(job, `/output${task ? `?task=${task}` : ''}`),
    () => pause,
  );
</script>

<section class="card output">
  <header>
    <h2 class="grow">Output</h2>
    <label class="row dim">Only task or element <input class="field" size="7" bind:value={typed} /></label>
  </header>
  {#if ofElement && task !== number}
    <p class="note">
      This is the output of task {task}, which ran <bdi>{ofElement[1]}</bdi>.
      <button class="link" onclick={() => (typed = `task ${number}`)}>Show task {number} instead</button>
    </p>
  {:else if /^\d+$/.test(typed.trim()) && !ofElement && hasElements}
    <p class="note">
      This is the output of task {task}. Only the first failed and slow elements can be found by number.
    </p>
  {/if}
  {#if output.latest?.lines.length}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (the lines must scroll by keyboard) -->
    <div class="listing mono scroll" role="region" aria-label="Lines of output" tabindex="0">
      <div class="lines">
        {#each output.latest.lines as line, at (at)}
          <span class="faint right">{line.task < 0 ? '' : line.task}</span><bdi>{line.text}</bdi>
        {/each}
      </div>
    </div>
  {:else if output.latest}
    <p class="empty">No output. What {task ? `task ${task} prints` : 'tasks print'} would appear here.</p>
  {/if}
  <Notes notes={output.latest?.notes} problem={output.problem} />
</section>

<style>
  .scroll {
    display: flex;
    flex-direction: column-reverse; /* stays at the end while lines are added */
    max-height: 320px;
    margin: 0 14px 12px;
    overflow: auto;
  }
  .lines {
    display: grid;
    grid-template-columns: max-content minmax(0, 1fr);
    gap: 0 14px;
  }
</style>
