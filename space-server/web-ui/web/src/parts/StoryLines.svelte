<script lang="ts">
  import { address, place } from '../lib/place.svelte';
  import type { StoryLine } from '../lib/stories';
  import { moment } from '../lib/words';

  /** Shows the events of one entry, with links to the entries on the other side of its commits. */
  let { space, lines, lag }: { space: string; lines: StoryLine[]; lag: number } = $props();

  const BAD: string[] = ['dead', 'rejected'];
  const WARN: string[] = ['failed', 'aborted', 'timed out', 'abandoned', 'discarded', 'expired'];
  const OK: string[] = ['written', 'published', 'committed', 'taken', 'revived'];

  function level(kind: string): string {
    return BAD.includes(kind) ? 'bad' : WARN.includes(kind) ? 'warn' : OK.includes(kind) ? '' : 'off';
  }

  /** Splits a line's text at the names of other entries. Plain text has the entry 0. */
  function pieces(line: StoryLine): { label: string; entry: number }[] {
    const all: { label: string; entry: number }[] = [];
    let rest: string = line.says;
    for (const link of line.links) {
      const at: number = rest.indexOf(link.label);
      all.push({ label: rest.slice(0, at), entry: 0 }, link);
      rest = rest.slice(at + link.label.length);
    }
    return [...all, { label: rest, entry: 0 }];
  }

  function addressOf(entry: number): string {
    const { page, detail, type, filter } = place();
    return address(space, page, detail, { type, filter, entry });
  }
</script>

<ol class="story">
  {#each lines as line, i (i)}
    <li>
      <i class="dot {level(line.kind)}"></i>
      <span class="when dim num">{line.at ? moment(line.at + lag) : ''}</span>
      <span class="says" title={line.client}>
        {#each pieces(line) as piece, j (j)}
          {#if piece.entry}<a class="link" href={addressOf(piece.entry)}>{piece.label}</a>{:else}{piece.label}{/if}
        {/each}
        {#if line.times > 1 && line.until - line.at >= 1000}<span class="dim">
            (last at {moment(line.until + lag)})
          </span>{/if}
      </span>
    </li>
  {/each}
</ol>

<style>
  ol {
    margin: 0;
    padding: 0;
    container-type: inline-size;
    list-style: none;
  }
  li {
    display: grid;
    grid-template-columns: 9px 112px minmax(0, 1fr);
    gap: 0 11px;
    padding: 4px 0;
  }
  .dot {
    width: 9px;
    height: 9px;
    margin-top: 6px;
  }
  .says {
    overflow-wrap: anywhere;
  }
  @container (max-width: 420px) {
    li {
      grid-template-columns: 9px minmax(0, 1fr);
    }
    .says {
      grid-row: 1;
      grid-column: 2;
    }
    .when {
      grid-column: 2;
    }
  }
</style>
