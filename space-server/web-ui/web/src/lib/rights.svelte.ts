import { SvelteMap } from 'svelte/reactivity';

export type Right = 'take' | 'write' | 'administer';

/** The rights of this login in a space, and the space's feature level, which is 0 while it is down. */
export interface Rights {
  rights: string[];
  version: number;
}

/** Has an element for each space on the page, unless the console is read-only. */
export const rightsBySpace: SvelteMap<string, Rights> = new SvelteMap();

/** Returns whether to offer a change, which needs rights in a space and usually that the space is up. */
export function may(space: string, needed: Right[], worksWhileDown: boolean = false): boolean {
  const known: Rights | undefined = rightsBySpace.get(space);
  if (known === undefined) {
    return false;
  }
  return (worksWhileDown || known.version > 0) && needed.every((right) => known.rights.includes(right));
}
