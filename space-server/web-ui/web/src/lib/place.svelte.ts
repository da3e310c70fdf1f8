/** Where the reader is: #/SPACE/page/detail?entry=17. Class names, numbers and short names may stand there, values never do. */
export interface Place {
  space: string;
  page: string;
  /** A class, the number of a wait. */
  detail: string;
  /** The number of a type, where only one version of a class is meant. */
  type: number;
  /** The entry that is looked at. */
  entry: number;
  /** The name under which the console keeps a filter. */
  filter: string;
}

export type Aside = Partial<Pick<Place, 'type' | 'entry' | 'filter'>>;

/** The key that the console's link brings along; it isn't a place. */
export const KEY: RegExp = /^#k=([0-9a-f]+)$/;

function read(): Place {
  const [path = '', rest = ''] = KEY.test(location.hash) ? [] : location.hash.replace(/^#\/?/, '').split('?');
  const [space = '', page = '', detail = '']: string[] = path.split('/').map(decode);
  const aside: URLSearchParams = new URLSearchParams(rest);
  const isNumber: boolean = detail.startsWith('#'); // an entry of whichever class
  return {
    space,
    page,
    detail: isNumber ? '' : detail,
    type: Number(aside.get('type')) || 0,
    entry: Number(isNumber ? detail.slice(1) : aside.get('entry')) || 0,
    filter: aside.get('filter') ?? '',
  };
}

function decode(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return '';
  }
}

let here: Place = $state.raw(read());
addEventListener('hashchange', (): void => {
  here = read();
});

export function place(): Place {
  return here;
}

export function address(space: string, page: string = '', detail: string | number = '', aside: Aside = {}): string {
  const parts: string[] = [space, page, String(detail)].map(encodeURIComponent);
  while (parts.length > 1 && parts[parts.length - 1] === '') {
    parts.pop();
  }
  const rest: string = new URLSearchParams(
    Object.entries(aside)
      .filter(([, value]) => Boolean(value))
      .map(([name, value]): [string, string] => [name, String(value)]),
  ).toString();
  return `#/${parts.join('/')}${rest && `?${rest}`}`;
}

export function go(space: string, page: string = '', detail: string | number = ''): void {
  location.hash = address(space, page, detail);
}

/** The same page, a little different: no step to go back to. */
export function adjust(change: Partial<Place>): void {
  const to: Place = { ...here, ...change };
  history.replaceState(
    null,
    '',
    address(to.space, to.page, to.detail, { type: to.type, entry: to.entry, filter: to.filter }),
  );
  here = read();
}
