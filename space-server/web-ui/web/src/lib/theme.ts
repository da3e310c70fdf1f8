const KEY: string = 'theme';

function kept(): string | null {
  try {
    return localStorage.getItem(KEY);
  } catch {
    return null; // a private window
  }
}

export function theme(): string {
  return kept() ?? (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light');
}

export function paint(name: string): void {
  document.documentElement.dataset['theme'] = name;
}

export function choose(name: string): void {
  paint(name);
  try {
    localStorage.setItem(KEY, name);
  } catch {
    // It lasts as long as the page.
  }
}
