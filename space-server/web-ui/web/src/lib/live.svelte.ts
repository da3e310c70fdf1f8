import { checkLogin } from './login.svelte';
import { LATE } from './poll.svelte';
import type { Alert, Overview } from './types';

/** Returns whether an alert says that a space answers, but refuses to be inspected. */
export function isRefusal({ cause }: Alert): boolean {
  return cause === 'denied' || cause === 'query-refused';
}

/** The reason why updates have stopped: the console or the space is not responding, or the space is unknown. */
export type Trouble = 'console' | 'space' | 'unknown';

const UNKNOWN: number = 1008;

/** Receives one frame per second from the console. Disconnects while the page is hidden and reconnects when it is shown. */
export class Live {
  frame: Overview | null = $state.raw(null);
  /** The time when the last frame arrived. */
  at: number = $state(0);
  #now: number = $state(Date.now());
  #since: number = $state(Date.now());
  #code: number = $state(0);
  #space: string = '';
  #socket: WebSocket | null = null;
  #again: number = 0;
  #failures: number = 0;

  constructor() {
    document.addEventListener('visibilitychange', (): void => this.#open());
    setInterval((): void => {
      this.#now = Date.now();
    }, 1000);
  }

  /** The current problem, or null if there is none or it is too early to tell. */
  get trouble(): Trouble | null {
    if (this.#code === UNKNOWN) {
      return 'unknown';
    }
    const isLate: boolean = this.#now - Math.max(this.at, this.#since) > (this.frame ? LATE : 2 * LATE);
    return this.#code !== 0 || isLate ? 'console' : this.frame?.awayMillis && !this.denial ? 'space' : null;
  }

  /** The reason why the space may not be read although it responds. The frame must then not be shown. */
  get denial(): Alert | undefined {
    return this.frame?.alerts.find(isRefusal);
  }

  /** The age of the displayed data in milliseconds. */
  get behind(): number {
    return Math.max(0, this.#now - this.at) + (this.frame?.awayMillis ?? 0);
  }

  /** Whether the frame describes the present. It does not just after the page was hidden for a while. */
  get isCurrent(): boolean {
    return this.trouble === null && this.behind <= LATE;
  }

  watch(space: string): void {
    if (space !== this.#space) {
      this.#space = space;
      this.frame = null;
      this.at = 0;
      this.#code = 0;
      this.#failures = 0;
      this.#open();
    }
  }

  #open(): void {
    clearTimeout(this.#again);
    this.#socket?.close();
    this.#socket = null;
    if (document.hidden || this.#space === '') {
      return;
    }
    if (this.#failures === 0) {
      this.#since = Date.now();
    }
    const scheme: string = location.protocol === 'https:' ? 'wss' : 'ws';
    const socket: WebSocket = new WebSocket(
      `${scheme}://${location.host}/api/live?space=${encodeURIComponent(this.#space)}`,
    );
    this.#socket = socket;
    socket.onmessage = (message: MessageEvent<string>): void => {
      if (socket === this.#socket) {
        const frame: Overview = JSON.parse(message.data) as Overview;
        const hasFigures: boolean = frame.figures.heapMost > 0;
        const { alerts, awayMillis } = frame;
        this.frame = frame.loading ? null : hasFigures || !this.frame ? frame : { ...this.frame, alerts, awayMillis };
        this.at = Date.now();
        this.#code = 0;
        this.#failures = 0;
      }
    };
    socket.onclose = async (event: CloseEvent): Promise<void> => {
      if (socket === this.#socket) {
        await checkLogin(); // a browser does not tell a refused connection from a failed one
      }
      if (socket === this.#socket) {
        this.#code = event.code;
        this.#failures++;
        this.#again = window.setTimeout((): void => this.#open(), Math.min(10_000, 500 * 2 ** this.#failures));
      }
    };
  }
}
