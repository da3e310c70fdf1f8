import type { ClassFigures, Overview } from './types';

/** The class of all entries. */
export const ANY: string = 'java.lang.Object';

/** What one can look at in a space: a class, one of its versions, everything. */
export interface ClassRow {
  key: string;
  className: string;
  /** The number of its type, if it's one version of several. */
  type: number;
  name: string;
  /** What tells it from the others of its name; empty if it isn't one of several. */
  version: string;
  entries: number;
  bytes: number;
  held: number;
  isAll: boolean;
}

/** Classes as the space counts them; one in several versions is followed by these. */
export function rowsOf(frame: Overview | null): ClassRow[] {
  const classes: ClassFigures[] = frame?.classes ?? [];
  const names: string[] = [...new Set(classes.map((each) => each.className))];
  const rows: ClassRow[] = names.flatMap((className): ClassRow[] => {
    const versions: ClassFigures[] = classes.filter((each) => each.className === className);
    const whole: ClassRow = sum(className, versions);
    return versions.length === 1 ? [whole] : [whole, ...versions.map(version)];
  });
  return [...rows, { ...sum(ANY, classes), name: 'All classes', isAll: true }];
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
    isAll: false,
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
