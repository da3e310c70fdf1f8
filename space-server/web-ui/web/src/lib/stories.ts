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

const FIELD: string = String.raw`[\p{L}\d_$]+`;
const CONDITION: RegExp = new RegExp(
  String.raw`\s(${FIELD})(!=|<=|>=|[=<>])("(?:[^"\\]|\\.)*"(?=\s|$)|.*?(?=\s+${FIELD}(?:!=|[=<>])|$))`,
  'gu',
);

/** Splits a search such as `Order city=New York id="A-1007"` into a class name and its conditions. */
export function parseSearch(text: string): { name: string; where: Test[] } {
  const where: Test[] = [...text.matchAll(CONDITION)].map(([, field = '', operator = '', value = '']): Test => ({
    field,
    comparison: COMPARISONS[operator] ?? 'is',
    value: unquoted(value),
  }));
  return { name: text.split(/\s/, 1)[0] ?? '', where };
}

/** Reads a string as the command `history` prints it. Returns any other text as it is. */
function unquoted(value: string): string {
  try {
    return value.startsWith('"') ? (JSON.parse(value) as string) : value;
  } catch {
    return value;
  }
}

/** Saves the conditions in the console, because a URL contains no values, and returns the address of their history. */
export async function addressOfHistory(space: string, className: string, where: Test[]): Promise<string> {
  const { filter } = await post<{ filter: string }>('/api/filters', { class: className, type: 0, where });
  return address(space, 'history', className, { filter });
}
