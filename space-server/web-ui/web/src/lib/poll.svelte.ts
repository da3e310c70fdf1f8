import { untrack } from 'svelte';
import { get, NO_CONSOLE, Problem } from './api';

/** The time in milliseconds after which the console counts as not responding. */
export const LATE: number = 8000;
const GIVE_UP: number = 60_000;

let isHidden: boolean = $state(document.hidden);
document.addEventListener('visibilitychange', (): void => {
  isHidden = document.hidden;
});

interface Outcome<T> {
  path: string | null;
  value: T | null;
  at: number;
  problem: Problem | null;
}

/**
 * Fetches a resource repeatedly, one request at a time, and not while the page is hidden. Must be created during the
 * initialization of a component, and stops with that component.
 */
export class Poll<T> {
  /** Whether the value describes the present. It does not after a failure, or just after the page was hidden. */
  isCurrent: boolean = $state(false);
  #outcome: Outcome<T> = $state.raw({ path: null, value: null, at: 0, problem: null });
  readonly #path: () => string | null;

  /**
   * @param path returns the path to fetch, or null to fetch nothing. A new path is fetched at once
   * @param pauseMillis returns the pause between a response and the next request. A new pause also fetches at once
   */
  constructor(path: () => string | null, pauseMillis: () => number = (): number => 1000) {
    this.#path = path;
    const wanted: string | null = $derived(isHidden ? null : path());
    const pause: number = $derived(pauseMillis());
    $effect(() => {
      const [from, every] = [wanted, pause];
      return from === null ? undefined : untrack(() => this.#start(from, every));
    });
    $effect((): void => {
      void wanted;
      this.isCurrent = false;
    });
  }

  /** The latest response for the current path. It survives transient failures. */
  get value(): T | null {
    return this.#own?.value ?? null;
  }

  /** The latest response, even if it belongs to an earlier path. */
  get latest(): T | null {
    return this.#outcome.value;
  }

  /** The time when the value arrived, or 0. */
  get at(): number {
    return this.#own?.at ?? 0;
  }

  /** The reason why the latest request failed or is overdue, or null. */
  get problem(): Problem | null {
    return this.#own?.problem ?? null;
  }

  get #own(): Outcome<T> | null {
    return this.#outcome.path === this.#path() ? this.#outcome : null;
  }

  #start(path: string, pauseMillis: number): () => void {
    const stop: AbortController = new AbortController();
    let timer: number = 0;
    const ask = async (): Promise<void> => {
      const silent: Problem = new Problem(NO_CONSOLE, true);
      timer = window.setTimeout((): void => this.#fail(path, silent), LATE);
      const result: T | Problem = await get<T>(
        path,
        AbortSignal.any([stop.signal, AbortSignal.timeout(GIVE_UP)]),
      ).catch((e: unknown): Problem => (e instanceof Problem ? e : silent));
      if (stop.signal.aborted) {
        return;
      } else if (result instanceof Problem) {
        this.#fail(path, result);
      } else {
        this.#outcome = { path, value: result, at: Date.now(), problem: null };
        this.isCurrent = true;
      }
      clearTimeout(timer);
      timer = window.setTimeout((): void => void ask(), pauseMillis);
    };
    void ask();
    return (): void => {
      stop.abort();
      clearTimeout(timer);
    };
  }

  #fail(path: string, problem: Problem): void {
    const keeps: boolean = problem.passes && this.#outcome.path === path;
    this.#outcome = keeps ? { ...this.#outcome, problem } : { path, value: null, at: 0, problem };
    this.isCurrent = false;
  }
}
