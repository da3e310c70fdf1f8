<script lang="ts" module>
  /** A series of values, in which null is a gap. The color is the name of a theme's variable. */
  export interface ChartLine {
    name: string;
    color: string;
    values: (number | null)[];
  }
</script>

<script lang="ts">
  import { untrack } from 'svelte';
  import uPlot from 'uplot';
  import 'uplot/dist/uPlot.min.css';
  import { color as css, onRestyle } from '../lib/theme';
  import { moment, rate, short } from '../lib/words';

  /** Draws values over time. The legend shows the values under the pointer. */
  interface Props {
    label: string;
    times: number[];
    lines: ChartLine[];
    /** The time that the chart covers even if there are fewer values. */
    spanMillis?: number;
    stacked?: boolean;
    height?: number;
  }
  let { label, times, lines, spanMillis = 300_000, stacked = false, height = 190 }: Props = $props();

  const STEPS: number[] = Array.from({ length: 27 }, (_, i) => ([1, 2, 5][i % 3] ?? 1) * 10 ** (Math.floor(i / 3) - 1));
  const MINUTES: number[] = [1, 2, 5, 10, 15, 30, 60, 120, 180, 360, 720, 1440];
  const clocks: Intl.DateTimeFormat = new Intl.DateTimeFormat('en-GB', { hour: '2-digit', minute: '2-digit' });
  let holder: HTMLElement | undefined = $state();
  let plot: uPlot | null = null;
  let pointed: number = $state(-1);
  /** Changes only with the set of lines, so that new values need no new chart. */
  let colors: string = $derived(lines.map((line) => line.color).join(' '));

  /** A stack is drawn from its top, so that each area covers a part of the one before it. */
  function data(): uPlot.AlignedData {
    const sums = (line: ChartLine, at: number): (number | null)[] =>
      line.values.map((value, i) =>
        value === null ? null : lines.slice(at).reduce((sum, below) => sum + (below.values[i] ?? 0), 0),
      );
    return [times.map((at) => at / 1000), ...lines.map((line, at) => (stacked ? sums(line, at) : line.values))];
  }

  function seriesOf({ color }: ChartLine, at: number): uPlot.Series {
    const fill: uPlot.Series = { fill: (): string => css(color) + (stacked ? '' : '1a') };
    return {
      stroke: (): string => css(color),
      width: stacked ? 0 : 1.6,
      points: { show: false },
      ...(stacked || at === 0 ? fill : {}),
    };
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
        height,
        legend: { show: false },
        cursor: { y: false, points: { show: false }, drag: { x: false } },
        hooks: { setCursor: [(chart): void => void (pointed = chart.cursor.idx ?? -1)] },
        scales: {
          x: {
            range: (): [number, number] => {
              const last: number = times.at(-1) ?? Date.now();
              return [Math.min(times[0] ?? last, last - spanMillis) / 1000, last / 1000];
            },
          },
          y: { range: (_u, _low, high): [number, number] => [0, Math.max(stacked ? 4 : 1, high * 1.12)] },
        },
        axes: [
          {
            ...axis,
            grid: { show: false },
            size: 30,
            space: 70,
            incrs: MINUTES.map((minutes) => minutes * 60), // the labels have no seconds
            values: (_u, marks): string[] => marks.map((at) => clocks.format(at * 1000)),
          },
          {
            ...axis,
            size: 50,
            incrs: STEPS,
            values: (_u, marks): string[] => marks.map((mark) => (Number.isInteger(mark) ? short(mark) : rate(mark))),
          },
        ],
        series: [{}, ...lines.map(seriesOf)],
      },
      data(),
      into,
    );
  }

  $effect(() => {
    void colors;
    if (!holder) {
      return;
    }
    const into: HTMLElement = holder;
    const made: uPlot = untrack(() => draw(into));
    plot = made;
    const size: ResizeObserver = new ResizeObserver((): void => made.setSize({ width: into.clientWidth, height }));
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
    const values: uPlot.AlignedData = data();
    plot?.setData(values);
  });
</script>

<div class="legend num">
  {#each lines as { name, color, values } (name)}
    {const value = $derived(values[pointed] ?? null)}
    <span style:--color="var(--{color})">
      {name}
      {#if value !== null}<b>{stacked ? short(value) : rate(value)}</b>{/if}
    </span>
  {/each}
  <time>{times[pointed] ? moment(times[pointed] ?? 0) : ''}</time>
</div>
<div bind:this={holder} role="img" aria-label={label} data-points={times.length}></div>

<style>
  .legend {
    min-height: 23px;
    padding: 0 14px 6px;
  }
  time {
    margin-left: auto;
  }
</style>
