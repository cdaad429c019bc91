#!/usr/bin/env python3
"""Scores gangplan's what-ifs and purchases against a scheduler that shares no code with it.

usage: whatifs.py BINARY [--seed N] [--sites N] [--keep DIR] [--teams]     (Python 3.10 or later)

Each site is drawn with some of: long gangs, two GPU models, a preemptible tier, team limits and checkpoints.
It is simulated with a warm-up, and four weeks from the middle are exported, as `sacct --duplicates` or as a
table. gangplan gets that export and the facts that a user would state. The truth is the same scheduler on the
changed site, in DRAWS draws. A wait ends at a job's first start.

--keep DIR keeps each site's export, commands and answers. A later run with that DIR reuses the truths, and the
answers of an unchanged binary, so a second binary is scored in about half the time.

--teams asks other questions on other sites. It scores the table of teams after a move of quota, more demand of
one team and fewer nodes, and the wait of a large job on three dates. Its sites have five teams, users who
submit sweeps, and some of three traits that no export states: fair share, drained nodes and limits per user.

Rules taken from upstream (Slurm 26.11, Kueue of August 2026):
  Slurm  Victims are tried by fewest nodes (preempt_p_get_prio), or with youngest_first by latest start. The
         list is reordered twice, and those on the chosen nodes go (_run_now in cons_tres). The attempt is
         recorded as PREEMPTED (_job_requeue_op). The job gets a new submission time, and is eligible 121
         seconds later, so it loses its place (batch_requeue_fini).
  Kueue  The most recently admitted go first, and needless ones are put back (CandidatesOrdering,
         fillBackWorkloads). A victim keeps its place (GetQueueOrderTimestamp).
Simplified: no failures, holds or users who react; backfill looks ahead without a limit, and keeps one
reservation for each node; Kueue finds nodes at admission, as with topology-aware scheduling. Fair share ranks
the teams and then their users by their GPU time, as Slurm's fair tree does with equal shares.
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
from dataclasses import asdict, dataclass, field, replace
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
SLACK_DELAY = 15 * MINUTE  # a change of a team's mean wait may be off by this much
LONG_DELAY = DAY  # all larger changes of it are the same answer

BEGIN, END = 14 * DAY, 42 * DAY  # the export
HORIZON = END + LONG
EPOCH = 1771200000  # a Monday, at midnight
NODE_GPUS = 8
TEAMS = ("llm", "vision", "speech")
# The main features of the sites, in turn: (g)angs, (m)odels and a (t)ier.
MIXES = ("gmt", "gmt", "gt", "mt", "gm", "t", "g", "m", "", "gmt", "gmt", "t")

# The sites of --teams, in turn: (k)ueue, (g)angs, (q)uotas, (f)air share, (d)rained nodes and limits per (u)ser.
TEAM_MIXES = ("q", "kgq", "gf", "qf", "kqd", "gd", "u", "gqfdu", "fdu", "kgd", "fd", "g")
TEAM_SHARES = {"llm": 30, "vision": 32, "speech": 22, "search": 12, "robots": 4}  # of the small jobs
USERS = 4  # in each team
HALF_LIFE = 7 * DAY
FAIR_WEIGHT, AGE_WEIGHT = 10000, 1000  # the age counts up to HALF_LIFE
DATED = 0  # the ID of the large job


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
    user: str = ""

    @property
    def size(self) -> int:
        return self.nodes * self.gpus

    @property
    def is_large(self) -> bool:
        """Such a job has a QOS without a limit per user."""
        return self.nodes > 1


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
    grows: str = ""  # the team whose demand grows; "" is all
    fair: bool = False
    drains: tuple[tuple[int, int, int], ...] = ()  # a node, and from when to when it takes no new job
    user_limit: int = 0  # GPUs
    dated: Job | None = None

    @property
    def nodes(self) -> int:
        return sum(self.pools.values())

    def hosts(self) -> list[tuple[str, str]]:
        return [(f"{model}-{i + 1:02}", model) for model, count in self.pools.items() for i in range(count)]

    def features(self) -> list[str]:
        has = {"gangs": self.gangs, "models": len(self.pools) > 1, "tier": self.tier, "quotas": bool(self.quotas),
               "resumes": self.resumes, "youngest": self.youngest, "fair share": self.fair, "drains": bool(self.drains),
               "user limit": bool(self.user_limit)}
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


def give_to_users(rng: random.Random, jobs: tuple[Job, ...]) -> tuple[Job, ...]:
    """Deals the jobs to five teams. About a quarter of them come in sweeps, which one user submits within minutes."""
    dealt: list[Job] = []
    rest = [j for j in jobs if not j.is_large]
    rng.shuffle(rest)
    dealt += (replace(j, team="llm", user=f"llm{rng.randrange(2)}") for j in jobs if j.is_large)
    while rest:
        team = rng.choices(list(TEAM_SHARES), list(TEAM_SHARES.values()))[0]
        user = team + str(rng.choices(range(USERS), [1 / (1 + u) for u in range(USERS)])[0])
        batch = [rest.pop() for _ in range(min(len(rest), rng.randint(5, 20) if rng.random() < 0.027 else 1))]
        dealt += (replace(j, team=team, user=user, submit=batch[0].submit + 10 * i) for i, j in enumerate(batch))
    return tuple(replace(j, id=1000 + i) for i, j in enumerate(sorted(dealt, key=lambda j: j.submit)))


def draw_team_site(seed: int, index: int) -> tuple[Site, list[Attempt]]:
    """As draw_site. Drains last one to seven days, and take about a twentieth of the nodes' time."""
    rng = random.Random(f"teams/{seed}/{index}")
    mix, pools = TEAM_MIXES[index % len(TEAM_MIXES)], {"a100": rng.randint(12, 20)}
    drains = tuple((rng.randrange(pools["a100"] * 3 // 4), begin := rng.randrange(HORIZON), begin + rng.randint(DAY, 7 * DAY))
                   for _ in range(round(0.05 * pools["a100"] * HORIZON / (4 * DAY)) if "d" in mix else 0))
    user_limit = rng.choice((16, 24, 32)) if "u" in mix else 0
    load = rng.uniform(0.55, 0.7)
    while True:
        jobs = give_to_users(rng, draw_jobs(rng, pools, mix, load))
        use = {t: sum(j.size * j.work for j in jobs if j.team == t) / HORIZON for t in TEAM_SHARES}
        quotas = {t: max(16, NODE_GPUS * math.ceil(2 * use[t] / NODE_GPUS)) for t in TEAM_SHARES if "q" in mix}
        site = Site("kueue" if "k" in mix else "slurm", pools, jobs, "g" in mix, False, quotas, False, False,
                    fair="f" in mix, drains=drains, user_limit=user_limit)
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
                part = [j for j in site.jobs if begin <= j.submit < end and j.model == model and site.grows in ("", j.team)]
                rng.shuffle(part)
                part.sort(key=lambda j: j.work < DAY or j.nodes == 1)  # gangs first, so that the small jobs even out
                owed = 0.0
                for j in part:
                    owed += (site.demand - 1) * j.size * j.work
                    if owed >= j.size * j.work / 2:
                        owed -= j.size * j.work
                        shift = rng.choice((1, 2, 3)) * 7 * DAY + rng.randint(-2 * HOUR, 2 * HOUR)
                        jobs.append(replace(j, id=j.id + 100000, submit=begin + (j.submit - begin + shift) % (end - begin)))
    return (*jobs, site.dated) if site.dated else tuple(jobs)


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
        self.used: Counter[str] = Counter()  # the GPUs that count against the limit of a team or a user
        self.held: Counter[str] = Counter()  # all GPUs of a team or a user
        self.usage = {name: 0.0 for j in jobs for name in (j.team, j.user)}
        self.users = sorted({(j.team, j.user) for j in jobs})
        self.undrained, self.drain_times = self.usable, sorted(t for _, *times in site.drains for t in times)
        self.queue: list[Attempt] = []
        self.attempts = [Attempt(j, j.submit, j.submit, j.work, True) for j in jobs]
        self.events = [(a.eligible, i, a) for i, a in enumerate(self.attempts)]
        self.serial = len(self.events)
        heapq.heapify(self.events)

    def run(self) -> list[Attempt]:
        while self.events and self.events[0][0] < HORIZON:
            if self.drain_times and self.drain_times[0] <= self.events[0][0]:
                self.advance(self.drain_times.pop(0))
                drained = {n for n, begin, end in self.site.drains if begin <= self.now < end}
                self.usable = {m: [n for n in nodes if n not in drained] for m, nodes in self.undrained.items()}
            else:
                when, _, a = heapq.heappop(self.events)
                self.advance(when)
                if a.start is None:
                    bisect.insort(self.queue, a, key=lambda a: (a.job.low, a.submit, a.job.id))
                elif a.end is None:
                    self.stop(a)
            if self.site.fair and len(self.queue) > 1:
                self.sort_fairly()
            while self.start_one():
                pass
            if self.site.dated and self.attempts[-1].start is not None:  # nothing else is asked of this run
                break
        return self.attempts

    def advance(self, when: int) -> None:
        if self.site.fair:
            kept = 0.5 ** ((when - self.now) / HALF_LIFE)
            self.usage = {name: kept * usage + (1 - kept) * self.held[name] for name, usage in self.usage.items()}
        self.now = when

    def sort_fairly(self) -> None:
        order = sorted(self.users, key=lambda u: (self.usage[u[0]], self.usage[u[1]]))
        rank = {user: FAIR_WEIGHT * i / len(order) for i, (_, user) in enumerate(order)}
        self.queue.sort(key=lambda a: (rank[a.job.user] - AGE_WEIGHT * min(1, (self.now - a.submit) / HALF_LIFE), a.job.id))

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
            if self.site.user_limit and not j.is_large and self.used[j.user] + j.size > self.site.user_limit:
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
        self.used[a.job.user] += 0 if a.job.is_large else sign * a.job.size
        self.held[a.job.team] += sign * a.job.size
        self.held[a.job.user] += sign * a.job.size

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
    for team in {j.team for j, _ in waits}:
        figures[f"delay/{team}"] = statistics.fmean(w for j, w in waits if j.team == team)
    figures["dated"] = sum(min(w, LONG) for j, w in waits if j.id == DATED)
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
    has_users = bool(site.jobs[0].user)
    yield "JobID|Account|Partition|QOS|State|Submit|Eligible|Start|End|Elapsed|Timelimit|NNodes|ReqTRES|AllocTRES|NodeList" + "|User" * has_users
    for a in attempts:
        j, ran = a.job, state(a) != "PENDING"

        def tres(model: str) -> str:
            typed = f"gres/gpu:{model}={j.size}," if model and len(site.pools) > 1 else ""
            cpus = f"cpu={8 * j.size}," if has_users else ""
            return f"{cpus}{typed}gres/gpu={j.size},node={j.nodes}"

        elapsed = min(a.end or END, END) - (a.start or 0) if ran else 0
        qos = "large" if site.user_limit and j.is_large else "normal"
        yield "|".join((str(j.id), j.team, "scavenge" if j.low else "gpu", qos, state(a), stamp(a.submit, ""),
                        stamp(a.eligible, "Unknown"), stamp(a.start, "Unknown"), stamp(a.end, "Unknown"), span(elapsed),
                        span(j.limit), str(j.nodes), tres(j.model), tres(hosts[a.hosts[0]][1]) if ran else "",
                        ",".join(hosts[n][0] for n in sorted(a.hosts)) if ran else "None assigned", *[j.user] * has_users))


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
        key = repr((site.pools, site.quotas, site.preempts, site.resumes, site.demand, draw, *filter(None, (site.grows, site.dated))))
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
    signs: dict[str, Any] = field(default_factory=dict)  # the figures, for --keep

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


def score_teams(question: str, site: Site, changed: Site, answer: Answer, truth: Truth) -> Iterator[Score]:
    """Scores each team's outcome, and the change of its job delay, which at these sites is its mean wait.

    "gains" or "loses" is right if the median draw moves that way. "level" is wrong only if every draw moves the same way,
    by more than FACTOR and SLACK_DELAY."""
    rows = {row["team"]: row for row in answer.get("answer", "teams") or []}
    for team in TEAM_SHARES:
        pairs = [(truth.draw(site, d).get(f"delay/{team}"), truth.draw(changed, d).get(f"delay/{team}")) for d in range(DRAWS)]
        if pairs[0][0] is None:
            continue
        true = sorted(max(-LONG_DELAY, min(LONG_DELAY, (b or 0) - (a or 0))) for a, b in pairs)
        moves = (all((b or 0) > max((a or 0) * FACTOR, (a or 0) + SLACK_DELAY) for a, b in pairs)
                 or all((a or 0) > max((b or 0) * FACTOR, (b or 0) + SLACK_DELAY) for a, b in pairs))
        row = rows.get(team, {})
        before, after = (row.get(side, {}).get("job_delay_seconds") for side in ("today", "after"))
        is_silent = before is None or after is None
        said = 0 if is_silent else max(-LONG_DELAY, min(LONG_DELAY, after - before))
        outcome = "chance" if row.get("may_be_chance") else row.get("outcome", "none")

        def is_near(change: float) -> bool:
            return near(change, true, SLACK_DELAY) or near(-change, [-t for t in reversed(true)], SLACK_DELAY)

        median, doubts = statistics.median(true), answer.doubts or is_silent or outcome == "chance"
        detail = f"{team}: said {outcome}, {hours(said)} from {hours(before or 0)}; true {hours(true[0])} to {hours(true[-1])} from {hours(pairs[0][0])}"
        signs = {"team": team, "jobs": row.get("jobs"), "outcome": outcome, "before": before, "after": after, "true": pairs}
        yield Score(site.features(), f"{question} outcome", {"gains": median < 0, "loses": median > 0}.get(outcome, not moves), doubts,
                    answer.match, not moves, None, detail, signs)
        yield Score(site.features(), f"{question} change", is_near(said), doubts, answer.match, is_near(0), None, detail, signs)


def score_team_site(site: Site, gangplan: Gangplan, truth: Truth) -> Iterator[Score]:
    today, rng = truth.draw(site, 0), random.Random(len(site.jobs))
    if site.quotas:  # from the team that waits least, and can spare it, to the team that waits most
        taker = max(site.quotas, key=lambda team: today.get(f"delay/{team}", 0))
        largest = {team: max((j.size for j in site.jobs if j.team == team), default=0) for team in site.quotas}
        giver = min((team for team, q in site.quotas.items() if team != taker and q - NODE_GPUS >= largest[team]),
                    key=lambda team: today.get(f"delay/{team}", math.inf))
        moved = {taker: site.quotas[taker] + NODE_GPUS, giver: site.quotas[giver] - NODE_GPUS}
        answer = gangplan.ask("quota", "run", *(word for team, q in moved.items() for word in ("--set", f"quota.{team}={q}")))
        yield from score_teams("quota", site, replace(site, quotas=site.quotas | moved), answer, truth)
    team = rng.choice(TEAMS)
    yield from score_teams("demand", site, replace(site, demand=1.5, grows=team),
                           gangplan.ask("demand", "run", "--set", f"demand.{team}=1.5"), truth)
    step = -round(site.nodes / 7)
    yield from score_teams("fewer", site, site.resized({"a100": step}),
                           gangplan.ask("fewer", "run", "--set", f"nodes.a100={site.nodes + step}"), truth)

    nodes = min(site.nodes // 2, site.quotas["llm"] // NODE_GPUS) if site.quotas else site.nodes // 2
    for week in range(3):  # on a weekday's afternoon in each of the last three weeks, but not in the last days
        submit = BEGIN + ((week + 1) * 7 + rng.randrange(3 if week == 2 else 5)) * DAY + 15 * HOUR
        job = Job(DATED, "llm", submit, 2 * DAY, nodes, NODE_GPUS, "", False, 2 * DAY, "llm0")
        queue = "queue: llm, " if site.quotas else ""
        answer = gangplan.ask(f"dated-{week}", "run", "--set",
                              f"workload.jobs=[{{id: big, tenant: llm, {queue}submit: {stamp(submit, '')}, gpus: {job.size}, duration: 2d}}]")
        said, true = answer.get("answer", "added_job", "wait_seconds"), truth.of(replace(site, dated=job), "dated")
        yield Score(site.features(), "dated job", said is not None and near(min(said, LONG), true, SLACK), answer.doubts or said is None,
                    answer.match, near(0, true, SLACK), (true[-1] + SLACK) / (true[0] + SLACK),
                    f"{stamp(submit, '')}: said {'nothing' if said is None else hours(said)}, true {hours(true[0])} to {hours(true[-1])}",
                    {"said": said, "true": true, "submit": submit, "week": week})


def print_table(title: str, rows: dict[str, Callable[[Score], bool]], scores: list[Score]) -> None:
    print(f"\n{title:<18} asked  right  doubted  wrong  baseline right  noise, median and most")
    for name, selects in rows.items():
        if own := [s for s in scores if selects(s)]:
            n, noise = Counter(s.verdict for s in own), [s.noise for s in own if s.noise]
            print(f"{name:<18}{len(own):6}{n['right']:7}{n['doubted']:9}{n['wrong']:7}{sum(s.baseline_is_true for s in own):16}"
                  + (f"  {statistics.median(noise):.2f}  {max(noise):.2f}" if noise else ""))


def print_team_summary(scores: list[Score]) -> None:
    traits = ("fair share", "drains", "user limit")
    print_table("question", {q: lambda s, q=q: s.question == q for q in sorted({s.question for s in scores})}, scores)
    for kind in ("outcome", "change", "dated job"):
        print_table(kind, {"all": lambda s: True, "no trait": lambda s: not set(traits).intersection(s.features),
                           **{f: lambda s, f=f: f in s.features for f in (*traits, "slurm", "kueue", "quotas")},
                           **{f"{m} match": lambda s, m=m: s.match == m for m in ("good", "fair", "poor", "none")}},
                    [s for s in scores if s.question.endswith(kind)])


def print_summary(scores: list[Score]) -> None:
    def main_features(s: Score) -> int:
        return len({"gangs", "models", "tier"}.intersection(s.features))

    print_table("question", {q: lambda s, q=q: s.question == q for q in dict.fromkeys(s.question for s in scores)}, scores)
    features = ("slurm", "kueue", "gangs", "models", "tier", "quotas", "resumes", "youngest")
    print_table("feature", {**{f: lambda s, f=f: f in s.features for f in features},
                            "no tier": lambda s: "tier" not in s.features,
                            **{f"{n} of the three": lambda s, n=n: main_features(s) == n for n in range(4)}}, scores)
    print_table("Match:", {m: lambda s, m=m: s.match == m for m in ("good", "fair", "poor", "none")}, scores)


def print_total(scores: list[Score]) -> None:
    n = Counter(s.verdict for s in scores)
    print(f"\n{len(scores)} questions: {n['right']} right, {n['doubted']} refused or doubted, {n['wrong']} confidently wrong; "
          f"\"nothing changes\" has {sum(s.baseline_is_true for s in scores)} right")


def main() -> None:
    parser = argparse.ArgumentParser(description="Scores gangplan's what-ifs and purchases against an independent scheduler.")
    parser.add_argument("binary", type=Path)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--sites", type=int, default=len(MIXES))
    parser.add_argument("--keep", type=Path, metavar="DIR")
    parser.add_argument("--teams", action="store_true", help="score the table of teams and a dated job, on sites with more traits")
    options = parser.parse_args()
    draw, score, summarize = (draw_team_site, score_team_site, print_team_summary) if options.teams else (draw_site, score_site, print_summary)

    scores: list[Score] = []
    with tempfile.TemporaryDirectory() as scratch:
        for index in range(options.sites):
            site, attempts = draw(options.seed, index)
            digest = hashlib.sha256(repr([(a.job.id, a.start, a.hosts) for a in attempts]).encode()).hexdigest()[:6]
            folder = (options.keep or Path(scratch)) / f"{options.seed}-{index:02}-{digest}"
            folder.mkdir(parents=True, exist_ok=True)
            flags = export(site, attempts, folder)
            print(f"site {folder.name} ({', '.join(site.features())}): {shlex.join(flags)}")
            gangplan, own = Gangplan(options.binary.resolve(), folder, flags), []
            for s in score(site, gangplan, Truth(site, folder / "truth.json")):
                print(f"  {s.question:<{15 if options.teams else 12}}{s.verdict:<8} match {s.match:<5} {s.detail}", flush=True)
                own.append(s)
            (gangplan.answers / "scores.json").write_text(json.dumps([{**asdict(s), "verdict": s.verdict} for s in own]))
            scores += own
    summarize(scores)
    print_total(scores)


if __name__ == "__main__":
    main()
