/** Dead entries with one message. */
export interface Message {
  text: string;
  /** The message without its values. */
  pattern: string;
  entries: number[];
}

/** Dead entries with one cause, which is empty if they have various causes. */
export interface Group {
  cause: string;
  entries: number[];
  diedMillis: number[];
  /** The same entries by their messages. A message can occur several times. */
  messages: Message[];
}

/** The entries with one message, or with one pattern of messages. */
export interface Kind {
  message: string;
  entries: number[];
}

const MOST_MESSAGES: number = 10;

/** Joins groups into one with the given cause. */
export function joined(cause: string, groups: Group[]): Group {
  return {
    cause,
    entries: groups.flatMap((group) => group.entries),
    diedMillis: groups.flatMap((group) => group.diedMillis),
    messages: groups.flatMap((group) => group.messages),
  };
}

/** Replaces the messages of a group by their patterns, which takes less memory. */
export function withPatternsOnly(group: Group): Group {
  const messages: Message[] = [...Map.groupBy(group.messages, (each) => each.pattern)].map(
    ([pattern, all]): Message => ({ text: pattern, pattern, entries: all.flatMap((each) => each.entries) }),
  );
  return { ...group, messages };
}

/** Returns the entries of a group by their messages, most frequent first. If there are too many of those, it uses their patterns. */
export function kindsOf(group: Group): Kind[] {
  const exact: Map<string, Message[]> = Map.groupBy(group.messages, (each) => each.text);
  const kinds: Map<string, Message[]> =
    exact.size <= MOST_MESSAGES ? exact : Map.groupBy(group.messages, (each) => each.pattern);
  return [...kinds]
    .map(([message, all]): Kind => ({ message, entries: all.flatMap((each) => each.entries) }))
    .sort((a, b) => b.entries.length - a.entries.length);
}
