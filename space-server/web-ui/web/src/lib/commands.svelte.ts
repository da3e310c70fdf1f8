let options: string = $state('');

/** What a command needs to find the grid that this console shows. */
export function findWith(its: string): void {
  options = its;
}

/** For a POSIX shell. */
function quoted(argument: string): string {
  return /^[\w.,:=/+-]+$/.test(argument) ? argument : `'${argument.replaceAll("'", String.raw`'\''`)}'`;
}

/**
 * A command that does in a terminal what the page does.
 *
 * @param rest arguments behind the space's name, quoted where that's needed
 */
export function command(name: string, space: string, rest: string = ''): string {
  return ['gridspace', name, quoted(space), rest, options].filter((part) => part !== '').join(' ');
}
