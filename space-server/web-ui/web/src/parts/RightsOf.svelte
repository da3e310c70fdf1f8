<script lang="ts">
  import { of } from '../lib/api';
  import { Poll } from '../lib/poll.svelte';
  import { type Rights, rightsBySpace } from '../lib/rights.svelte';

  /** Keeps the rights in one space up to date. Shows nothing. */
  let { space }: { space: string } = $props();

  const poll: Poll<Rights> = new Poll(
    () => of(space, '/rights'),
    () => 5000,
  );

  $effect((): void => {
    if (poll.value) {
      rightsBySpace.set(space, poll.value);
    } else {
      rightsBySpace.delete(space);
    }
  });
</script>
