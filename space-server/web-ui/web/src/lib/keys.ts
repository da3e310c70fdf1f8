const open: (() => void)[] = [];

addEventListener('keydown', (event: KeyboardEvent): void => {
  const last: (() => void) | undefined = open[open.length - 1];
  if (event.key === 'Escape' && last) {
    event.preventDefault();
    last();
  }
});

/** Esc closes what was opened last, and nothing else. Answers what to call when it's closed. */
export function closedByEscape(close: () => void): () => void {
  open.push(close);
  return (): void => {
    open.splice(open.lastIndexOf(close), 1);
  };
}

/** Whether keys are meant for a field or a dialog, and not for the page. */
export function isForPage(event: KeyboardEvent): boolean {
  const typing: boolean = event.target instanceof HTMLElement && event.target.matches('input, select, textarea');
  const chord: boolean = event.ctrlKey || event.metaKey || event.altKey;
  return !typing && !chord && document.querySelector('dialog[open], [aria-modal="true"]') === null;
}
