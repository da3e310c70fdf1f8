<script lang="ts">
  import { of } from '../lib/api';
  import { Poll } from '../lib/poll.svelte';
  import { reach, type Stories, type Story, textOf } from '../lib/stories';
  import StoryLines from './StoryLines.svelte';

  /** The history in an entry's panel. It includes the last values of an entry that is gone. */
  interface Props {
    space: string;
    entry: number;
    /** Called with the story whenever it has been loaded. */
    found: (story: Story) => void;
  }
  let { space, entry, found }: Props = $props();

  const poll: Poll<Stories> = new Poll(
    () => of(space, `/stories/${entry}`),
    () => (poll.value?.stories[0]?.gone ? 60_000 : 3000), // the story of a removed entry no longer changes
  );
  let story: Story | undefined = $derived(poll.value?.stories[0]);

  $effect((): void => {
    if (story) {
      found(story);
    }
  });
</script>

<section aria-label="History">
  {#each story?.gone ? story.fields : [] as field, i (i)}
    {#if field.value}
      <div class="value"><span class="dim">{field.name}</span><bdi>{textOf(field.value)}</bdi></div>
    {/if}
  {/each}
  <h3>History</h3>
  {#if poll.value}
    {#if story}<StoryLines {space} lines={story.lines} lag={poll.value.lagMillis} />
    {:else if !poll.value.problem}<p>The history has nothing about this entry.</p>{/if}
    <p class="dim">{reach(poll.value)}</p>
  {/if}
  {#if poll.problem}<p class="dim" role="alert">{poll.problem.message}</p>{/if}
</section>

<style>
  section {
    padding: 6px 14px 14px;
    border-top: 1px solid var(--line);
  }
  h3 {
    margin: 8px 0 4px;
    font-size: 13px;
    font-weight: 620;
  }
  p {
    margin-top: 8px;
  }
  .value {
    display: grid;
    grid-template-columns: 92px minmax(0, 1fr);
    gap: 10px;
    padding: 6px 0;
    overflow-wrap: anywhere;
  }
</style>
