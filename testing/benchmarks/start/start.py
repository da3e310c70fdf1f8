#!/usr/bin/env python3
"""Measures how fast commands, programs and consumers start, alternately on this checkout and on another. Both must be built."""

import argparse
import os
import shutil
import signal
import statistics
import subprocess
import sys
import tempfile
import time
import uuid
import zipfile
from collections import defaultdict
from pathlib import Path

HERE = Path(__file__).resolve().parent
PROGRAM = "com/example/benchmark/"
FAT_JAR_BYTES = 19_000_000
DIRECTORY_BYTES_PER_FILE = 125


class Release:
    """A copy of a checkout's distribution with a new class archive, and the processes that it has started."""

    def __init__(self, checkout: Path, folder: Path) -> None:
        self.folder = folder
        self.launcher = folder / "bin/gridspace"
        self.figures: dict[str, list[float]] = defaultdict(list)
        self.processes: list[subprocess.Popen] = []
        self.tracker = ""
        self.environment = {**os.environ, "GRIDSPACE_KEYS": "none"}
        ignored = shutil.ignore_patterns("classes.*", "class-archives", "peers", "bin")
        shutil.copytree(checkout / "app/cli/target/dist", folder, symlinks=True, ignore=ignored)
        self.launcher.parent.mkdir()
        shutil.copy(checkout / "gridspace", self.launcher)
        subprocess.run([checkout / "packaging/share-classes.sh", folder], env=self.environment, check=True)

    def start(self, *command: object) -> subprocess.Popen:
        with open(self.folder / "errors", "a") as errors:
            process = subprocess.Popen(
                [str(word) for word in command], env=self.environment, cwd=self.folder.parent, text=True,
                stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=errors, start_new_session=True)
        self.processes.append(process)
        return process

    def java(self, class_path: Path, *arguments: str) -> subprocess.Popen:
        jars = [jar for name in ("client", "river") for jar in self.folder.glob(f"lib/gridspace-{name}-*.jar")]
        return self.start("java", "-Xmx2g", "-XX:-UsePerfData", "-cp", ":".join(map(str, [class_path, *jars])), *arguments)

    def require(self, condition: bool, process: subprocess.Popen) -> None:
        if not condition:
            sys.exit(f"{' '.join(process.args)} failed:\n" + (self.folder / "errors").read_text()[-3000:])

    def await_line(self, process: subprocess.Popen, prefix: str) -> list[str]:
        line = next((line for line in process.stdout if line.startswith(prefix)), "")
        self.require(line != "", process)
        return line.split()

    def start_grid(self, hosts: list[list[str]], workers: int) -> str:
        """Starts a grid with empty caches, and returns the address of its space. An argument DATA becomes a new folder."""
        home = tempfile.mkdtemp(dir=self.folder.parent)
        self.environment.update(GRIDSPACE_DIR=home, XDG_CACHE_HOME=home + "/cache")
        tracker = self.start(self.launcher, "tracker", "--port", 0, "--http", 0)
        self.tracker = self.await_line(tracker, "READY")[3].removeprefix("jini://")
        commands = [["space", *(tempfile.mkdtemp(dir=home) if word == "DATA" else word for word in host)] for host in hosts]
        commands += [["worker", "--slots", "1"]] * workers
        for process in [self.start(self.launcher, *command, "--tracker", self.tracker) for command in commands]:
            self.await_line(process, "READY")
        return f"jini://{self.tracker}/bench"

    def stop(self) -> None:
        for process in self.processes:
            if process.poll() is None:
                os.killpg(process.pid, signal.SIGKILL)
            process.wait()
        self.processes.clear()

    def start_program(self, jar: str, space: str) -> subprocess.Popen:
        """Runs a changed copy of a jar until its first result, and records the time."""
        changed = self.folder.parent / f"{uuid.uuid4()}.jar"
        shutil.copy(self.folder.parent / f"{jar}.jar", changed)
        with zipfile.ZipFile(changed, "a") as archive:
            archive.writestr(PROGRAM + "words.txt", changed.name)
        start = time.monotonic()
        program = self.java(changed, "com.example.benchmark.GridspaceSystem", space)
        self.await_line(program, "@ready")
        self.figures[f"first result of a changed {jar} jar (s)"].append(time.monotonic() - start)
        return program


def commands(release: Release) -> None:
    release.start_grid([["bench", "--durability", "memory"]], workers=0)
    for command in [["write", "bench", "a.Note", "text=string:x"], ["ls"]] * 3:
        process = release.start(release.launcher, *command, "--tracker", release.tracker)
        _, status, usage = os.wait4(process.pid, 0)
        release.require(status == 0, process)
        release.figures[f"CPU time of {command[0]} (s)"].append(usage.ru_utime + usage.ru_stime)


