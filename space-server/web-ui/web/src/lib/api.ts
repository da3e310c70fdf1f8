const UNAVAILABLE: number = 503;

export const NO_CONSOLE: string = 'The console is not responding. It may have been stopped.';

/** A failed API request, with a message for the user. */
export class Problem extends Error {
  /** Whether the failure is transient, so that a retry may succeed. */
  readonly passes: boolean;

  constructor(message: string, passes: boolean = false) {
    super(message);
    this.passes = passes;
  }
}

async function answer<T>(response: Response): Promise<T> {
  const body: unknown = await response.json().catch((): undefined => undefined);
  if (response.ok && body === undefined) {
    throw new Problem(NO_CONSOLE, true); // the connection broke during the response
  } else if (!response.ok) {
    const problem: unknown = (body as { problem?: unknown } | null | undefined)?.problem;
    throw new Problem(
      typeof problem === 'string' ? problem : `The console returned HTTP status ${response.status}.`,
      response.status === UNAVAILABLE,
    );
  }
  return body as T;
}

async function ask<T>(path: string, init: RequestInit): Promise<T> {
  let response: Response;
  try {
    response = await fetch(path, init);
  } catch (e) {
    if (e instanceof DOMException && e.name === 'AbortError') {
      throw e;
    }
    throw new Problem(NO_CONSOLE, true);
  }
  return answer<T>(response);
}

export function get<T>(path: string, signal?: AbortSignal): Promise<T> {
  return ask<T>(path, signal ? { signal } : {});
}

/** Sends a POST request. Queries use POST so that field values never appear in a URL. */
export function post<T>(path: string, body: unknown, signal?: AbortSignal): Promise<T> {
  const init: RequestInit = {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify(body),
  };
  return ask<T>(path, signal ? { ...init, signal } : init);
}

export function of(space: string, rest: string): string {
  return `/api/spaces/${encodeURIComponent(space)}${rest}`;
}

export function ofJob(job: string, rest: string = ''): string {
  return `/api/jobs/${encodeURIComponent(job)}${rest}`;
}
