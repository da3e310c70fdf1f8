<script lang="ts">
  import { of, post } from '../lib/api';
  import type { Filter, Verdict } from '../lib/types';

  /** Says why no entry matches a filter. Conditions match as those of a program do, so the reason is that of a wait. */
  let { space, filter }: { space: string; filter: Filter } = $props();

  let verdict: Promise<Verdict> = $derived(post<Verdict>(of(space, '/why'), { ...filter, read: true }));
</script>

<p class="hint">
  Nothing matches.
  {#await verdict then { says, more }}<bdi>{says} {more}</bdi>{:catch}The reason is not available.{/await}
  {#if filter.where.some((test) => test.value.trim() === 'null')}
    The filter has looked for the text “null”, because no condition matches a field that is null.
  {/if}
</p>
