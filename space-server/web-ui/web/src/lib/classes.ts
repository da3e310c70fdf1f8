import type { ClassFigures, Overview } from './types';

/** The class name that matches all entries. */
export const ANY: string = 'java.lang.Object';

/** A row of the class list: a class, one version of a class, or all of the user's classes. */
export interface ClassRow {
  key: string;
  className: string;
  /** The type ID if the row is one of several versions; otherwise 0. */
  type: number;
  name: string;
  /** The fields that distinguish this version; empty if the row is not a version. */
  version: string;
  entries: number;
  bytes: number;
  held: number;
  delayed: number;
  dead: number;
  isAll: boolean;
  isInternal: boolean;
}

/**
 * Returns the rows of the class list: the user's classes, their sum, and the grid's internal classes. A class with
 * several versions is followed by a row for each version.
 */
export function rowsOf(frame: Overview | null): ClassRow[] {
  const classes: ClassFigures[] = frame?.classes ?? [];
  const names: string[] = [...new Set(classes.map((each) => each.className))];
  const rows: ClassRow[] = names.flatMap((className): ClassRow[] => {
    const versions: ClassFigures[] = classes.filter((each) => each.className === className);
    const whole: ClassRow = sum(className, versions);
    return versions.length === 1 ? [whole] : [whole, ...versions.map(version)];
  });
  const all: ClassRow = {
    ...sum(
      ANY,
      classes.filter((each) => !each.internal),
    ),
    name: 'All your classes',
    isAll: true,
  };
  return [...rows.filter((row) => !row.isInternal), all, ...rows.filter((row) => row.isInternal)];
}

function sum(className: string, of: ClassFigures[]): ClassRow {
  const add = (figure: (each: ClassFigures) => number): number => of.reduce((all, each) => all + figure(each), 0);
  return {
    key: className,
    className,
    type: 0,
    name: of[0]?.name ?? className,
    version: '',
    entries: add((each) => each.entries),
    bytes: add((each) => each.bytes),
    held: add((each) => each.held),
    delayed: add((each) => each.delayed),
    dead: add((each) => each.dead),
    isAll: false,
    isInternal: of.some((each) => each.internal),
  };
}

function version(each: ClassFigures): ClassRow {
  return {
    ...sum(each.className, [each]),
    key: `${each.className} ${each.type}`,
    type: each.type,
    version: each.version,
  };
}
