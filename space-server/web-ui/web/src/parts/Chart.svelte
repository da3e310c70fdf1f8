<script lang="ts">
  import { untrack } from 'svelte';
  import uPlot from 'uplot';
  import 'uplot/dist/uPlot.min.css';
  import { color as css, onRestyle } from '../lib/theme';
  import type { Point } from '../lib/types';
  import { short } from '../lib/words';

  let { points, lag }: { points: Point[]; lag: number } = $props();

  let holder: HTMLElement | undefined = $state();
  let plot: uPlot | null = null;
  const HEIGHT: number = 190;
  const SPAN: number = 300;
  const STEPS: number[] = Array.from({ length: 24 }, (_, i) => ([1, 2, 5][i % 3] ?? 1) * 10 ** Math.floor(i / 3));
  const clocks: Intl.DateTimeFormat = new Intl.DateTimeFormat('en-GB', { hour: '2-digit', minute: '2-digit' });
  const series: { name: 'written' | 'taken' | 'read'; color: string }[] = [
    { name: 'written', color: 'c1' },
    { name: 'taken', color: 'c2' },
    { name: 'read', color: 'c3' },
  ];

  function clock(seconds: number): string {
    return clocks.format(new Date(seconds * 1000));
  }

  function data(): uPlot.AlignedData {
    return [
      points.map((p) => (p.at + lag) / 1000),
      ...series.map(({ name }) => points.map((p) => p[name])),
    ] as uPlot.AlignedData;
  }

  function draw(into: HTMLElement): uPlot {
    const axis: uPlot.Axis = {
      stroke: (): string => css('faint'),
      font: '10.5px Inter, system-ui, sans-serif',
      grid: { stroke: (): string => css('line'), width: 1 },
      ticks: { show: false },
    };
    return new uPlot(
      {
        width: into.clientWidth,
        height: HEIGHT,
        legend: { show: false },
        cursor: { y: false, points: { size: 6 } },
        scales: {
          x: { range: (_u, from, to): [number, number] => [Math.min(from, to - SPAN), to] },
          y: { range: (_u, _low, high): [number, number] => [0, Math.max(4, high * 1.12)] },
        },
        axes: [
          { ...axis, grid: { show: false }, space: 70, values: (_u, marks): string[] => marks.map(clock) },
          { ...axis, size: 46, incrs: STEPS, values: (_u, marks): string[] => marks.map(short) },
        ],
        series: [
          {},
          ...series.map(({ color }, i): uPlot.Series => ({
            stroke: (): string => css(color),
            width: 1.6,
            points: { show: false },
            ...(i === 0 ? { fill: (): string => `${css(color)}1a` } : {}),
          })),
        ],
      },
      data(),
      into,
    );
  }

  $effect(() => {
    if (!holder) {
      return;
    }
    const into: HTMLElement = holder;
    const made: uPlot = untrack(() => draw(into)); // created once; new points only update its data
    plot = made;
    const size: ResizeObserver = new ResizeObserver((): void =>
      made.setSize({ width: into.clientWidth, height: HEIGHT }),
    );
    size.observe(into);
    const stopRestyling: () => void = onRestyle((): void => made.redraw(false, true));
    return (): void => {
      size.disconnect();
      stopRestyling();
      made.destroy();
      plot = null;
    };
  });

  $effect(() => {
    plot?.setData(data());
  });
</script>

<div class="legend">
  {#each series as each (each.name)}<span style:--color="var(--{each.color})">{each.name}</span>{/each}
</div>
<div bind:this={holder} role="img" aria-label="Operations per second, last hour" data-points={points.length}></div>

<style>
  .legend {
    padding: 0 14px 6px;
  }
</style>
