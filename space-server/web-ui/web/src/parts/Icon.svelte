<script lang="ts" module>
  const paths: Record<string, string> = {
    home: 'M3 7.5 8 3l5 4.5V13H3zM6.5 13V9.5h3V13',
    entries: 'M2.5 4.5 8 2l5.5 2.5L8 7zM2.5 8 8 10.5 13.5 8M2.5 11.5 8 14l5.5-2.5',
    history: 'M2.6 8a5.4 5.4 0 1 0 1.7-3.9L2.6 5.8M2.6 2.8v3h3M8 5.2v3l2 1.3',
    waits: 'M8 2.2a5.8 5.8 0 1 0 0 11.6A5.8 5.8 0 0 0 8 2.2M8 5v3.2l2 1.6',
    grid: 'M8 1.8 13.5 5v6L8 14.2 2.5 11V5zM8 8v6.2M8 8l5.5-3M8 8 2.5 5',
    jobs: 'M2.5 4h7M5 8h8.5M3.5 12h5',
    workers: 'M3 3h4v4H3zM9 3h4v4H9zM3 9h4v4H3zM9 9h4v4H9z',
    download: 'M8 3v8M4.8 8 8 11.2 11.2 8M3 13.5h10',
    plus: 'M8 3.5v9M3.5 8h9',
    minus: 'M3.5 8h9',
    left: 'M10 4 6 8l4 4',
    right: 'M6 4l4 4-4 4',
    find: 'M7 2.8a4.2 4.2 0 1 0 0 8.4 4.2 4.2 0 0 0 0-8.4M10.2 10.2l3 3',
    theme: 'M8 2.5a5.5 5.5 0 1 0 0 11zM8 2.5a5.5 5.5 0 0 1 0 11',
    close: 'M4 4l8 8M12 4l-8 8',
  };
</script>

<script lang="ts">
  let { name }: { name: string } = $props();
</script>

<svg viewBox="0 0 16 16" aria-hidden="true"><path d={paths[name] ?? ''} /></svg>

<style>
  svg {
    flex: none;
    width: 16px;
    height: 16px;
    fill: none;
    stroke: currentColor;
    stroke-width: 1.5;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
</style>
