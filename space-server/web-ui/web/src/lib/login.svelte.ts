import { get, post } from './api';
import { LATE } from './poll.svelte';

/** This browser, as the console sees it. */
export interface Login {
  unlocked: boolean;
  /** Empty without a login, and in a grid without credentials. */
  member: string;
  /** The reason why this browser may not read, or empty if it may. */
  refusal: string;
  commit: string;
}

let current: Login = $state.raw({ unlocked: false, member: '', refusal: '', commit: '' });
let checks: number = 0;

export function login(): Login {
  return current;
}

/** Asks the console for the login, which can end at any time. A silent console changes nothing. */
export async function checkLogin(): Promise<void> {
  const check: number = ++checks;
  const answer: Login | null = await get<Login>('/api/me', AbortSignal.timeout(LATE)).catch(() => null);
  if (answer && check === checks) {
    current = answer;
  }
}

export async function logOut(): Promise<void> {
  await post('/api/logout', {});
  await checkLogin();
}
