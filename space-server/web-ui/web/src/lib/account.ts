// Puts the account of a queue into words and colors.

import { total } from './grid';
import type { Alert, Estimate, Level, Queue, Share } from './types';
import { count, short } from './words';

/** The states in the order of a bar. Only those that can mean trouble have a warm color. */
export const STATES: Record<string, { words: string; color: string }> = {
  running: { words: 'running', color: 'c1' },
  planned: { words: 'planned', color: 'pale' },
  postponed: { words: 'postponed', color: 'pale' },
  retrying: { words: 'retrying', color: 'red' },
  dead: { words: 'dead', color: 'dim' },
  behind: { words: 'behind another', color: 'gray' },
  paused: { words: 'paused', color: 'c4' },
  limited: { words: 'held by the limit', color: 'c4' },
  busy: { words: 'queued', color: 'c2' },
  unwanted: { words: 'without a consumer', color: 'amber' },
  data: { words: 'stored', color: 'line2' },
};

const MARKS: Record<string, string> = {
  full: 'fills space',
  filling: 'fills space',
  unwanted: 'no consumer',
  release: 'bad release',
  limit: 'limit too low',
  busy: 'bottleneck',
  aside: 'failing copy',
};

/** Returns a text such as "47", "≈6,000 ± 400" or "≈3 (at most 2,000)". */
export function sizeOf({ count: entries, error }: Estimate): string {
  if (error === 0) {
    return count(entries);
  }
  const unit: number = 10 ** (String(entries + error).length - 1);
  const most: number = Math.ceil((entries + error) / unit) * unit;
  return `≈${count(entries)} ${error < entries ? `± ${count(error)}` : `(at most ${count(most)})`}`;
}

export function wordsOf({ state, ahead }: Share): string {
  return ahead ? `behind a ${ahead} one` : (STATES[state]?.words ?? state);
}

/** Returns a CSS background. Entries behind another one get a tint of the color of that entry. */
export function paintOf({ state, ahead }: Share): string {
  const color: string = `var(--${STATES[ahead || state]?.color ?? 'gray'})`;
  return ahead ? `color-mix(in srgb, ${color} 40%, var(--panel))` : color;
}

/** Returns the number of a queue's entries that are in one of the states. */
export function countOf(queue: Queue, ...states: string[]): number {
  return total(queue.account.states, (share) => (states.includes(share.state) ? share.count : 0));
}

/** The level of a queue's problem, and a word or two for its cause. */
export interface Mark {
  level: Level;
  words: string;
}

/** Returns the mark for a queue's own problem, or else for filling the space. */
export function markOf(queue: Queue, problems: Alert[]): Mark | undefined {
  const own: Alert[] = problems.filter((each) => each.className === queue.className);
  const cause: string = queue.cause || (own[0]?.cause ?? '');
  const level: Level = own.find((each) => each.cause === cause)?.level ?? 'warn';
  return cause ? { level, words: MARKS[cause] ?? cause } : undefined;
}

/** Returns the queue whose own problem this is. Pausing a class that only fills its space would make matters worse. */
export function queueWith(problem: Alert, queues: Queue[]): Queue | undefined {
  return queues.find((each) => each.className === problem.className && problem.state);
}

/** Sums up a queue in a few words, such as "61 waiting, 1 dead". */
export function briefOf(queue: Queue): string {
  const others: string[] = ['running', 'planned', 'dead', 'data'];
  const waiting: number = countOf(queue, ...Object.keys(STATES).filter((state) => !others.includes(state)));
  const isEstimate: boolean = queue.account.states.some((share) => share.error > 0);
  const dead: number = countOf(queue, 'dead');
  const [entries, word]: [number, string] = (
    [
      [waiting, waiting === countOf(queue, 'retrying') ? 'retrying' : 'waiting'],
      [countOf(queue, 'running'), 'running'],
      [countOf(queue, 'planned'), 'planned'],
      [countOf(queue, 'data'), 'stored'],
    ] as [number, string][]
  ).find(([some]) => some > 0) ?? [0, ''];
  const main: string =
    word && `${isEstimate ? '≈' : ''}${dead > 0 || isEstimate ? short(entries) : count(entries)} ${word}`;
  return [main, dead > 0 && `${short(dead)} dead`].filter(Boolean).join(', ') || 'empty';
}
