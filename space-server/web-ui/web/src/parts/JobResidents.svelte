<script lang="ts">
  import type { Residents } from '../lib/timings';
  import { count } from '../lib/words';
  import Notes from './Notes.svelte';

  /** Lists the residents of an open job. */
  let { residents, problem }: { residents: Residents; problem: Error | null } = $props();
</script>

<section class="card residents">
  <header><h2>Residents</h2></header>
  <table class="num">
    <thead>
      <tr><th>Name</th><th>Place</th><th class="right">Waiting calls</th><th class="right">Recoveries</th></tr>
    </thead>
    <tbody>
      {#each residents.listed as each, at (at)}
        <tr>
          <td>{each.name}</td>
          <td class="place">{each.place}</td>
          <td class="right">{count(each.waitingCalls)}</td>
          <td class="right">{count(each.recoveries)}</td>
        </tr>
      {/each}
    </tbody>
  </table>
  <Notes notes={residents.notes} {problem} />
</section>

<style>
  th,
  td {
    white-space: normal;
  }
  td {
    padding-block: 5px;
  }
  .place {
    overflow-wrap: anywhere;
  }
</style>
