import type { Holder, Shown } from './types';

const numbers: Intl.NumberFormat = new Intl.NumberFormat('en-GB', { maximumFractionDigits: 0 });

export function count(n: number): string {
  return numbers.format(n);
}

/** Abbreviates a number: 1.00 M, 812 k, 9.5 k, 36. */
export function short(n: number): string {
  if (n >= 999_500) {
    return `${(n / 1e6).toFixed(2)} M`;
  }
  if (n >= 9_950) {
    return `${Math.round(n / 1e3)} k`;
  }
  return n >= 1_000 ? `${(n / 1e3).toFixed(1)} k` : String(Math.round(n));
}

/** Formats a size. Units are powers of 1,024, as in settings and error messages. */
export function bytes(n: number): string {
  const units: string[] = ['bytes', 'KB', 'MB', 'GB', 'TB'];
  let size: number = n;
  let unit: number = 0;
  while (size >= 999.5 && unit < units.length - 1) {
    size /= 1024;
    unit++;
  }
  return `${unit > 0 && size < 9.95 ? size.toFixed(1) : Math.round(size)} ${units[unit] ?? ''}`;
}

/** Formats operations per second. Rates below ten have one decimal, so that a low rate does not appear as zero. */
export function rate(n: number): string {
  return n > 0 && n < 9.95 ? n.toFixed(1) : count(n);
}

export function time(millis: number): string {
  const s: number = Math.floor(millis / 1000);
  if (s < 1) {
    return 'under 1 s';
  }
  if (s < 60) {
    return `${s} s`;
  }
  if (s < 3600) {
    return s < 600 && s % 60 > 0 ? `${Math.floor(s / 60)} min ${s % 60} s` : `${Math.floor(s / 60)} min`;
  }
  const h: number = Math.floor(s / 3600);
  if (h < 48) {
    const min: number = Math.floor((s % 3600) / 60);
    return h < 10 && min > 0 ? `${h} h ${min} min` : `${h} h`;
  }
  const days: number = Math.floor(h / 24);
  return days < 730 ? `${days} days` : `${count(Math.floor(days / 365))} years`;
}

/** Formats a measured duration, which may be a fraction of a millisecond: 0.03 ms, 31 ms, 2.4 s, 4 min 11 s. */
export function duration(millis: number): string {
  if (millis >= 59_500) {
    return time(millis + 500);
  }
  const [amount, unit]: [number, string] = millis >= 999.5 ? [millis / 1000, 's'] : [millis, 'ms'];
  return `${amount < 9.95 ? Number(amount.toPrecision(2)) : Math.round(amount)} ${unit}`;
}

/** Formats a number with its noun: 1 task, 1,200 tasks. */
export function counted(n: number, noun: string): string {
  return `${count(n)} ${noun}${n === 1 ? '' : 's'}`;
}

const MOMENT: Intl.DateTimeFormatOptions = {
  month: 'short',
  day: 'numeric',
  hour: '2-digit',
  minute: '2-digit',
  second: '2-digit',
};
const moments: Intl.DateTimeFormat = new Intl.DateTimeFormat('en-GB', MOMENT);
const momentsWithYear: Intl.DateTimeFormat = new Intl.DateTimeFormat('en-GB', { ...MOMENT, year: 'numeric' });

/** Formats a date and time, with the year unless it is the current one. */
export function moment(millis: number): string {
  const date: Date = new Date(millis);
  return (date.getFullYear() === new Date().getFullYear() ? moments : momentsWithYear).format(date);
}

/** Returns a string in quotes if it is empty or only white space. Returns nothing for any other value. */
export function quotedBlank(value: Shown): string {
  return value.kind === 'string' && value.whole && value.text.trim() === '' ? JSON.stringify(value.text) : '';
}

/** Returns the process and machine of a client, for display after its name. */
export function whereabouts(client: Pick<Holder, 'process' | 'machine'>): string {
  return (client.process && `, process ${client.process}`) + (client.machine && ` on ${client.machine}`);
}
