import { of, post, Problem } from './api';
import { ANY } from './classes';
import type { FieldName, Filter, Line, Listing, Shown } from './types';

const PAGE: number = 128;
const MOST: number = 768;
const AGAIN: number = 2000;
const MISSING: Shown = { text: '', kind: 'missing', whole: true, bytes: 0, line: '', parts: [] };

/** The latest state of an entry. It has no line if it is gone. */
export interface Latest {
  entry: number;
  line: Line | undefined;
}

/**
 * A sliding window over the entries of a space, ordered by ID. It grows at the end that the user scrolls to and is
 * trimmed at the other end, so its cost does not depend on the number of entries. If few entries match, the space
 * reports how far it has scanned and is asked to continue.
 */
export class Rows {
  lines: Line[] = $state.raw([]);
  fields: FieldName[] = $state.raw([]);
  /** The last scanned entry ID, shown as progress until a match is found. */
  reached: number = $state(0);
  /** The time at which the first of the rows were read, or 0. They are not read again unless the user asks. */
  at: number = $state(0);
  busy: boolean = $state(false);
  problem: string = $state('');
  atStart: boolean = $state(true);
  atEnd: boolean = $state(false);
  #space: string;
  #filter: Filter;
  #stop: AbortController = new AbortController();
  #before: number = 0;
  #after: number = 0;
  /** Whether the displayed rows are from a previous position. They stay until new rows arrive. */
  #old: boolean = false;
  #begin: () => Promise<void> = () => this.from(1);
  #timer: number = 0;

  constructor(space: string, filter: Filter) {
    this.#space = space;
    this.#filter = filter;
  }

  close(): void {
    clearTimeout(this.#timer);
    this.#stop.abort();
  }

  /** Reloads the rows from the given ID, or from the last starting position if it is 0. */
  async again(from: number): Promise<void> {
    await (from > 0 ? this.from(from) : this.#begin());
  }

  /** Shows the entries starting at the given ID, or the ones before it if there are none. */
  async from(number: number): Promise<void> {
    this.#begin = (): Promise<void> => this.from(number);
    this.#restart(Math.max(0, number - 1));
    this.atStart = number <= 1;
    this.atEnd = false;
    const stop: AbortController = this.#stop;
    await this.down();
    if (!stop.signal.aborted && this.atEnd && !this.atStart && this.lines.length === 0) {
      await this.up();
    }
  }

  /** Shows the newest entries. */
  async newest(): Promise<void> {
    this.#begin = (): Promise<void> => this.newest();
    this.#restart(0);
    this.atStart = false;
    this.atEnd = true;
    await this.up();
  }

  /** Updates the state of one row, or removes the row if its entry is gone. */
  update({ entry, line }: Latest): void {
    this.lines = this.lines.flatMap((old) =>
      old.entry !== entry ? [old] : line ? [{ ...line, values: old.values }] : [],
    );
  }

  #restart(beyond: number): void {
    this.#stop.abort();
    this.#stop = new AbortController();
    clearTimeout(this.#timer);
    this.#old = true;
    this.busy = false;
    this.#before = beyond === 0 ? 0 : beyond + 1;
    this.#after = beyond;
  }

  /** Loads newer entries and returns how many rows were removed at the top. */
  async down(): Promise<number> {
    const got: Listing | null = await this.#load(() => this.#after, false);
    if (!got) {
      return 0;
    }
    this.#after = got.reached;
    this.atEnd = got.end;
    const all: Line[] = [...this.#kept(), ...this.#aligned(got)];
    const gone: number = Math.max(0, all.length - MOST);
    this.lines = all.slice(gone);
    if (gone > 0) {
      this.atStart = false;
      this.#before = this.lines[0]?.entry ?? 0;
    }
    return gone;
  }

  /** Loads older entries and returns how many rows were added at the top. */
  async up(): Promise<number> {
    const got: Listing | null = await this.#load(() => this.#before, true);
    if (!got) {
      return 0;
    }
    this.#before = got.reached;
    this.atStart = got.end;
    const more: Line[] = this.#aligned(got).reverse();
    const all: Line[] = [...more, ...this.#kept()];
    this.lines = all.slice(0, MOST);
    if (all.length > MOST || this.#after === 0) {
      this.atEnd = all.length > MOST ? false : this.atEnd;
      this.#after = this.lines[this.lines.length - 1]?.entry ?? this.#after;
    }
    return more.length;
  }

  #kept(): Line[] {
    const kept: Line[] = this.#old ? [] : this.lines;
    this.at = this.#old ? Date.now() : this.at;
    this.#old = false;
    return kept;
  }

  /** Aligns the values of a response with all known columns. Each response lists only the fields of its own entries. */
  #aligned(got: Listing): Line[] {
    const fresh: FieldName[] = got.fields.filter((field) => !this.fields.some((known) => known.name === field.name));
    if (fresh.length > 0) {
      this.fields = [...this.fields, ...fresh];
    }
    const places: number[] = this.fields.map((field) => got.fields.findIndex((other) => other.name === field.name));
    return got.lines.map((line) => ({ ...line, values: places.map((place) => line.values[place] ?? MISSING) }));
  }

  /** Requests pages until one contains a match or the end is reached. */
  async #load(beyond: () => number, newestFirst: boolean): Promise<Listing | null> {
    if (this.busy) {
      return null;
    }
    this.busy = true;
    this.problem = '';
    const stop: AbortSignal = this.#stop.signal;
    try {
      let from: number = beyond();
      for (;;) {
        const got: Listing = await post<Listing>(
          of(this.#space, '/entries'),
          { ...this.#filter, internal: this.#filter.class !== ANY, beyond: from, newestFirst, count: PAGE },
          stop,
        );
        this.reached = got.reached;
        if (got.lines.length > 0 || got.end) {
          return got;
        }
        from = got.reached;
      }
    } catch (e) {
      if (!stop.aborted) {
        this.problem = (e as Error).message;
        if (e instanceof Problem && e.passes) {
          const go = (): Promise<unknown> => (this.#old ? this.#begin() : newestFirst ? this.up() : this.down());
          this.#timer = window.setTimeout((): void => void go(), AGAIN);
        }
      }
      return null;
    } finally {
      if (stop === this.#stop.signal) {
        this.busy = false;
      }
    }
  }
}
