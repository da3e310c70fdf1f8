const SHOWN_MILLIS: number = 10_000;

let latest: string = $state('');
let timer: number = 0;

/** Returns what the user's last change has done, or an empty string if that was a while ago. */
export function outcome(): string {
  return latest;
}

/** Tells the user what a change has done. The sentence outlasts the button, which the change may remove. */
export function tell(sentence: string): void {
  latest = sentence;
  clearTimeout(timer);
  timer = window.setTimeout((): void => void (latest = ''), SHOWN_MILLIS);
}
