"""Runs the task rows on Dask or Ray, with the protocol of TaskProgram.java and the workloads of TaskWorkloads.java.

The first argument is dask or ray. The second is the address of a grid, "own" to start a grid for this program, or
"serve" to start a grid for other programs.
"""
import os
import queue
import sys
import threading
import time
from typing import Any, Callable

WORKERS = 2
SEEDS = 16
SLICES = 200
SLICE_LENGTH = 12_500
RESULT_LENGTH = 1_000_000
LINK_LENGTH = 125_000
MAX_BURSTS = 10
BURST_SECONDS = 10
ROUND_TRIP_SECONDS = 5
WARM_UP_SHARE = 20
DIMENSIONS = 4
CLUSTERS = 8
ROUNDS = 20
BLOCK = 16_384
WIDTH = 1_000
STEPS = 200
EXIT_SECONDS = 4
REQUESTED_EXIT_SECONDS = 180

requests = queue.Queue()


def square(n):
    return n * n


def spin(n, iterations):
    x = n % SEEDS + 1
    for _ in range(iterations):
        x = x * 48271 % 2147483647
    return x


def slice_sum(n, data):
    return float(data[n * SLICE_LENGTH:(n + 1) * SLICE_LENGTH].sum())


def ramp(n, length=RESULT_LENGTH):
    import numpy
    return numpy.arange(n * length, (n + 1) * length, dtype=float)


def plus_one(values):
    return values + 1


def import_numpy(_):
    ramp(0, 1)
    time.sleep(0.05)  # so that both workers get one of these tasks


class Holder:
    """Keeps a value in an actor. Its calls are methods, because Ray would serialize a function for each call."""

    def __init__(self, factory: Callable[..., Any], *arguments: Any) -> None:
        self.value = factory(*arguments)

    def count(self) -> int:
        self.value += 1
        return self.value - 1

    def assign(self, centers: Any) -> Any:
        import numpy
        sums = numpy.zeros((CLUSTERS, DIMENSIONS + 1))
        for start in range(0, len(self.value), BLOCK):  # a block fits into the processor's cache
            points = self.value[start:start + BLOCK]
            nearest = ((centers ** 2).sum(axis=1) - 2 * points @ centers.T).argmin(axis=1)
            for d in range(DIMENSIONS):
                sums[:, d] += numpy.bincount(nearest, points[:, d], CLUSTERS)
            sums[:, DIMENSIONS] += numpy.bincount(nearest, minlength=CLUSTERS)
        return sums

    def step(self, above: Any, below: Any) -> Any:
        cells = self.value
        cells[0], cells[-1] = above, below
        cells[1:-1, 1:-1] = 0.25 * (cells[:-2, 1:-1] + cells[2:, 1:-1] + cells[1:-1, :-2] + cells[1:-1, 2:])
        return self.edges()

    def edges(self) -> Any:
        return self.value[[1, -2]]


def numbers(seed: int, rows: int, columns: int) -> Any:
    import numpy
    return numpy.random.default_rng(seed).random((rows, columns))


class Dask:
    def __init__(self, address):
        from distributed import Client, LocalCluster
        self.cluster = None if address else LocalCluster(
            n_workers=WORKERS, threads_per_worker=1, host="127.0.0.1", dashboard_address=None,
            scheduler_kwargs={"dashboard": False, "dashboard_address": "127.0.0.1:0"})
        self.client = Client(address or self.cluster)
        self.address = self.client.scheduler.address

    def call(self, function, argument):
        return self.client.submit(function, argument, pure=False).result()

    def map(self, function, count, **arguments):
        return self.client.gather(self.client.map(function, range(count), pure=False, **arguments))

    def broadcast(self, data):
        return self.client.scatter(data, broadcast=True)

    def close(self):
        self.client.close()
        if self.cluster:
            self.cluster.close()


