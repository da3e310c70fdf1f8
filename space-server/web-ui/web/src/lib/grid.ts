// The jobs and workers of the whole grid, as the console's API reports them. Unknown numbers are -1.

import type { Alert, Level } from './types';
import { count, counted, duration, time } from './words';

/** A statement about a job or about the grid. */
export interface Statement {
  cause?: string;
  level: Level;
  says: string;
  evidence?: string;
  remedy?: string;
}

export interface Job {
  job: string;
  name: string;
  space: string;
  client: string;
  owner: string;
  state: 'open' | 'over' | 'lost';
  forMillis: number;
  overMillis: number;
  leftMillis: number;
  submitted: number;
  returned: number;
  running: number;
  waiting: number;
  failed: number;
  cancelled: number;
  verdict: Statement;
  notes: Statement[];
}

export interface JobList {
  jobs: Job[];
  moreJobs: number;
  keptMillis: number;
}

export interface GridWorker {
  id: string;
  machine: string;
  address: string;
  owner: string;
  state: 'working' | 'idle' | 'paused' | 'gone';
  cause: string;
  says: string;
  slots: number;
  busy: number;
  sandbox: string;
  missing: string;
  acceptsAll: boolean;
  labels: string[];
  goneMillis: number;
}

export interface Grid {
  now: number;
  problems: (Alert & { space: string })[];
  spaces: { name: string; awayMillis: number; entries: number; openJobs: number }[];
  jobs: Job[];
  moreJobs: number;
  workers: GridWorker[];
  goneKeptMillis: number;
}

export function presentWorkers(grid: Grid): GridWorker[] {
  return grid.workers.filter((worker) => worker.state !== 'gone');
}

/** Adds up a figure, leaving out unknown values. */
export function total<T>(items: T[], figure: (item: T) => number): number {
  return items.reduce((sum, item) => sum + Math.max(0, figure(item)), 0);
}

export function slotsInUse(grid: Grid): string {
  const workers: GridWorker[] = presentWorkers(grid);
  const busy: number = total(workers, (worker) => worker.busy);
  const atLeast: string = workers.some((worker) => worker.busy < 0) ? 'at least ' : '';
  return workers.length === 0
    ? ''
    : `${atLeast}${count(busy)} of ${count(total(workers, (each) => each.slots))} slots busy`;
}

/** Returns how many tasks have ended in any way: "7,418 of 10,000 tasks". */
export function progressOf(job: Job): string {
  const ended: number = total([job.returned, job.failed, job.cancelled], (each) => each);
  return job.submitted < 0 ? 'Unknown number of tasks' : `${count(ended)} of ${counted(job.submitted, 'task')}`;
}

export function hasStragglers(job: Job): boolean {
  return [job.verdict, ...job.notes].some(({ cause }) => cause === 'stragglers');
}

/** Returns the time that an open job still needs, or when another job ended. Empty if unknown. */
export function timeLeftOf(job: Job): string {
  if (job.state !== 'open') {
    return job.overMillis < 0 ? 'ended' : `ended ${time(job.overMillis)} ago`;
  }
  const isUnknown: boolean = job.leftMillis < 0 || hasStragglers(job); // the rate so far says nothing about stragglers
  return isUnknown ? '' : `${job.leftMillis < 1000 ? '' : 'about '}${time(job.leftMillis)} left`;
}

/** Returns who started a job, and for how long it has run. */
export function originOf(job: Job): string {
  const length: string = job.state === 'open' ? `for ${time(job.forMillis)}` : `took ${duration(job.forMillis)}`;
  return [job.owner && `by ${job.owner}`, job.forMillis < 0 ? '' : length].filter(Boolean).join(', ');
}
