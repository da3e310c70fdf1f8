// The response types of the console's API, which openapi.json also describes.

export type Level = 'bad' | 'warn' | 'ok' | '';

export interface Alert {
  level: Level;
  says: string;
  more: string;
  to: string;
  /** A doubt lacks the following members. Cause and class are empty unless the problem is that of a queue. */
  cause?: string;
  className?: string;
  /** The state of the entries that have a queue's problem. */
  state?: string;
  evidence?: string;
  remedy?: string;
}

export interface Figures {
  entries: number;
  bytes: number;
  written: number;
  taken: number;
  read: number;
  /** The time up to which the rates were measured. Frames in quick succession share this value. */
  ratesUntil: number;
  heapUsed: number;
  heapMost: number;
  diskFree: number;
  diskSize: number;
  /** The free bytes below which writes are refused, or 0 if unknown. */
  diskReserve: number;
  clients: number;
  waits: number;
  userWaits: number;
  hopeless: number;
  /** The number of blocked requests whose wait has not been proven to be normal. */
  doubtful: number;
  transactions: number;
  locks: number;
}

export interface ClassFigures {
  type: number;
  name: string;
  className: string;
  entries: number;
  /** Includes the delayed and the dead entries. */
  held: number;
  delayed: number;
  dead: number;
  bytes: number;
  /** The fields that distinguish this version from other versions of the class. */
  version: string;
  /** Whether the grid itself uses this class, for tasks, results and so on. */
  internal: boolean;
}

/** A client that holds an entry or transaction. */
export interface Holder {
  name: string;
  process: string;
  machine: string;
  life: string;
  connected: boolean;
}

/** A count that is exact if its error is 0, and otherwise a rounded estimate. */
export interface Estimate {
  count: number;
  error: number;
}

/** The entries of a queue that are in one state. */
export interface Share extends Estimate {
  state: string;
  /** The state of the entry ahead if the state is "behind", and otherwise empty. */
  ahead: string;
  forMillis: number;
  /** An example, or 0. */
  entry: number;
  evidence: string;
}

/** Says what each entry of a queue waits for. */
export interface Account {
  entries: number;
  bytes: number;
  /** The most by which the count of any state can be off, including a state that is not listed. */
  error: number;
  states: Share[];
  reasons: (Estimate & { state: string; text: string; verbatim: boolean; entry: number })[];
  keyField: string;
  keys: (Estimate & { value: string })[];
  consumers: { name: string; process: string; machine: string; query: string; present: boolean; goneMillis: number }[];
  moreConsumers: number;
}

/** The past of a queue, by the console's clock. */
export interface QueuePast {
  now: number;
  stepMillis: number;
  points: {
    at: number;
    states: Record<string, number>;
    error: number;
    in: number;
    out: number;
    failures: number;
  }[];
  /** Newest first. */
  problems: { from: number; until: number; level: Level; says: string }[];
}

/** One of the user's classes as a queue. Unknown numbers are -1. */
export interface Queue {
  name: string;
  className: string;
  account: Account;
  oldestMillis: number;
  oldestAtLeast: boolean;
  in: number;
  out: number;
  failures: number;
  leftMillis: number;
  consumers: Holder[];
  /** The cause of the queue's problem, or empty. */
  cause: string;
  /** Whether nobody has ever taken or asked for an entry of the class. */
  data: boolean;
  /** The class or superclass that is paused, or empty. */
  pausedClass: string;
  limit: string;
  limitedClass: string;
  chart: number[];
  totals: { written: number };
  /** The classes whose commits write the entries, and the programs that write them otherwise. */
  sources: { name: string; program: boolean; rate: number }[];
}

export interface Schedule {
  name: string;
  times: string;
  dueMillis: number;
  leftMillis: number;
  failure: string;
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
  shortage: string;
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
  /** The difference to add to a space time to get a time of day. */
  lagMillis: number;
  last: number;
  alerts: Alert[];
  /** Findings that may be harmless. */
  doubts: Alert[];
  figures: Figures;
  classes: ClassFigures[];
  queues: Queue[];
  schedules: Schedule[];
  shared: Shared[];
  hosts: Host[];
  transactions: Transaction[];
  /** The time for which the space has not been responding; 0 if it responds. */
  awayMillis: number;
  /** Whether the space has never responded, but is not late yet. */
  loading: boolean;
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
  /** A human-readable form if the text is meant for programs; otherwise empty. */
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
  /** The ID of the transaction that holds the entry; empty if there is none. */
  held: string;
  holder: Holder | null;
  /** The failed attempts of a delayed or dead entry, and the reason for the last one. */
  attempts: number;
  reason: string;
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
  spaceId: string;
}

/** Selects the entries to list. */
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
  internal: boolean;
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

/** The lasting record of one owner's results under quorums. */
export interface OwnerRecord {
  owner: string;
  agreed: number;
  outvoted: number;
  excluded: boolean;
  says: string;
}

/** The CPU time in milliseconds that one owner has used on all workers. */
export interface OwnerShare {
  owner: string;
  weight: number;
  recentMillis: number;
  percent: number;
  totalMillis: number;
  owedMillis: number;
}
