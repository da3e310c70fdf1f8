<script lang="ts">
  /** A small chart of the ready entries, from zero to the highest value. The queue's page has one with scales. */
  let { values }: { values: number[] } = $props();

  const [WIDTH, HEIGHT] = [56, 16];
  let points: string = $derived.by((): string => {
    const most: number = Math.max(1, ...values);
    const all: number[] = values.length > 1 ? values : [values[0] ?? 0, values[0] ?? 0];
    return all.map((value, at) => `${(at * WIDTH) / (all.length - 1)},${HEIGHT * (1 - value / most)}`).join(' ');
  });
</script>

<svg width={WIDTH} height={HEIGHT} aria-hidden="true">
  <polygon points="0,{HEIGHT} {points} {WIDTH},{HEIGHT}" />
  <polyline {points} />
</svg>

<style>
  svg {
    overflow: visible;
    vertical-align: middle;
  }
  polygon {
    fill: var(--accent-bg);
  }
  polyline {
    fill: none;
    stroke: var(--c1);
    stroke-width: 1.3;
    stroke-linejoin: round;
  }
</style>
