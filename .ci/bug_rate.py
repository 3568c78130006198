#!/usr/bin/env python3
"""Compares how many bugs two binaries find per CPU second with fuzz --faults.

    .ci/bug_rate.py OLD NEW [--seeds N] [--seed FIRST] [--half tuning|held-out]

It fuzzes each broken mesh of scenarios/campaign/testdata with the same seeds.
Every second mesh is held out: tune the schedules only on the others.
"""

import argparse
import json
import os
import resource
import subprocess
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path
from statistics import fmean, geometric_mean

ROOT = Path(__file__).resolve().parent.parent
MESHES = ROOT / "scenarios" / "campaign" / "testdata"


@dataclass
class Finds:
    share: float  # of the seeds that fail
    seconds: float  # of CPU time per seed

    @property
    def rate(self) -> float:
        return self.share / self.seconds

    def __str__(self) -> str:
        return f"{self.share:6.0%} {self.seconds:7.3f} s"


def broken_meshes() -> list[Path]:
    """Omits the meshes that pass, with or without a warning."""
    return [
        mesh
        for folder in ("corpus", "weak", "recovery/broken")
        for mesh in sorted((MESHES / folder).glob("*.toml"))
        if not mesh.match("*-healthy.toml") and not mesh.match("warn-*")
    ]


def cpu_of_children() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def fuzz(binary: str, mesh: Path, first: int, seeds: int) -> Finds:
    flags = f"--faults --seed {first} --runs {seeds} --workers 1 --attempts 1"
    start, earlier_cpu = time.monotonic(), cpu_of_children()
    with tempfile.TemporaryDirectory() as out:
        done = subprocess.run(
            [binary, "fuzz", mesh, *flags.split(), "--json", "--out", out],
            env={**os.environ, "GOMAXPROCS": "1"},
            capture_output=True,
        )
    if done.returncode not in (0, 1, 4):
        raise SystemExit(f"{binary} on {mesh.name}: {done.stderr.decode()}")
    report = json.loads(done.stdout)
    # The report's rate excludes shrinking and diagnosis, but is of wall time.
    cpu_share = (cpu_of_children() - earlier_cpu) / (time.monotonic() - start)
    seconds = cpu_share / report["runs_per_second"]
    return Finds(report["failed"] / report["runs"], seconds)


def compare(meshes: list[Path], args: argparse.Namespace) -> None:
    found = []
    for mesh in meshes:
        old = fuzz(args.old, mesh, args.seed, args.seeds)
        new = fuzz(args.new, mesh, args.seed, args.seeds)
        if old.share and new.share:
            found.append((old, new))
            result = f"{new.rate / old.rate:.2f}"
        else:
            result = "not found by both, so not in the means"
        print(f"{mesh.stem:24} {old} {new}  {result}", flush=True)
    if found:
        rate = geometric_mean(new.rate / old.rate for old, new in found)
        share = fmean(new.share / old.share for old, new in found)
        print(f"bugs per CPU second, geometric mean of the ratios: {rate:.2f}")
        print(f"share of failing seeds, mean of the ratios: {share:.2f}\n")


def main() -> None:
    meshes = broken_meshes()
    halves = {"tuning": meshes[0::2], "held-out": meshes[1::2]}
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("old")
    parser.add_argument("new")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--seeds", type=int, default=40)
    parser.add_argument("--half", choices=halves)
    args = parser.parse_args()
    for name in [args.half] if args.half else halves:
        print(f"{name:24} {'old: fail, per seed':16} new  ratio of the rates")
        compare(halves[name], args)


if __name__ == "__main__":
    main()
