// The geometry of the task stream: where its rows are, which part of the time axis is visible, and which bars to show.

import { type Bar, RETURNED, RUNNING, type Span, type Stream, type StreamWorker } from './timings';

const NARROWEST_MILLIS: number = 0.05;
const LABEL_HEIGHT: number = 13;
const AXIS_HEIGHT: number = 22;

/** A part of the time axis, with the bars of one slot to show there. */
export interface Piece extends Span {
  bars: Bar[];
}

export interface Lane {
  slot: number;
  top: number;
  pieces: Piece[];
}

export interface Row {
  worker: StreamWorker;
  top: number;
  height: number;
  lanes: Lane[];
}

/** Positions are in CSS pixels. */
export interface Layout {
  view: Span;
  /** The width of the labels, and thus the position where the time axis begins. */
  left: number;
  width: number;
  height: number;
  laneHeight: number;
  rows: Row[];
}

/** Returns the width of the labels on a canvas of the given width. */
export function labelWidth(width: number): number {
  return width < 600 ? 56 : 84;
}

export function laneCount(stream: Stream): number {
  return stream.workers.reduce((sum, worker) => sum + worker.lanes.length, 0);
}

/** Arranges a view. Where the detailed bars do not cover the view, the coarse bars of the whole job fill in. */
export function arrange(whole: Stream, detail: Stream | null, view: Span, width: number): Layout {
  const laneHeight: number = Math.max(4, Math.min(18, Math.floor(300 / Math.max(1, laneCount(whole)))));
  const usable: Stream | null = detail && suits(detail, view) ? detail : null;
  let top: number = 2;
  const workers: StreamWorker[] = [...whole.workers].sort((one, other) =>
    one.machine.localeCompare(other.machine, 'en', { numeric: true }),
  );
  const rows: Row[] = workers.map((worker): Row => {
    const finer: StreamWorker | undefined = usable?.workers.find((each) => each.id === worker.id);
    const lanes: Lane[] = worker.lanes.map(({ slot, bars }, at): Lane => {
      const coarse: Piece = { ...view, bars };
      const fine: Bar[] = finer?.lanes.find((lane) => lane.slot === slot)?.bars ?? [];
      return { slot, top: top + at * laneHeight, pieces: usable && finer ? splice(coarse, usable, fine) : [coarse] };
    });
    const row: Row = { worker, top, height: Math.max(LABEL_HEIGHT, lanes.length * laneHeight), lanes };
    top += row.height + (laneHeight > 6 ? 6 : 3);
    return row;
  });
  return { view, left: labelWidth(width), width, height: top + AXIS_HEIGHT, laneHeight, rows };
}

/** Returns whether detailed bars overlap a view and are not far narrower than a pixel in it. */
function suits(detail: Span, view: Span): boolean {
  return detail.to > view.from && detail.from < view.to && 4 * (detail.to - detail.from) > view.to - view.from;
}

function splice(coarse: Piece, detail: Span, bars: Bar[]): Piece[] {
  const from: number = Math.max(coarse.from, detail.from);
  const to: number = Math.min(coarse.to, detail.to);
  return [
    { ...coarse, to: from },
    { from, to, bars },
    { ...coarse, from: to },
  ].filter((piece) => piece.to > piece.from);
}

export function xOf({ view, left, width }: Layout, millis: number): number {
  return left + ((millis - view.from) / (view.to - view.from)) * (width - left);
}

export function timeAt({ view, left, width }: Layout, x: number): number {
  return view.from + ((x - left) / (width - left)) * (view.to - view.from);
}

export function visibleBars(piece: Piece): Bar[] {
  return piece.bars.filter(([start, end]) => end >= piece.from && start <= piece.to);
}

export interface Hit {
  worker: StreamWorker;
  lane: Lane;
  bar: Bar;
}

/** Returns the bar at a position, or the nearest one within three pixels. Prefers a bar that ended abnormally. */
export function hitAt(layout: Layout, x: number, y: number): Hit | null {
  const row: Row | undefined = layout.rows.find(({ top, height }) => y >= top && y < top + height);
  const lane: Lane | undefined = row?.lanes.find(({ top }) => y >= top && y < top + layout.laneHeight);
  const millis: number = timeAt(layout, x);
  const piece: Piece | undefined = lane?.pieces.find(({ from, to }) => millis >= from && millis <= to);
  const tolerance: number = timeAt(layout, x + 3) - millis;
  const distance = (bar: Bar): number => Math.max(bar[0] - millis, millis - bar[1]);
  const near: Bar[] = (piece?.bars ?? []).filter((bar) => distance(bar) < tolerance);
  near.sort((one, other) => distance(one) - distance(other));
  const found: Bar | undefined = near.find((bar) => bar[2] !== RETURNED && bar[2] !== RUNNING) ?? near[0];
  return row && lane && found ? { worker: row.worker, lane, bar: found } : null;
}

/** Moves a span into the extent of the job. Returns null if it covers the whole extent. */
export function within(extent: Span, from: number, length: number): Span | null {
  const span: number = Math.max(NARROWEST_MILLIS, length);
  const start: number = Math.max(extent.from, Math.min(from, extent.to - span));
  return span >= (extent.to - extent.from) * 0.999 ? null : { from: start, to: start + span };
}

/** Scales a view by a factor, so that the time at the given share of its width stays in place. */
export function scaled(extent: Span, view: Span, factor: number, share: number): Span | null {
  const before: number = view.to - view.from;
  const after: number = Math.max(NARROWEST_MILLIS, before * factor);
  return within(extent, view.from + (before - after) * share, after);
}

const STEPS: number[] = [
  ...[0.01, 0.1, 1, 10, 100].flatMap((unit) => [unit, 2 * unit, 5 * unit]),
  ...[1000, 60_000].flatMap((unit) => [1, 2, 5, 10, 30].map((n) => n * unit)),
  ...[1, 2, 6, 12, 24].map((n) => n * 3_600_000),
];

/** Returns a round distance between the marks of an axis that has room for the given number of marks. */
export function stepOf(view: Span, marks: number): number {
  const least: number = (view.to - view.from) / marks;
  return STEPS.find((step) => step >= least) ?? Math.ceil(least / 86_400_000) * 86_400_000;
}

/** Formats a position on the time axis, with as many decimals as the step needs: 1:05, 0:02.25, 2:00:00. */
export function position(millis: number, step: number): string {
  const decimals: number = Math.max(0, Math.ceil(3 - Math.log10(step) - 1e-9));
  const seconds: number = Number((Math.abs(millis) / 1000).toFixed(decimals));
  const minutes: number = Math.floor(seconds / 60);
  const head: string =
    minutes < 60 ? `${minutes}` : `${Math.floor(minutes / 60)}:${`${minutes % 60}`.padStart(2, '0')}`;
  const tail: string = (seconds % 60).toFixed(decimals).padStart(decimals > 0 ? decimals + 3 : 2, '0');
  return `${millis < 0 && seconds > 0 ? '−' : ''}${head}:${tail}`;
}
