<script lang="ts">
  import { of, post } from '../lib/api';
  import { reach, type Stories, textOf } from '../lib/stories';
  import type { FieldName, Filter } from '../lib/types';
  import { moment } from '../lib/words';
  import StoryLines from './StoryLines.svelte';

  /** Lists the histories of the entries that match a filter, newest first. A search is costly, so it is not repeated. */
  interface Props {
    space: string;
    filter: Filter;
    choose: (entry: number) => void;
    learn: (fields: FieldName[]) => void;
  }
  let { space, filter, choose, learn }: Props = $props();

  let answer = $state.raw<Stories | null>(null);
  let problem: string = $state('');
  let search: string = $derived(JSON.stringify(filter));
  let stop: AbortController = new AbortController();

  $effect(() => {
    answer = null;
    load(search);
    return (): void => stop.abort();
  });

  /** Loads the newest entries, or those that are older than the given ones. */
  function load(wanted: string, earlier: Stories | null = null): void {
    stop.abort();
    stop = new AbortController();
    const { signal } = stop;
    const before: number | undefined = earlier?.stories.at(-1)?.entry;
    problem = '';
    post<Stories>(of(space, '/stories'), { ...(JSON.parse(wanted) as Filter), before }, signal).then(
      (page): void => {
        answer = earlier ? { ...page, now: earlier.now, stories: [...earlier.stories, ...page.stories] } : page;
        const names: string[] = answer.stories.flatMap((story) => story.fields.map((field) => field.name));
        if (names.length > 0) {
          learn([...new Set(names)].map((name, place): FieldName => ({ name, declared: '', place })));
        }
      },
      (e: Error): void => {
        problem = signal.aborted ? problem : e.message;
      },
    );
  }
</script>

<div class="stories">
  {#if problem}<p class="hint" role="alert">{problem}</p>{/if}
  {#if answer}
    <p class="row reach">
      <span class="grow dim">
        {answer.problem ? '' : `As of ${moment(answer.now + answer.lagMillis)}.`}
        {reach(answer)}
      </span>
      <button class="btn" onclick={() => load(search)}>Refresh</button>
    </p>
    {#each answer.stories as story (story.entry)}
      <article>
        <header class="row">
          <button class="link" onclick={() => choose(story.entry)}>{story.name} {story.entry}</button>
          {#if story.gone}<span class="tag">gone</span>{/if}
          <span class="grow cut">
            {#each story.fields as field, i (i)}
              {#if field.value}
                <span class="pair"><span class="dim">{field.name}</span> <bdi>{textOf(field.value)}</bdi></span>
              {/if}
            {/each}
          </span>
        </header>
        <StoryLines {space} lines={story.lines} lag={answer.lagMillis} />
      </article>
    {:else}
      {#if !answer.problem}<p class="hint">No entry matches. The grid's own classes have no history.</p>{/if}
    {/each}
    {#if answer.hasOlder}
      <p class="reach"><button class="btn" onclick={() => load(search, answer)}>Show older entries</button></p>
    {/if}
  {:else if !problem}
    <p class="hint">Searching …</p>
  {/if}
</div>

<style>
  .stories {
    flex: 1;
    min-height: 0;
    overflow: auto;
  }
  .reach,
  article {
    padding: 10px 14px;
  }
  article {
    border-top: 1px solid var(--line);
  }
  header {
    margin-bottom: 4px;
  }
  header .link {
    flex: none;
    font-weight: 620;
  }
  .pair {
    margin-left: 10px;
  }
</style>
