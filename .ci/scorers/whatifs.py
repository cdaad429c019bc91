#!/usr/bin/env python3
"""Scores gangplan's what-ifs and purchases against a scheduler that shares no code with it.

usage: whatifs.py BINARY [--seed N] [--sites N] [--keep DIR]     (Python 3.10 or later)

Each site is drawn with some of: long gangs, two GPU models, a preemptible tier, team limits and checkpoints.
It is simulated with a warm-up, and four weeks from the middle are exported, as `sacct --duplicates` or as a
table. gangplan gets that export and the facts that a user would state. The truth is the same scheduler on the
changed site, in DRAWS draws. A wait ends at a job's first start.

--keep DIR keeps each site's export, commands and answers. A later run with that DIR reuses the truths, and the
answers of an unchanged binary, so a second binary is scored in about half the time.

Rules taken from upstream (Slurm 26.11, Kueue of August 2026):
  Slurm  Victims are tried by fewest nodes (preempt_p_get_prio), or with youngest_first by latest start. The
         list is reordered twice, and those on the chosen nodes go (_run_now in cons_tres). The attempt is
         recorded as PREEMPTED (_job_requeue_op). The job gets a new submission time, and is eligible 121
         seconds later, so it loses its place (batch_requeue_fini).
  Kueue  The most recently admitted go first, and needless ones are put back (CandidatesOrdering,
         fillBackWorkloads). A victim keeps its place (GetQueueOrderTimestamp).
Simplified: no fair share, failures, holds or users who react; backfill looks ahead without a limit, and keeps
one reservation for each node; Kueue finds nodes at admission, as with topology-aware scheduling.
"""

from __future__ import annotations

import argparse
import bisect
import hashlib
import heapq
import json
import math
import os
import random
import shlex
import statistics
import subprocess
import tempfile
import time
from collections import Counter
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any, Callable, Iterator

MINUTE, HOUR, DAY = 60, 3600, 86400

# The tolerances. They were fixed before any answer was scored.
FACTOR = 1.5  # a figure may lie this far outside the range of the truth's draws,
SLACK = 30 * MINUTE  # or a wait by this much,
SLACK_SHARE = 0.01  # or GPU-hours by this share of the capacity
LONG = 3 * DAY  # all longer waits are the same answer
SPARE = 0.1  # a purchase may exceed the need by this share of the site's nodes, and always by one node
DRAWS = 3

BEGIN, END = 14 * DAY, 42 * DAY  # the export
HORIZON = END + LONG
EPOCH = 1771200000  # a Monday, at midnight
NODE_GPUS = 8
TEAMS = ("llm", "vision", "speech")
# The main features of the sites, in turn: (g)angs, (m)odels and a (t)ier.
MIXES = ("gmt", "gmt", "gt", "mt", "gm", "t", "g", "m", "", "gmt", "gmt", "t")


# ---------------------------------------------------------------- sites


@dataclass(frozen=True)
class Job:
    id: int
    team: str
    submit: int
    work: int  # seconds
    nodes: int
    gpus: int  # on each node
    model: str  # "" takes any
    low: bool  # in the preemptible tier
    limit: int  # the requested time

    @property
    def size(self) -> int:
        return self.nodes * self.gpus


@dataclass(frozen=True)
class Site:
    scheduler: str  # "slurm" or "kueue"
    pools: dict[str, int]  # nodes by GPU model
    jobs: tuple[Job, ...]
    gangs: bool
    tier: bool
    quotas: dict[str, int]  # limits of the teams in GPUs, which the preemptible tier escapes
    resumes: bool  # from hourly checkpoints, which take a minute each
    youngest: bool  # Slurm's PreemptParameters=youngest_first
    preempts: bool = True
    demand: float = 1.0

    @property
    def nodes(self) -> int:
        return sum(self.pools.values())

    def hosts(self) -> list[tuple[str, str]]:
        return [(f"{model}-{i + 1:02}", model) for model, count in self.pools.items() for i in range(count)]

    def features(self) -> list[str]:
        has = {"gangs": self.gangs, "models": len(self.pools) > 1, "tier": self.tier, "quotas": bool(self.quotas),
               "resumes": self.resumes, "youngest": self.youngest}
        return [self.scheduler] + [name for name, present in has.items() if present]

    def resized(self, added: dict[str, int]) -> Site:
        """The limits grow with the nodes and do not shrink, as gangplan's manual says."""
        pools = {model: count + added.get(model, 0) for model, count in self.pools.items()}
        growth = max(1.0, sum(pools.values()) / self.nodes)
        return replace(self, pools=pools, quotas={team: round(q * growth) for team, q in self.quotas.items()})


