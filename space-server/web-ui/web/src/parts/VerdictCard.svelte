<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Verdict } from '../lib/types';

  /** Shows the diagnosis of a wait: the cause, possible remedies and the evidence. */
  let { verdict, children }: { verdict: Verdict; children: Snippet } = $props();
</script>

<section class="card says {verdict.level}" aria-label="Why">
  <i class="dot {verdict.level || 'off'}"></i>
  <div>
    <h2>{verdict.says}</h2>
    {#if verdict.more}<p>{verdict.more}</p>{/if}
  </div>
</section>
{@render children()}
{#if verdict.nearest.length > 0}
  <section class="card" aria-label="Nearest entries">
    <header><h2>{verdict.level === 'warn' ? 'Matching entries' : 'Nearest entries'}</h2></header>
    <div class="scroll">
      <table>
        <thead>
          <tr>
            <th>Number</th>{#each verdict.fields as field, i (i)}<th>{field}</th>{/each}
          </tr>
        </thead>
        <tbody>
          {#each verdict.nearest as near, at (at)}
            <tr class={{ asked: near.entry === 0 }}>
              <td class="mono dim">{near.entry === 0 ? 'asked for' : near.entry}</td>
              {#each near.cells as cell, i (i)}
                <td class={['cut', { hit: near.hits.includes(i) }]}>
                  {#if cell === ''}<span class="faint">{near.entry === 0 ? 'any' : '–'}</span>{:else}<bdi>
                      {cell}
                    </bdi>{/if}
                </td>
              {/each}
            </tr>
          {/each}
        </tbody>
      </table>
    </div>
  </section>
{/if}
<section class="card" aria-label="What was checked">
  <header><h2>What was checked</h2></header>
  {#each verdict.checks as check, i (i)}
    <div class="check">
      <i class="dot {check.level}"></i><span class="grow"><bdi>{check.what}</bdi></span><span class="dim">
        {check.result}
      </span>
    </div>
  {/each}
</section>

<style>
  .says {
    display: grid;
    grid-template-columns: 9px 1fr;
    gap: 12px;
    padding: 15px 17px;
  }
  .says .dot {
    width: 9px;
    height: 9px;
    margin-top: 7px;
  }
  .says h2 {
    font-size: 16px;
    font-weight: 620;
    letter-spacing: -0.015em;
    line-height: 1.4;
    overflow-wrap: anywhere;
  }
  .says p {
    max-width: 92ch;
    margin-top: 5px;
    color: var(--dim);
    overflow-wrap: anywhere;
  }
  .scroll {
    overflow-x: auto;
  }
  td {
    max-width: 240px;
  }
  .asked td {
    background: var(--sunk);
    font-weight: 600;
  }
  td.hit {
    background: var(--bad-bg);
    color: var(--bad);
    font-weight: 560;
  }
  .check {
    display: flex;
    align-items: center;
    gap: 12px;
    padding: 9px 14px;
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
</style>