def programs(release: Release) -> None:
    space = release.start_grid([["bench", "--durability", "memory"]], workers=2)
    release.start_program("thin", space).communicate("exit\n")
    release.figures["first result of a changed thin jar (s)"].pop()  # that run warmed up the grid
    for jar in ["thin", "fat"] * 2:
        release.start_program(jar, space).communicate("exit\n")


def tasks(release: Release) -> None:
    program = release.start_program("thin", release.start_grid([["bench", "--durability", "memory"]], workers=2))
    release.figures["first result of a changed thin jar (s)"].pop()  # the grid was new
    for row, count, unit in ("trivial", 20_000, "tasks/s"), ("chain", 200, "s"), ("captured", 200, "s"):
        request, reply = f"{row} {count}", [""]
        while reply[0] != "@values":
            print(request, file=program.stdin, flush=True)
            request, reply = "continue", release.await_line(program, "@")
            release.require(reply[0] != "@failed", program)
        release.figures[f"{row} ({unit})"].append(float(reply[1]))


def consumer(release: Release) -> None:
    durable = ["--data", "DATA", "--durability", "async"]
    space = release.start_grid([["bench", *durable, "--replicas", "3"], ["second", *durable], ["third", *durable]], workers=2)
    classes = release.folder.parent / "classes"
    filler = release.java(classes, "ConsumerStartBench", space, "fill")
    release.require(filler.wait() == 0, filler)
    finished = release.await_line(release.java(classes, "ConsumerStartBench", space, "consume"), "")
    release.figures["entries of a new consumer in 20 s"].append(float(finished[0]))


def build_programs(folder: Path) -> None:
    """Builds the programs that both releases run. The fat jar has libraries, and a file that workers must not get."""
    libraries = folder / "this/lib"
    with zipfile.ZipFile(next(libraries.glob("gridspace-benchmarks-*.jar"))) as source, \
            zipfile.ZipFile(folder / "thin.jar", "w", zipfile.ZIP_DEFLATED) as thin:
        for name in source.namelist():
            if name.startswith(PROGRAM):
                thin.writestr(name, source.read(name))
    shutil.copy(folder / "thin.jar", folder / "fat.jar")
    with zipfile.ZipFile(folder / "fat.jar", "a", zipfile.ZIP_DEFLATED) as fat:
        fat.writestr("application.properties", "db.password=mock\n")
        for prefix in "jackson", "fastutil", "netty", "jcodec", "ratis":
            for library in sorted(libraries.glob(prefix + "*.jar")):
                with zipfile.ZipFile(library) as source:
                    for name in source.namelist():
                        has_room = fat.start_dir + DIRECTORY_BYTES_PER_FILE * len(fat.filelist) < FAT_JAR_BYTES
                        if has_room and name not in fat.NameToInfo and not name.startswith(("META-INF/", "module-info")):
                            fat.writestr(name, source.read(name))
    subprocess.run(
        ["javac", "-proc:none", "-d", folder / "classes", "-cp", folder / "other/lib/*", HERE / "ConsumerStartBench.java"], check=True)


def summary(figures: list[float]) -> str:
    return f"{statistics.median(figures):.6g} ({min(figures):.6g} to {max(figures):.6g})"


def main() -> None:
    rows = {row.__name__: row for row in (commands, programs, tasks, consumer)}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("other", type=Path, help="the other checkout")
    parser.add_argument("--rows", nargs="+", choices=rows, default=list(rows))
    parser.add_argument("--rounds", type=int, default=2)
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("stopped"))
    with tempfile.TemporaryDirectory(prefix="gridspace-bench-start-") as folder:
        this, other = Release(HERE.parents[2], Path(folder, "this")), Release(options.other.resolve(), Path(folder, "other"))
        build_programs(Path(folder))
        for number in range(options.rounds):
            for row in options.rows:
                for release in (this, other) if number % 2 else (other, this):
                    try:
                        rows[row](release)
                    finally:
                        release.stop()
    print(f"{'':42}{'this':34}{'other':34}ratio")
    for label, own in this.figures.items():
        if own:
            ratio = statistics.median(own) / statistics.median(other.figures[label])
            print(f"{label:42}{summary(own):34}{summary(other.figures[label]):34}{ratio:.2f}")


if __name__ == "__main__":
    main()
