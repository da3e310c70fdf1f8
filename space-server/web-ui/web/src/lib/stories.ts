import { post } from './api';
import { address } from './place.svelte';
import type { Shown, Test } from './types';
import { moment, quotedBlank } from './words';

export interface StoryLine {
  /** 0 if the time is unknown. */
  at: number;
  until: number;
  kind: string;
  times: number;
  says: string;
  client: string;
  links: { entry: number; label: string }[];
}

export interface Story {
  entry: number;
  name: string;
  className: string;
  gone: boolean;
  /** A value is null if it is withheld. */
  fields: { name: string; value: Shown | null }[];
  lines: StoryLine[];
}

export interface Stories {
  stories: Story[];
  hasOlder: boolean;
  /** 0 for the creation of the space. */
  since: number;
  now: number;
  lagMillis: number;
  withheld: string;
  problem: string;
}

/** Says how far back a history reaches, or why there is none. */
export function reach(of: Stories): string {
  if (of.problem) {
    return `${of.problem.charAt(0).toUpperCase()}${of.problem.slice(1)}.`;
  }
  const since: string = of.since ? moment(of.since + of.lagMillis) : 'the creation of the space';
  return `The history reaches back to ${since}. ${of.withheld}`;
}

/** Returns the text of a value that is not withheld. */
export function textOf(value: Shown): string {
  return value.kind === 'null' ? 'null' : quotedBlank(value) || value.line || value.text + (value.whole ? '' : '…');
}

const COMPARISONS: Record<string, string> = {
  '=': 'is',
  '!=': 'is not',
  '<': 'less',
  '<=': 'at most',
  '>': 'greater',
  '>=': 'at least',
};

/** Splits a search such as "Order city=New York amount>5" into a class name and its conditions. */
export function parseSearch(text: string): { name: string; where: Test[] } {
  const [name = '', ...conditions] = text.split(/\s+(?=[\p{L}\d_$]+(?:!=|[=<>]))/u);
  const where: Test[] = conditions.map((condition): Test => {
    const [, field = '', operator = '', value = ''] = /^(.+?)(!=|<=|>=|[=<>])(.*)$/.exec(condition) ?? [];
    return { field, comparison: COMPARISONS[operator] ?? 'is', value };
  });
  return { name, where };
}

/** Saves the conditions in the console, because a URL contains no values, and returns the address of their history. */
export async function addressOfHistory(space: string, className: string, where: Test[]): Promise<string> {
  const { filter } = await post<{ filter: string }>('/api/filters', { class: className, type: 0, where });
  return address(space, 'history', className, { filter });
}
