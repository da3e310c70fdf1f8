// Lays out the classes of a space and the programs that write them, with an arrow for each source of entries.

import { type EdgeLabel, Graph, type GraphLabel, layout, type NodeLabel, type Point } from '@dagrejs/dagre';
import type { Queue } from './types';

/** A class, or a program that writes entries without taking any. */
export interface Box {
  name: string;
  isProgram: boolean;
}

export interface Arrow {
  from: Box;
  to: Box;
}

export interface Drawing {
  width: number;
  height: number;
  boxes: (Box & Point & { width: number; height: number })[];
  /** Each has an SVG path and the center of its label. */
  arrows: (Arrow & Point & { path: string })[];
}

/** A drawing that would need less than this turns downwards, or scrolls. */
export const LEAST_ZOOM: number = 0.75;
const MOST_CLASSES: number = 60;
const FEW_CLASSES: number = 8;
const MOST_ARROWS: number = 150;
const MOST_PROGRAMS: number = 3;
const CLASS = { width: 134, height: 48 };
const PROGRAM = { width: 100, height: 26 };
const LABEL = { width: 46, height: 16 };

/** Returns the arrows in a stable order, and whether any were left out. Of many classes, the first ones are kept. */
export function arrowsOf(queues: Queue[]): { arrows: Arrow[]; isComplete: boolean } {
  const drawn: Queue[] = queues.filter((queue) => queue.sources.length > 0 || !queue.data).slice(0, MOST_CLASSES);
  const names: Set<string> = new Set(drawn.map((queue) => queue.className));
  const arrows: Arrow[] = drawn
    .sort((a, b) => a.className.localeCompare(b.className))
    .flatMap((queue): Arrow[] =>
      [
        ...queue.sources.filter((source) => !source.program && names.has(source.name)),
        ...programsOf(queue, drawn.length > FEW_CLASSES),
      ].map((source) => ({
        from: { name: source.name, isProgram: source.program },
        to: { name: queue.className, isProgram: false },
      })),
    )
    .slice(0, MOST_ARROWS);
  return { arrows, isComplete: arrows.length === queues.reduce((sum, queue) => sum + queue.sources.length, 0) };
}

/** Orders the queues as the drawing does: each pipeline from its entrance, the largest first, and unconnected data last. */
export function inPipelineOrder(queues: Queue[]): Queue[] {
  const byName: Queue[] = [...queues].sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
  const named: Map<string, Queue> = new Map(queues.map((queue) => [queue.className, queue]));
  const writers = (queue: Queue): Queue[] =>
    queue.sources.flatMap((source) => (source.program ? [] : (named.get(source.name) ?? [])));
  const pipelines: Map<Queue, Set<Queue>> = new Map(byName.map((queue) => [queue, new Set([queue])]));
  for (const queue of byName) {
    const joined: Set<Queue> = new Set([queue, ...writers(queue)].flatMap((each) => [...(pipelines.get(each) ?? [])]));
    joined.forEach((each) => pipelines.set(each, joined));
  }
  const weight = (part: Set<Queue>): number => ([...part].every((queue) => queue.data) ? 0 : part.size);
  return [...new Set(pipelines.values())]
    .sort((a, b) => weight(b) - weight(a))
    .flatMap((part) =>
      inStages(
        byName.filter((queue) => part.has(queue)),
        writers,
      ),
    );
}

/** Puts each queue after those that write it. A cycle begins where entries enter it. */
function inStages(queues: Queue[], writers: (queue: Queue) => Queue[]): Queue[] {
  const left: Set<Queue> = new Set(queues);
  const ordered: Queue[] = [];
  while (left.size > 0) {
    const rest: Queue[] = [...left];
    const free: Queue[] = rest.filter((queue) => writers(queue).every((from) => from === queue || !left.has(from)));
    const entered: Queue[] = rest.filter(
      (queue) => queue.sources.length > writers(queue).filter((from) => left.has(from)).length,
    );
    for (const queue of free.length > 0 ? free : [...entered, ...rest].slice(0, 1)) {
      ordered.push(queue);
      left.delete(queue);
    }
  }
  return ordered;
}

/** A large drawing leaves out the idle programs of a class that commits write too. */
function programsOf({ sources }: Queue, isLarge: boolean): Queue['sources'] {
  const needsRate: boolean = isLarge && sources.some((source) => !source.program);
  return sources.filter((source) => source.program && (!needsRate || source.rate > 0)).slice(0, MOST_PROGRAMS);
}

