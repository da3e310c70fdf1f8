import { untrack } from 'svelte';

let open: number = $state(0);

/** Counts a dialog as open until the returned function is called. */
export function countAsOpen(): () => void {
  untrack(() => open++);
  return (): void => void untrack(() => open--);
}

/** Follows a value, except while a dialog is open, so that a change does not remove the dialog with its button. */
export function steady<T>(value: () => T): () => T {
  let kept: T = untrack(value);
  const current: T = $derived(open > 0 ? kept : (kept = value()));
  return (): T => current;
}
