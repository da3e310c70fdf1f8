const KEY: string = 'theme';

function kept(): string | null {
  try {
    return localStorage.getItem(KEY);
  } catch {
    return null; // storage may be unavailable in a private window
  }
}

/** Calls a function when the system changes between light and dark. */
export function onSystemTheme(changed: () => void): void {
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', changed);
}

export function theme(): string {
  return kept() ?? (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light');
}

/** Returns the value of a color variable in the current theme, for drawing on a canvas. */
export function color(name: string): string {
  return getComputedStyle(document.documentElement).getPropertyValue(`--${name}`).trim();
}

/** Calls a function when a canvas must be redrawn because the font has loaded or the theme has changed. */
export function onRestyle(redraw: () => void): () => void {
  const observer: MutationObserver = new MutationObserver(redraw);
  observer.observe(document.documentElement, { attributes: true, attributeFilter: ['data-theme'] });
  void document.fonts.ready.then(redraw);
  return (): void => observer.disconnect();
}

export function paint(name: string): void {
  document.documentElement.dataset['theme'] = name;
}

export function choose(name: string): void {
  paint(name);
  try {
    localStorage.setItem(KEY, name);
  } catch {
    // Without storage, the choice lasts until the page is closed.
  }
}