class Ray:
    def __init__(self, address):
        import ray
        self.ray = ray
        self.remotes = {}
        if address:
            context = ray.init(address, _node_ip_address="127.0.0.1")
        else:
            # Unless the number of TPUs is given, Ray may ask a cloud's metadata server about them.
            context = ray.init("local", num_cpus=WORKERS, num_gpus=0, resources={"TPU": 0}, include_dashboard=False,
                               object_store_memory=2 << 30, _node_ip_address="127.0.0.1")
        self.address = context.address_info["gcs_address"]

    def remote(self, function):
        if function not in self.remotes:
            self.remotes[function] = self.ray.remote(function)
        return self.remotes[function]

    def call(self, function, argument):
        return self.ray.get(self.remote(function).remote(argument))

    def map(self, function, count, **arguments):
        remote = self.remote(function)
        return self.ray.get([remote.remote(n, **arguments) for n in range(count)])

    def broadcast(self, data):
        return self.ray.put(data)

    def hold(self, factory: Callable[..., Any], *arguments: Any) -> Any:
        """Starts an actor that reserves no CPU, so that a node can have more actors than cores."""
        return self.ray.remote(num_cpus=0)(Holder).remote(factory, *arguments)

    def close(self):
        self.ray.shutdown()


def check(is_right):
    if not is_right:
        raise ValueError("WRONG RESULT")


def seconds_since(start):
    return time.monotonic() - start


def report(*words):
    print(*words, flush=True)
    if requests.get() is None:
        raise EOFError("standard input is closed")


def start_part():
    """Starts a measured part, and returns the time."""
    report("@measuring")
    return time.monotonic()


def end_part(start, count):
    """Ends a measured part with count tasks, and returns its seconds."""
    seconds = seconds_since(start)
    report("@measured", count)
    return seconds


def burst(grid, count):
    start = start_part()
    check(grid.map(square, count) == [n * n for n in range(count)])
    return [count / end_part(start, count)]


def best_burst(grid, count):
    rates = burst(grid, count)
    start = time.monotonic()
    while len(rates) < MAX_BURSTS and seconds_since(start) < BURST_SECONDS:
        rates += burst(grid, count)
    return [max(rates)]