/** Draws from left to right if that fits into the width, and otherwise in the narrower direction. */
export function draw(arrows: Arrow[], width: number): Drawing {
  const across: Drawing = drawIn('LR', arrows);
  const down: Drawing = across.width * LEAST_ZOOM <= width ? across : drawIn('TB', arrows);
  return down.width < across.width ? down : across;
}

function drawIn(rankdir: 'LR' | 'TB', arrows: Arrow[]): Drawing {
  const graph: Graph<GraphLabel, NodeLabel, EdgeLabel> = new Graph();
  graph.setGraph({
    rankdir,
    nodesep: rankdir === 'LR' ? 22 : 14,
    edgesep: 12,
    ranksep: rankdir === 'LR' ? 40 : 30,
    marginx: 2,
    marginy: 22,
  });
  const boxes: Map<string, Box> = new Map();
  for (const { from, to } of arrows) {
    for (const box of [from, to]) {
      boxes.set(idOf(box, to), box);
      graph.setNode(idOf(box, to), { ...(box.isProgram ? PROGRAM : CLASS) });
    }
    if (idOf(from, to) !== idOf(to, to)) {
      graph.setEdge(idOf(from, to), idOf(to, to), { ...LABEL, labelpos: 'c' });
    }
  }
  layout(graph);
  return {
    width: graph.graph().width ?? 0,
    height: graph.graph().height ?? 0,
    boxes: [...boxes].map(([id, box]) => {
      const { x = 0, y = 0, width, height }: NodeLabel = graph.node(id);
      return { ...box, x: x - width / 2, y: y - height / 2, width, height };
    }),
    arrows: arrows.map((arrow) => {
      const [from, to] = [idOf(arrow.from, arrow.to), idOf(arrow.to, arrow.to)];
      const { x = 0, y = 0, points = [] }: EdgeLabel = from === to ? loopOn(graph.node(to)) : graph.edge(from, to);
      const way: Point[] = points.slice(1, -1);
      const ends: Point[] = [sideOf(graph.node(from), way[0], rankdir), sideOf(graph.node(to), way.at(-1), rankdir)];
      return {
        ...arrow,
        x,
        y,
        path: pathThrough(from === to ? points : [...ends.slice(0, 1), ...way, ...ends.slice(1)]),
      };
    }),
  };
}

/** A program gets a box beside each class that it writes, because long arrows from a single box would cross the others. */
function idOf(box: Box, target: Box): string {
  return JSON.stringify(box.isProgram ? [box.name, target.name] : [box.name]);
}

/** Returns a point on the side of a box that faces the next rank, so that no arrow passes under a neighboring box. */
function sideOf({ x = 0, y = 0, width, height }: NodeLabel, next: Point | undefined, rankdir: 'LR' | 'TB'): Point {
  const [dx, dy] = [(next?.x ?? x) - x, (next?.y ?? y) - y];
  return rankdir === 'LR'
    ? { x: x + (Math.sign(dx) * width) / 2, y: y + (Math.tanh(dy / 200) * height) / 3 }
    : { x: x + (Math.tanh(dx / 400) * width) / 3, y: y + (Math.sign(dy) * height) / 2 };
}

/** Returns the arrow from a class to itself, which fits into the gap above its right half. */
function loopOn({ x = 0, y = 0, width, height }: NodeLabel): EdgeLabel {
  const [left, right, top] = [x + 24, x + width / 2 - 4, y - height / 2];
  const points: Point[] = [
    { x: right, y: top },
    { x: right, y: top - 14 },
    { x: left, y: top - 14 },
    { x: left, y: top },
  ];
  return { x: (left + right) / 2, y: top - 14, points };
}

/** Connects points with lines whose corners are rounded. */
function pathThrough(points: Point[]): string {
  return points
    .map((point, at): string => {
      const [before, after] = [points[at - 1], points[at + 1]];
      return before && after
        ? `L${towards(point, before)} Q${point.x},${point.y} ${towards(point, after)}`
        : `${before ? 'L' : 'M'}${point.x},${point.y}`;
    })
    .join(' ');
}

function towards(from: Point, to: Point): string {
  const share: number = Math.min(0.5, 12 / Math.hypot(to.x - from.x, to.y - from.y));
  return `${from.x + share * (to.x - from.x)},${from.y + share * (to.y - from.y)}`;
}
