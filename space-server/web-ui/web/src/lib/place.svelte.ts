/**
 * The current route: #/SPACE/page/detail?entry=17, or #page/detail for a page about the whole grid, so that no space
 * name is reserved. It may contain class names, IDs and filter names, but never field values.
 */
export interface Place {
  /** Empty on the pages about the whole grid. */
  space: string;
  page: string;
  /** A class name, the number of a blocked request, or a job ID. */
  detail: string;
  /** The type ID if only one version of a class is selected. */
  type: number;
  /** The ID of the selected entry. */
  entry: number;
  /** The name of a filter that is saved in the console. */
  filter: string;
}

export type Aside = Partial<Pick<Place, 'type' | 'entry' | 'filter'>>;

/** Matches the fragment of a login link, which contains a key and optionally a route: #k=KEY&jobs. */
export const KEY: RegExp = /^#k=([0-9a-f]+)(?:&|$)/;

/** The pages about the whole grid. "job" forwards to the newest job. */
const GRID_PAGES: string[] = ['jobs', 'job', 'workers'];

function read(): Place {
  const [path = '', rest = ''] = location.hash.replace(KEY, '').replace(/^#/, '').split('?');
  const parts: string[] = path.replace(/^\//, '').split('/').map(decode);
  const hasSpace: boolean = path.startsWith('/') || !GRID_PAGES.includes(parts[0] ?? '');
  const [space = '', page = '', detail = '']: string[] = hasSpace ? parts : ['', ...parts];
  const aside: URLSearchParams = new URLSearchParams(rest);
  const isNumber: boolean = detail.startsWith('#'); // an entry ID without a class
  return {
    space: GRID_PAGES.includes(page) ? '' : space,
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
  const isGridPage: boolean = GRID_PAGES.includes(page);
  const parts: string[] = [...(isGridPage ? [] : [space]), page, String(detail)].map(encodeURIComponent);
  while (parts.length > 1 && parts[parts.length - 1] === '') {
    parts.pop();
  }
  const rest: string = new URLSearchParams(
    Object.entries(aside)
      .filter(([, value]) => Boolean(value))
      .map(([name, value]): [string, string] => [name, String(value)]),
  ).toString();
  return `#${isGridPage ? '' : '/'}${parts.join('/')}${rest && `?${rest}`}`;
}

/** Returns the address of the page that an alert refers to, such as "waits/17". */
export function addressOfAlert(space: string, to: string): string {
  const [page = '', detail = ''] = to.split('/');
  return address(space, page, detail);
}

export function go(space: string, page: string = '', detail: string | number = ''): void {
  location.hash = address(space, page, detail);
}

/** Updates the current route without adding an entry to the browser history. */
export function adjust(change: Partial<Place>): void {
  const to: Place = { ...here, ...change };
  history.replaceState(
    null,
    '',
    address(to.space, to.page, to.detail, { type: to.type, entry: to.entry, filter: to.filter }),
  );
  here = read();
}