def round_trips(grid, count, max_seconds):
    start, micros = start_part(), []
    while len(micros) < count and seconds_since(start) < max_seconds:
        n, before = len(micros), time.monotonic()
        check(grid.call(square, n) == n * n)
        micros.append(1e6 * seconds_since(before))
    end_part(start, len(micros))
    micros.sort()
    return [micros[len(micros) // 2], micros[len(micros) * 99 // 100]]


def cpu_seconds(iterations):
    before = time.thread_time()
    spin(0, iterations)
    return time.thread_time() - before


def compute(grid, count, millis):
    """Python threads do not compute in parallel, so the baseline is half the CPU time of a plain loop."""
    trial = 10_000
    iterations = int(millis * trial * 1e-3 / min(cpu_seconds(trial) for _ in range(50)))
    baseline = sorted(cpu_seconds(iterations) for _ in range(SEEDS))[SEEDS // 2] * count / WORKERS
    values = [spin(seed, iterations) for seed in range(SEEDS)]
    expected = [values[n % SEEDS] for n in range(count)]
    check(grid.map(spin, count // WARM_UP_SHARE, iterations=iterations) == expected[:count // WARM_UP_SHARE])
    start = start_part()
    check(grid.map(spin, count, iterations=iterations) == expected)
    return [100 * baseline / end_part(start, count)]


def load_numpy(grid):
    """Imports NumPy in all processes before a measurement starts."""
    import numpy
    grid.map(import_numpy, 2 * WORKERS)
    return numpy


def large_input(grid, count, is_broadcast):
    data = load_numpy(grid).random.default_rng().random(SLICES * SLICE_LENGTH)
    start = start_part()
    if is_broadcast:
        sums = grid.map(slice_sum, count, data=grid.broadcast(data))
    else:
        sums = grid.map(lambda n: slice_sum(n, data), count)
    check(all(abs(sums[n] - slice_sum(n, data)) < 1e-6 for n in range(count)))
    return [end_part(start, count)]


def large_results(grid, count):
    load_numpy(grid)
    first_sum = RESULT_LENGTH * (RESULT_LENGTH - 1) // 2
    start = start_part()
    check([values.sum() for values in grid.map(ramp, count)] == [first_sum + n * RESULT_LENGTH**2 for n in range(count)])
    return [end_part(start, count)]


def chain(grid, count):
    load_numpy(grid)
    first = link = ramp(0, LINK_LENGTH)
    start = start_part()
    for n in range(count):
        link = grid.call(plus_one, link)
        check((link == first + (n + 1)).all())
    return [end_part(start, count)]


def single_calls(grid: Ray, count: int) -> list[float]:
    counter, micros = grid.hold(int), []
    check(grid.ray.get(counter.count.remote()) == 0)
    start = start_part()
    for n in range(1, count + 1):
        before = time.monotonic()
        check(grid.ray.get(counter.count.remote()) == n)
        micros.append(1e6 * seconds_since(before))
    end_part(start, count)
    micros.sort()
    return [micros[count // 2], micros[count * 99 // 100]]


def call_rate(grid: Ray, count: int) -> list[float]:
    counter = grid.hold(int)
    check(grid.ray.get(counter.count.remote()) == 0)
    start = start_part()
    check(grid.ray.get([counter.count.remote() for _ in range(count)]) == list(range(1, count + 1)))
    return [count / end_part(start, count)]


def resident_k_means(grid: Ray, count: int) -> list[float]:
    """Uses one actor for each core, because each actor is a process."""
    rows = max(CLUSTERS, count // WORKERS)
    parts = [grid.hold(numbers, part, rows, DIMENSIONS) for part in range(WORKERS)]

    def moved(centers: Any) -> Any:
        sums = sum(grid.ray.get([part.assign.remote(centers) for part in parts]))
        check(sums[:, DIMENSIONS].sum() == WORKERS * rows)
        return sums[:, :DIMENSIONS] / sums[:, DIMENSIONS:]

    centers = moved(numbers(0, CLUSTERS, DIMENSIONS))
    start = start_part()
    for _ in range(ROUNDS):
        centers = moved(centers)
    return [1e3 * end_part(start, ROUNDS * WORKERS) / ROUNDS]


def stencil(grid: Ray, count: int) -> list[float]:
    strips = [grid.hold(numbers, strip, max(2, count // WIDTH // WORKERS) + 2, WIDTH) for strip in range(WORKERS)]
    edges = grid.ray.get([strip.edges.remote() for strip in strips])
    start = start_part()
    for _ in range(STEPS):
        edges = grid.ray.get([strip.step.remote(edges[i - 1][1], edges[(i + 1) % WORKERS][0])
                              for i, strip in enumerate(strips)])
    check(abs(edges[0].mean() - 0.5) < 0.05)
    return [1e3 * end_part(start, STEPS * WORKERS) / STEPS]


WORKLOADS = {
    "warm-up": lambda grid, count: burst(grid, min(count, 200)),  # there is no JIT compiler to wait for
    "first-tasks": burst,
    "trivial": best_burst,
    "round-trip": lambda grid, count: round_trips(grid, count, ROUND_TRIP_SECONDS),
    "first-trips": lambda grid, count: round_trips(grid, count, float("inf")),
    "1ms": lambda grid, count: compute(grid, count, 1),
    "10ms": lambda grid, count: compute(grid, count, 10),
    "captured": lambda grid, count: large_input(grid, count, False),
    "broadcast": lambda grid, count: large_input(grid, count, True),
    "results": large_results,
    "chain": chain,
    "call": single_calls,
    "calls": call_rate,
    "resident-k-means": resident_k_means,
    "stencil": stencil,
}


def read_requests():
    """Queues the lines of standard input. After the last one, the process exits even in the middle of a workload."""
    seconds = EXIT_SECONDS
    with open(os.dup(0)) as lines:  # a thread that blocks in sys.stdin would make the interpreter's exit fail
        for line in lines:
            if line.strip() == "exit":  # this exit is measured, so it must not be cut short
                seconds = REQUESTED_EXIT_SECONDS
                break
            requests.put(line)
    requests.put(None)
    time.sleep(seconds)
    os._exit(0)


def main(system, mode):
    threading.Thread(target=read_requests, daemon=True).start()
    grid = {"dask": Dask, "ray": Ray}[system](None if mode in ("own", "serve") else mode)
    try:
        if mode != "serve":
            check(grid.call(square, 7) == 49)
        print("@ready", grid.address, flush=True)
        for request in iter(requests.get, None):
            workload, count = request.split()
            print("@values", *WORKLOADS[workload](grid, int(count)), flush=True)
    except Exception as e:
        print("@failed", *repr(e).split(), flush=True)
    finally:
        grid.close()


if __name__ == "__main__":
    main(*sys.argv[1:])
