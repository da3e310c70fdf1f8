let options: string = $state('');

/** Sets the command-line options that a command needs to find the grid that this console shows. */
export function findWith(gridOptions: string): void {
  options = gridOptions;
}

/** Quotes an argument for a POSIX shell. */
export function quoted(argument: string): string {
  return /^[\w.,:=/+-]+$/.test(argument) ? argument : `'${argument.replaceAll("'", String.raw`'\''`)}'`;
}

/**
 * Returns the command line that is equivalent to an action on the page.
 *
 * @param rest the arguments after the space name, already quoted where necessary
 */
export function command(name: string, space: string, rest: string = ''): string {
  return ['gridspace', name, quoted(space), rest, options].filter((part) => part !== '').join(' ');
}
