<script lang="ts">
  /** Edits a text of any number of lines. A browser turns each line end into LF, so this field restores the others. */
  interface Props {
    id: string;
    name: string;
    placeholder: string;
    text: string | null | undefined;
  }
  let { id, name, placeholder, text = $bindable() }: Props = $props();

  const LINE_END: RegExp = /\r\n?|\n/g;
  let shown: string = $derived((text ?? '').replace(LINE_END, '\n'));

  /** Keeps the line ends before and after the edited place. New ones are like the text's first. */
  function edit(edited: string): void {
    const most: number = Math.min(shown.length, edited.length);
    let [before, after] = [0, 0];
    while (before < most && shown[before] === edited[before]) {
      before++;
    }
    while (before + after < most && shown.at(-1 - after) === edited.at(-1 - after)) {
      after++;
    }
    const ends: string[] = text?.match(LINE_END) ?? [];
    const removed: number = ends.length - (edited.match(LINE_END)?.length ?? 0);
    let line: number = -1;
    text = edited.replace(/\n/g, (end: string, at: number): string => {
      line++;
      return ends[at < before ? line : at >= edited.length - after ? line + removed : 0] ?? end;
    });
  }

  /** In a text of one line, Enter submits the form as in the other fields, and Shift+Enter starts a new line. */
  function key(event: KeyboardEvent & { currentTarget: HTMLTextAreaElement }): void {
    if (event.key === 'Enter' && !event.shiftKey && !event.isComposing && !shown.includes('\n')) {
      event.preventDefault();
      event.currentTarget.form?.requestSubmit();
    }
  }
</script>

<textarea
  {id}
  {name}
  {placeholder}
  class="field"
  rows={Math.min(6, shown.split('\n').length)}
  spellcheck="false"
  autocapitalize="off"
  onkeydown={key}
  bind:value={() => shown, edit}></textarea>

<style>
  textarea {
    min-width: 0;
    color: inherit;
    font: inherit;
    resize: vertical;
  }
</style>
