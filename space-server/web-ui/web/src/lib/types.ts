// What the console's API answers; openapi.json describes the same.

export type Level = 'bad' | 'warn' | 'ok' | '';

export interface Alert {
  level: Level;
  says: string;
  more: string;
  to: string;
}

export interface Figures {
  entries: number;
  bytes: number;
  written: number;
  taken: number;
  read: number;
  /** Up to which moment the rates are: frames in quick succession have the same. */
  ratesUntil: number;
  heapUsed: number;
  heapMost: number;
  diskFree: number;
  diskSize: number;
  clients: number;
  waits: number;
  hopeless: number;
  /** How many may wait in vain: nothing proves that they don't. */
  doubtful: number;
  transactions: number;
  locks: number;
}

export interface ClassFigures {
  type: number;
  name: string;
  className: string;
  entries: number;
  held: number;
  bytes: number;
  written: number;
  taken: number;
  /** What tells it from others of the same name. */
  version: string;
}

/** A client that keeps something from others. */
export interface Holder {
  name: string;
  process: string;
  machine: string;
  life: string;
  connected: boolean;
}

export interface Transaction {
  transaction: string;
  holder: Holder;
  sinceMillis: number;
  leftMillis: number;
  does: string;
  entry: number;
  name: string;
}

export interface Host {
  name: string;
  address: string;
  role: string;
  silentMillis: number;
  diskFree: number;
  diskSize: number;
}

export interface Shared {
  name: string;
  as: string;
  objects: number;
  bytes: number;
  waits: number;
}

export interface Overview {
  space: string;
  now: number;
  last: number;
  alerts: Alert[];
  figures: Figures;
  classes: ClassFigures[];
  shared: Shared[];
  hosts: Host[];
  transactions: Transaction[];
  /** For how long the space hasn't answered. */
  awayMillis: number;
}

export interface Point {
  at: number;
  written: number;
  taken: number;
  read: number;
  entries: number;
}

export interface Part {
  name: string;
  says: string;
  parts: Part[];
}

export interface Shown {
  text: string;
  kind: string;
  whole: boolean;
  bytes: number;
  /** The same for people, if the text isn't. */
  line: string;
  parts: Part[];
}

export interface Line {
  entry: number;
  name: string;
  className: string;
  values: Shown[];
  written: number;
  expires: number;
  keeping: string;
  keeper: string;
  until: number;
  type: number;
  /** By which transaction; empty for none. */
  held: string;
  holder: Holder | null;
}

export interface FieldName {
  name: string;
  declared: string;
  place: number;
}

export interface Listing {
  fields: FieldName[];
  lines: Line[];
  reached: number;
  end: boolean;
}

/** Which entries are looked at. */
export interface Filter {
  class: string;
  /** 0 for all versions of the class. */
  type: number;
  where: Test[];
}

export interface Test {
  field: string;
  comparison: string;
  value: string;
}

export interface WaitLine {
  number: number;
  count: number;
  who: string;
  wanted: string;
  sinceMillis: number;
  leftMillis: number;
  level: Level;
  says: string;
}

export interface Near {
  entry: number;
  cells: string[];
  hits: number[];
}

export interface Check {
  level: Level;
  what: string;
  result: string;
}

export interface Verdict {
  level: Level;
  says: string;
  more: string;
  wanted: string;
  arguments: string;
  fields: string[];
  nearest: Near[];
  checks: Check[];
}

/** What one owner has had of all workers, in milliseconds of processor time. */
export interface Share {
  owner: string;
  weight: number;
  recentMillis: number;
  percent: number;
  totalMillis: number;
  owedMillis: number;
}