def arrival(rng: random.Random) -> int:
    """Most jobs arrive in the working hours of weekdays."""
    while True:
        t = rng.randrange(HORIZON)
        if rng.random() < (1.0 if 8 <= t % DAY // HOUR < 20 else 0.35) * (1.0 if t // DAY % 7 < 5 else 0.45):
            return t


def draw_jobs(rng: random.Random, pools: dict[str, int], mix: str, load: float) -> tuple[Job, ...]:
    """The first model has the given load, and a second one has less."""
    jobs: list[Job] = []
    count = rng.randint(650, 1300) * HORIZON / (END - BEGIN)
    gang_share = rng.uniform(0.3, 0.5) if "g" in mix else 0.0
    low_share = rng.uniform(0.3, 0.5) if "t" in mix else 0.0

    def add(team: str, submit: int, work: float, nodes: int, gpus: int, model: str, low: bool) -> None:
        limit = math.ceil(work * rng.uniform(1.1, 3.0 if work < DAY else 1.4) / HOUR) * HOUR
        jobs.append(Job(0, team, submit, max(int(work), 2 * MINUTE), nodes, gpus, model, low, limit))

    for rank, (model, nodes) in enumerate(pools.items()):
        work = nodes * NODE_GPUS * HORIZON * load * (rng.uniform(0.7, 0.95) if rank else 1.0)
        gangs: list[tuple[int, float]] = []
        while sum(n * NODE_GPUS * d for n, d in gangs) < work * gang_share:
            gangs.append((rng.randint(2, max(2, nodes // 3)), rng.uniform(1.5, 7) * DAY))
        for i, (n, d) in enumerate(gangs):  # one after the other, so that every month has some
            add("llm", int((i + rng.random()) * HORIZON / len(gangs)), d, n, NODE_GPUS, model, False)
            work -= n * NODE_GPUS * d
        shapes = rng.choices([(1, 1), (1, 2), (1, 4), (1, 8), (2, 8)], [30, 20, 22, 23, 5],
                             k=int(count * nodes / sum(pools.values())))
        lengths = [min(rng.lognormvariate(0, 1.0), 5) for _ in shapes]
        unit = work / sum(n * g * d for (n, g), d in zip(shapes, lengths))
        for (n, g), d in zip(shapes, lengths):
            takes_any = len(pools) == 1 or n == 1 and rng.random() < 0.15
            add(rng.choices(TEAMS, [3, 4, 3])[0], arrival(rng), d * unit, n, g, "" if takes_any else model,
                rng.random() < low_share)
    jobs.sort(key=lambda j: j.submit)
    return tuple(replace(j, id=1000 + i, model=j.model if len(pools) > 1 else "") for i, j in enumerate(jobs))


def draw_site(seed: int, index: int) -> tuple[Site, list[Attempt]]:
    """Draws jobs until the p95 wait is between 2 and 24 hours, as at a site that would ask."""
    rng = random.Random(f"{seed}/{index}")
    mix, scheduler = MIXES[index % len(MIXES)], ("slurm", "kueue")[(index + seed + index // len(MIXES)) % 2]
    pools = {"a100": rng.randint(7, 12), "h100": rng.randint(6, 10)} if "m" in mix else {"a100": rng.randint(10, 20)}
    tier, has_quotas = "t" in mix, rng.random() < 0.25
    resumes, youngest = tier and rng.random() < 0.35, tier and scheduler == "slurm" and rng.random() < 0.25
    load = rng.uniform(0.68, 0.8)
    while True:
        jobs = draw_jobs(rng, pools, mix, load)
        use = {t: sum(j.size * j.work for j in jobs if j.team == t and not j.low) / HORIZON for t in TEAMS}
        quotas = {t: max(24, NODE_GPUS * math.ceil(1.7 * use[t] / NODE_GPUS)) for t in TEAMS if has_quotas}
        site = Site(scheduler, pools, jobs, "g" in mix, tier, quotas, resumes, youngest)
        attempts = Scheduler(site, jobs).run()
        wait = measure(attempts)["wait"]
        if 2 * HOUR <= wait <= DAY:
            return site, attempts
        load *= 1.05 if wait < 2 * HOUR else 0.93


def jobs_of_draw(site: Site, draw: int) -> tuple[Job, ...]:
    """Later draws move each submission by up to a minute. More demand adds copies on other days."""
    rng = random.Random(draw)
    jobs = [replace(j, submit=max(0, j.submit + rng.randint(-MINUTE, MINUTE))) if draw else j for j in site.jobs]
    if site.demand > 1:
        for begin, end in ((0, BEGIN), (BEGIN, END), (END, HORIZON)):
            for model in ("", *site.pools):
                part = [j for j in site.jobs if begin <= j.submit < end and j.model == model]
                rng.shuffle(part)
                part.sort(key=lambda j: j.work < DAY or j.nodes == 1)  # gangs first, so that the small jobs even out
                owed = 0.0
                for j in part:
                    owed += (site.demand - 1) * j.size * j.work
                    if owed >= j.size * j.work / 2:
                        owed -= j.size * j.work
                        shift = rng.choice((1, 2, 3)) * 7 * DAY + rng.randint(-2 * HOUR, 2 * HOUR)
                        jobs.append(replace(j, id=j.id + 100000, submit=begin + (j.submit - begin + shift) % (end - begin)))
    return tuple(jobs)


# ---------------------------------------------------------------- the scheduler


@dataclass(eq=False, slots=True)
class Attempt:
    job: Job
    submit: int
    eligible: int
    left: int  # seconds of work
    first: bool
    start: int | None = None
    end: int | None = None
    hosts: list[int] = field(default_factory=list)
    preempted: bool = False
    lost: int = 0  # seconds


class Scheduler:
    def __init__(self, site: Site, jobs: tuple[Job, ...]) -> None:
        self.site, self.slurm, self.now = site, site.scheduler == "slurm", 0
        models = [model for _, model in site.hosts()]
        self.usable = {m: [n for n, has in enumerate(models) if m in ("", has)] for m in ("", *site.pools)}
        self.free = [NODE_GPUS] * len(models)
        self.firm = [NODE_GPUS] * len(models)  # free, or held by a job that can be preempted
        self.running: list[list[Attempt]] = [[] for _ in models]
        self.used: Counter[str] = Counter()
        self.queue: list[Attempt] = []
        self.attempts = [Attempt(j, j.submit, j.submit, j.work, True) for j in jobs]
        self.events = [(a.eligible, i, a) for i, a in enumerate(self.attempts)]
        self.serial = len(self.events)
        heapq.heapify(self.events)

    def run(self) -> list[Attempt]:
        while self.events and self.events[0][0] < HORIZON:
            self.now, _, a = heapq.heappop(self.events)
            if a.start is None:
                bisect.insort(self.queue, a, key=lambda a: (a.job.low, a.submit, a.job.id))
            elif a.end is None:
                self.stop(a)
            while self.start_one():
                pass
        return self.attempts

    def at(self, when: int, a: Attempt) -> None:
        self.serial += 1
        heapq.heappush(self.events, (when, self.serial, a))

    def evictable(self, job: Job) -> bool:
        return job.low and self.site.preempts

    def start_one(self) -> bool:
        """Starts the first job that can start. Under Slurm, the jobs before it reserve nodes."""
        quotas, has_room = self.site.quotas, dict[tuple[str, int, int, bool], bool]()
        reserved: dict[int, int] = {}  # from when, by node
        passed: list[Job] = []
        for a in self.queue:
            j = a.job
            if quotas and not j.low and self.used[j.team] + j.size > quotas[j.team]:
                continue
            room, shape = self.free if j.low else self.firm, (j.model, j.nodes, j.gpus, j.low)
            if shape not in has_room:
                has_room[shape] = sum(room[n] >= j.gpus for n in self.usable[j.model]) >= j.nodes
            if has_room[shape]:
                for earlier in passed:
                    self.reserve(earlier, reserved)
                passed.clear()
                nodes = [n for n in self.usable[j.model] if reserved.get(n, math.inf) >= self.now + j.limit]
                if fit(j, nodes, room):
                    if not fit(j, nodes, self.free):
                        for victim in self.victims(j, nodes):
                            self.preempt(victim)
                    self.start(a, fit(j, nodes, self.free))
                    return True
            if self.slurm and len(reserved) < len(self.free):
                passed.append(j)
        return False

    def reserve(self, job: Job, reserved: dict[int, int]) -> None:
        """Reserves the whole nodes that have room first, by the requested times."""
        nodes = [n for n in self.usable[job.model] if n not in reserved]
        if len(nodes) >= job.nodes:
            first = sorted((self.room_from(job, n), n) for n in nodes)[:job.nodes]
            reserved.update((n, first[-1][0]) for _, n in first)

    def room_from(self, job: Job, node: int) -> int:
        room, when = (self.free if job.low else self.firm)[node], self.now
        for end, gpus in sorted(((a.start or 0) + a.job.limit, a.job.gpus) for a in self.running[node]
                                if job.low or not self.evictable(a.job)):
            if room >= job.gpus:
                break
            room, when = room + gpus, end
        return when

    def victims(self, job: Job, nodes: list[int]) -> list[Attempt]:
        def hosts_without(gone: list[Attempt]) -> list[int]:
            room = self.free.copy()
            for a in gone:
                for n in a.hosts:
                    room[n] += a.job.gpus
            return fit(job, nodes, room)

        def enough(order: list[Attempt]) -> list[Attempt]:
            return order[:bisect.bisect_left(range(len(order)), True, key=lambda k: bool(hosts_without(order[:k])))]

        by_age = self.site.youngest or not self.slurm
        order = sorted({a for n in nodes for a in self.running[n] if a.job.low},
                       key=lambda a: (-(a.start or 0) if by_age else a.job.nodes, a.job.id))
        gone = enough(order)
        if not self.slurm:
            for a in gone[-2::-1]:
                if hosts_without(others := [b for b in gone if b is not a]):
                    gone = others
            return gone
        for _ in range(2):
            hosts = set(hosts_without(gone))
            order = gone[-1:] + sorted(gone[:-1], key=lambda a: -len(hosts.intersection(a.hosts))) + order[len(gone):]
            gone = enough(order)
        hosts = set(hosts_without(gone))
        return [a for a in gone if hosts.intersection(a.hosts)]

    def book(self, a: Attempt, sign: int) -> None:
        for n in a.hosts:
            self.free[n] -= sign * a.job.gpus
            self.firm[n] -= 0 if self.evictable(a.job) else sign * a.job.gpus
            (self.running[n].append if sign > 0 else self.running[n].remove)(a)
        self.used[a.job.team] += 0 if a.job.low else sign * a.job.size

    def start(self, a: Attempt, hosts: list[int]) -> None:
        self.queue.remove(a)
        a.start, a.hosts = self.now, hosts
        self.book(a, 1)
        self.at(self.now + a.left + (a.left // HOUR * MINUTE if self.site.resumes else 0), a)

    def stop(self, a: Attempt) -> None:
        a.end = self.now
        self.book(a, -1)

    def preempt(self, a: Attempt) -> None:
        self.stop(a)
        ran = self.now - (a.start or 0)
        saves = ran // (HOUR + MINUTE) if self.site.resumes else 0
        a.preempted, a.lost = True, ran - saves * (HOUR + MINUTE)
        submit, eligible = (self.now, self.now + 121) if self.slurm else (a.submit, self.now + 30)
        self.attempts.append(again := Attempt(a.job, submit, eligible, max(1, a.left - saves * HOUR), False))
        self.at(eligible, again)


def fit(job: Job, nodes: list[int], room: list[int]) -> list[int]:
    """The fullest nodes that hold the job, or none."""
    found = sorted((n for n in nodes if room[n] >= job.gpus), key=room.__getitem__)
    return found[:job.nodes] if len(found) >= job.nodes else []


def p95(values: list[int]) -> float:
    return min(LONG, sorted(values)[math.ceil(0.95 * len(values)) - 1]) if values else 0


def measure(attempts: list[Attempt]) -> dict[str, float]:
    """The figures of the jobs that were submitted during the export."""
    waits = [(a.job, (HORIZON if a.start is None else a.start) - a.submit)
             for a in attempts if a.first and BEGIN <= a.submit < END]
    figures = {"wait": p95([w for _, w in waits]), "top": p95([w for j, w in waits if not j.low]),
               "lost": sum(a.lost * a.job.size for a in attempts if BEGIN <= (a.end or 0) < END) / HOUR}
    for model in ("a100", "h100"):
        figures[f"wait/{model}"] = sum(w for j, w in waits if j.model == model)
        figures[f"top/{model}"] = sum(w for j, w in waits if j.model == model and not j.low)
    return figures


# ---------------------------------------------------------------- the export


def stamp(t: int | None, unknown: str) -> str:
    return unknown if t is None or t >= END else time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(EPOCH + t))


def span(seconds: int) -> str:
    return (f"{seconds // DAY}-" if seconds >= DAY else "") + time.strftime("%H:%M:%S", time.gmtime(seconds))


def state(a: Attempt) -> str:
    if a.start is None or a.start >= END:
        return "PENDING"
    return "RUNNING" if a.end is None or a.end >= END else "PREEMPTED" if a.preempted else "COMPLETED"


def sacct_rows(site: Site, attempts: list[Attempt]) -> Iterator[str]:
    hosts = site.hosts()
    yield "JobID|Account|Partition|QOS|State|Submit|Eligible|Start|End|Elapsed|Timelimit|NNodes|ReqTRES|AllocTRES|NodeList"
    for a in attempts:
        j, ran = a.job, state(a) != "PENDING"

        def tres(model: str) -> str:
            typed = f"gres/gpu:{model}={j.size}," if model and len(site.pools) > 1 else ""
            return f"{typed}gres/gpu={j.size},node={j.nodes}"

        elapsed = min(a.end or END, END) - (a.start or 0) if ran else 0
        yield "|".join((str(j.id), j.team, "scavenge" if j.low else "gpu", "normal", state(a), stamp(a.submit, ""),
                        stamp(a.eligible, "Unknown"), stamp(a.start, "Unknown"), stamp(a.end, "Unknown"), span(elapsed),
                        span(j.limit), str(j.nodes), tres(j.model), tres(hosts[a.hosts[0]][1]) if ran else "",
                        ",".join(hosts[n][0] for n in sorted(a.hosts)) if ran else "None assigned"))


def table_rows(site: Site, attempts: list[Attempt]) -> Iterator[str]:
    yield "job_id,team,queue,priority,state,submit_time,start_time,end_time,gpus,nodes,gpu_model"
    for a in attempts:
        j = a.job
        queue = "main" if not site.quotas else "scavenge" if j.low else j.team
        yield ",".join((str(j.id), j.team, queue, "10" if j.low else "100", state(a).title(), stamp(a.submit, ""),
                        stamp(a.start, ""), stamp(a.end, ""), str(j.size), str(j.nodes), j.model))


def export(site: Site, attempts: list[Attempt], folder: Path) -> list[str]:
    """Writes every attempt that was pending or running during the export, and returns what a user would state."""
    seen = sorted((a for a in attempts if a.eligible < END and (a.end is None or a.end >= BEGIN)),
                  key=lambda a: (a.submit, a.job.id, a.eligible))
    name, rows = ("sacct.txt", sacct_rows) if site.scheduler == "slurm" else ("jobs.csv", table_rows)
    (folder / name).write_text("\n".join(rows(site, seen)) + "\n")
    (folder / "nodes.csv").write_text("name,gpus,gpuModel\n" + "".join(f"{h},{NODE_GPUS},{m}\n" for h, m in site.hosts()))
    flags = [name, "--nodes", "nodes.csv", "--policy", "slurm" if site.scheduler == "slurm" else "gang-topology"]
    if not site.quotas:
        return [*flags, "--quotas", "none"]
    if site.tier and site.scheduler == "slurm":  # --quotas cannot exempt a partition, so gangplan has to find the limits
        return flags
    quotas = {**site.quotas, "scavenge": site.nodes * NODE_GPUS} if site.tier else site.quotas
    return [*flags, "--quotas", ",".join(f"{queue}={q}" for queue, q in quotas.items())]


# ---------------------------------------------------------------- the truth


class Truth:
    """The figures of a changed site in each draw. They are stored in the site's folder."""

    def __init__(self, site: Site, path: Path) -> None:
        self.site, self.path = site, path
        self.known: dict[str, dict[str, float]] = json.loads(path.read_text()) if path.exists() else {}

    def draw(self, site: Site, draw: int) -> dict[str, float]:
        key = repr((site.pools, site.quotas, site.preempts, site.resumes, site.demand, draw))
        if key not in self.known:
            self.known[key] = measure(Scheduler(site, jobs_of_draw(site, draw)).run())
            self.path.write_text(json.dumps(self.known))
        return self.known[key]

    def of(self, site: Site, figure: str) -> list[float]:
        return sorted(self.draw(site, d)[figure] for d in range(DRAWS))

    def need(self, figure: str, target: float) -> int:
        """Adds nodes to the model whose jobs wait most, until every draw meets the target."""
        added: Counter[str] = Counter()
        while added.total() < self.site.nodes:
            site = self.site.resized(added)
            if all(self.draw(site, d)[figure] <= target for d in range(DRAWS)):
                break
            added[max(site.pools, key=lambda model: self.draw(site, 0)[f"{figure}/{model}"])] += 1
        return added.total()


# ---------------------------------------------------------------- gangplan's answers


@dataclass
class Answer:
    json: dict[str, Any]
    headline: str
    doubts: bool

    def get(self, *path: str | int) -> Any:
        value: Any = self.json
        try:
            for step in path:
                value = value[step]
        except (KeyError, IndexError, TypeError):
            return None
        return value

    @property
    def match(self) -> str:
        return self.get("log_check", "match") or self.get("runs", 0, "setup", "log_check", "match") or "none"


class Gangplan:
    def __init__(self, binary: Path, folder: Path, flags: list[str]) -> None:
        self.binary, self.folder, self.flags = binary, folder, flags
        stat = binary.stat()
        self.answers = folder / f"answers-{binary.name}-{stat.st_size}-{int(stat.st_mtime)}"
        self.answers.mkdir(exist_ok=True)

    def ask(self, name: str, command: str, *more: str) -> Answer:
        args, path = [command, *self.flags, *more, "-o", "json"], self.answers / f"{name}.json"
        line = shlex.join(["gangplan", *args])
        if not path.exists() or json.loads(path.read_text())["command"] != line:
            done = subprocess.run([self.binary, *args], cwd=self.folder, capture_output=True, text=True, timeout=600,
                                  env={"GOGC": "400", **os.environ})
            path.write_text(json.dumps({"command": line, "error": done.stderr, **json.loads(done.stdout or "{}")}))
        answer = Answer(json.loads(path.read_text()), "", False)
        headline = answer.get("answer", "headline") or []
        answer.headline = " ".join(headline) or answer.get("error").strip()
        answer.doubts = answer.get("answer", "decision", "kind") in (None, "cannot-tell")
        return answer


def bought(answer: Answer, site: Site) -> dict[str, int] | None:
    """The nodes that `size` adds, by model."""
    nodes = int(answer.get("policies", 0, "recommended", 0) or 0)
    if not nodes or answer.get("cannot_tell_because") or answer.get("policies", 0, "cannot_tell_because"):
        return None
    if nodes <= site.nodes:
        return {}
    kinds = answer.get("policies", 0, "choice", "owned")
    if len(site.pools) > 1 and kinds:
        return {kind["gpu_model"]: kind["nodes"] - kind["today"] for kind in kinds}
    return {model: round((nodes - site.nodes) * count / site.nodes) for model, count in site.pools.items()}


# ---------------------------------------------------------------- the score


@dataclass
class Score:
    features: list[str]
    question: str
    is_true: bool
    doubts: bool
    match: str
    baseline_is_true: bool
    noise: float | None  # the longest draw of the truth over the shortest
    detail: str

    @property
    def verdict(self) -> str:
        return "doubted" if self.doubts else "right" if self.is_true else "wrong"


def near(said: float, truth: list[float], slack: float) -> bool:
    return min(truth[0] / FACTOR, truth[0] - slack) <= said <= max(truth[-1] * FACTOR, truth[-1] + slack)


def hours(seconds: float) -> str:
    return f"{seconds / HOUR:.1f}h"


def score_site(site: Site, gangplan: Gangplan, truth: Truth) -> Iterator[Score]:
    today, features = truth.draw(site, 0), site.features()
    mean_wait = ("runs", 0, "means", "mean_p95_wait_seconds")

    def wait(question: str, answer: Answer, changed: Site, figure: str = "wait", path: tuple[str | int, ...] = mean_wait) -> Score:
        said, true = answer.get(*path), truth.of(changed, figure)
        return Score(features, question, said is not None and near(min(said, LONG), true, SLACK), answer.doubts or said is None,
                     answer.match, near(today[figure], true, SLACK), (true[-1] + SLACK) / (true[0] + SLACK),
                     f"said {'nothing' if said is None else hours(said)}, true {hours(true[0])} to {hours(true[-1])}, "
                     f"today {hours(today[figure])}")

    def purchase(question: str, figure: str, metric: str) -> Score:
        minutes = max(30, round(today[figure] / 3 / (15 * MINUTE)) * 15)
        answer = gangplan.ask(question, "size", "--target", f"{metric}<={minutes}m", "--headroom", "0")
        added, need = bought(answer, site), truth.need(figure, minutes * MINUTE)

        def result(added: dict[str, int]) -> float:
            return statistics.median(truth.of(site.resized(added), figure))

        def is_true(added: dict[str, int]) -> bool:
            return sum(added.values()) <= need + max(1, round(SPARE * site.nodes)) and result(added) <= FACTOR * minutes * MINUTE

        said = "nothing" if added is None else f"{sum(added.values())} nodes, which give {hours(result(added))}"
        return Score(features, question, added is not None and is_true(added), answer.doubts or added is None, answer.match,
                     is_true({}), None, f"said {said}, true {need} for {hours(minutes * MINUTE)}, today {hours(today[figure])}")

    yield wait("today", gangplan.ask("today", "run", "--steps=false"), site)
    count = site.pools["a100"]
    for question, step in (("fewer", -round(count / 7)), ("more", round(count / 4))):
        yield wait(question, gangplan.ask(question, "run", "--set", f"nodes.a100={count + step}"), site.resized({"a100": step}))
    yield wait("demand", gangplan.ask("demand", "run", "--set", "demand=1.2"), replace(site, demand=1.2))
    yield purchase("buy", "wait", "p95")
    if not site.tier:
        return

    yield purchase("buy-top", "top", "tier.gpu.p95" if site.scheduler == "slurm" else "tier.100.p95")
    yield wait("no-preempt", gangplan.ask("no-preempt", "run", "--set", "preemption=off"), replace(site, preempts=False),
               "top", ("runs", 0, "priority_tiers", "tiers", 0, "wait_p95_seconds"))
    if not site.resumes:
        answer, lost = gangplan.ask("checkpoints", "run", "--set", "checkpoint=1h"), ("priority_tiers", "discarded_gpu_hours")
        before, after = answer.get("runs", 0, "setup", "baseline", "runs", 0, *lost), answer.get("runs", 0, *lost)
        saved = (before or 0) - (after or 0)
        true = sorted(truth.draw(site, d)["lost"] - truth.draw(replace(site, resumes=True), d)["lost"] for d in range(DRAWS))
        slack = SLACK_SHARE * site.nodes * NODE_GPUS * (END - BEGIN) / HOUR
        yield Score(features, "checkpoints", near(saved, true, slack), answer.doubts, answer.match, near(0, true, slack),
                    (true[-1] + slack) / (true[0] + slack), f"said {saved:.0f} GPU-hours saved, true {true[0]:.0f} to {true[-1]:.0f}")


def print_table(title: str, rows: dict[str, Callable[[Score], bool]], scores: list[Score]) -> None:
    print(f"\n{title:<18} asked  right  doubted  wrong  baseline right  noise, median and most")
    for name, selects in rows.items():
        if own := [s for s in scores if selects(s)]:
            n, noise = Counter(s.verdict for s in own), [s.noise for s in own if s.noise]
            print(f"{name:<18}{len(own):6}{n['right']:7}{n['doubted']:9}{n['wrong']:7}{sum(s.baseline_is_true for s in own):16}"
                  + (f"  {statistics.median(noise):.2f}  {max(noise):.2f}" if noise else ""))


def print_summary(scores: list[Score]) -> None:
    def main_features(s: Score) -> int:
        return len({"gangs", "models", "tier"}.intersection(s.features))

    print_table("question", {q: lambda s, q=q: s.question == q for q in dict.fromkeys(s.question for s in scores)}, scores)
    features = ("slurm", "kueue", "gangs", "models", "tier", "quotas", "resumes", "youngest")
    print_table("feature", {**{f: lambda s, f=f: f in s.features for f in features},
                            "no tier": lambda s: "tier" not in s.features,
                            **{f"{n} of the three": lambda s, n=n: main_features(s) == n for n in range(4)}}, scores)
    print_table("Match:", {m: lambda s, m=m: s.match == m for m in ("good", "fair", "poor", "none")}, scores)
    n = Counter(s.verdict for s in scores)
    print(f"\n{len(scores)} questions: {n['right']} right, {n['doubted']} refused or doubted, {n['wrong']} confidently wrong; "
          f"\"nothing changes\" has {sum(s.baseline_is_true for s in scores)} right")


def main() -> None:
    parser = argparse.ArgumentParser(description="Scores gangplan's what-ifs and purchases against an independent scheduler.")
    parser.add_argument("binary", type=Path)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--sites", type=int, default=len(MIXES))
    parser.add_argument("--keep", type=Path, metavar="DIR")
    options = parser.parse_args()

    scores: list[Score] = []
    with tempfile.TemporaryDirectory() as scratch:
        for index in range(options.sites):
            site, attempts = draw_site(options.seed, index)
            digest = hashlib.sha256(repr([(a.job.id, a.start, a.hosts) for a in attempts]).encode()).hexdigest()[:6]
            folder = (options.keep or Path(scratch)) / f"{options.seed}-{index:02}-{digest}"
            folder.mkdir(parents=True, exist_ok=True)
            flags = export(site, attempts, folder)
            print(f"site {folder.name} ({', '.join(site.features())}): {shlex.join(flags)}")
            for s in score_site(site, Gangplan(options.binary.resolve(), folder, flags), Truth(site, folder / "truth.json")):
                print(f"  {s.question:<12}{s.verdict:<8} match {s.match:<5} {s.detail}", flush=True)
                scores.append(s)
    print_summary(scores)


if __name__ == "__main__":
    main()
