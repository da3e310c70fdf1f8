<script lang="ts">
  import { get, of, post } from '../lib/api';
  import type { Line } from '../lib/types';
  import Ask from './Ask.svelte';
  import TextField from './TextField.svelte';

  /** The dialog that replaces an entry or writes a copy. It sends only the fields that the user has changed. */
  interface Props {
    space: string;
    line: Line;
    copies: boolean;
    /** Called with the ID of the new entry. */
    written: (entry: number) => void;
    close: () => void;
  }
  let { space, line, copies, written, close }: Props = $props();

  interface Input {
    name: string;
    declared: string;
    kind: 'string' | 'constant' | 'value' | 'kept';
    text: string | null;
    nullable: boolean;
    constants: string[];
  }
  interface Form {
    inputs: Input[];
    job: boolean;
    spaceId: string;
  }

  const EFFECTS: Record<string, string> = {
    dead: 'This entry is dead. Its replacement is available at once, with no failed attempts.',
    delayed: 'This entry is delayed. Its replacement is due at the same time, with no failed attempts.',
  };
  let form = $state.raw<Form | null>(null);
  let problem: string = $state('');
  let texts: (string | null)[] = $state([]);
  let minutes: number | null = $state(null);

  $effect(() => {
    get<Form>(of(space, `/forms/${line.entry}`)).then(
      (answer): void => {
        texts = answer.inputs.map((input) => input.text);
        form = answer;
      },
      (e: Error): void => {
        problem = e.message;
      },
    );
  });

  async function save(): Promise<void> {
    if (!form) {
      throw new Error('The entry has not been loaded, so nothing was written.');
    }
    const values: Record<string, string | null> = Object.fromEntries(
      form.inputs.flatMap((input, i) => (texts[i] === input.text ? [] : [[input.name, texts[i] ?? null]])),
    );
    const answer = await post<{ entry: number }>(of(space, `/entries/${line.entry}/${copies ? 'copy' : 'replace'}`), {
      spaceId: form.spaceId,
      values,
      leaseMillis: minutes === null ? null : minutes * 60_000,
    });
    written(answer.entry);
  }

  function isUnknown(input: Input, text: string | null | undefined): boolean {
    return input.kind === 'constant' && !!text && text !== input.text && !input.constants.includes(text.trim());
  }
</script>

<Ask
  title="{copies ? 'Write a copy of' : 'Edit'} {line.name} {line.entry}"
  action={copies ? 'Write' : line.keeping === 'dead' ? 'Save and retry' : 'Save'}
  act={save}
  {close}
>
  {#if problem}<p role="alert">{problem}</p>
  {:else if !form}<p class="dim">Loading …</p>
  {:else if form.job && !copies}<p role="alert">This entry belongs to a job, so it cannot be edited.</p>
  {:else}
    {#each form.inputs as input, i (input.name)}
      {const id = $derived(`input-${i}`)}
      {const placeholder = $derived(texts[i] === null ? 'null' : input.kind === 'string' ? 'empty text' : '')}
      <div class="input">
        {#if input.kind === 'kept'}
          <span>{input.name} <small>{input.declared}</small></span>
          <span class="dim cut"><bdi>{input.text?.slice(0, 200) ?? 'null'}</bdi></span>
          <span class="tag" title="This value cannot be entered as text, and stays as it is">kept</span>
        {:else}
          <label for={id}>{input.name} <small>{input.declared}</small></label>
          {#if input.kind === 'string' || /[\r\n]/.test(input.text ?? '')}
            <TextField {id} name={input.name} {placeholder} bind:text={texts[i]} />
          {:else}
            <input
              {id}
              class="field"
              name={input.name}
              {placeholder}
              list="{id}-names"
              autocomplete="off"
              bind:value={texts[i]}
            />
            <datalist id="{id}-names">
              {#each input.constants as name (name)}<option value={name}></option>{/each}
            </datalist>
          {/if}
          {#if input.nullable}
            <label class="row dim">
              <input
                type="checkbox"
                aria-label="{input.name} is null"
                bind:checked={() => texts[i] === null, (isNull) => (texts[i] = isNull ? null : (input.text ?? ''))}
              />null
            </label>
          {/if}
          {#if isUnknown(input, texts[i])}
            <small class="unknown">
              No recent entry has this constant, so check its spelling. A program cannot read an unknown constant, and
              ranges may treat this one as the last.
            </small>
          {/if}
        {/if}
      </div>
    {/each}
    {#if copies}
      <label class="input">
        <span>Lease in minutes</span>
        <input
          class="field"
          type="number"
          min="1"
          placeholder={line.expires < 0 ? 'never expires' : 'ends with the original’s'}
          bind:value={minutes}
        />
      </label>
      <p class="dim">The original stays. The copy is available at once.</p>
    {:else}
      <p class="dim">
        {EFFECTS[line.keeping] ?? ''} Saving replaces the entry in one step. The replacement gets a new number, and keeps
        the lease and all unchanged fields.
      </p>
    {/if}
  {/if}
</Ask>

<style>
  .input {
    display: grid;
    grid-template-columns: minmax(0, 2fr) minmax(0, 4fr) 46px;
    align-items: center;
    gap: 4px 10px;
    overflow-wrap: anywhere;
  }
  small {
    color: var(--faint);
    font-size: 11px;
  }
  .tag {
    justify-self: start;
  }
  .unknown {
    grid-column: 2 / -1;
    color: var(--dim);
  }
  .row {
    gap: 4px;
    white-space: nowrap;
  }
  .row input {
    margin: 0;
  }
</style>
