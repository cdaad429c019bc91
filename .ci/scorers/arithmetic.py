#!/usr/bin/env python3
"""Checks gangplan's answers against the sums that a planner would make over the same log.

Usage: arithmetic.py BINARY [--seed N] [--sites K] [--only SITE] [--keep DIR]

Even sites are made up, and odd ones are cut from real logs. Each violation comes with a command that repeats it, whose log is kept.
It exits with 1 if there is any. The real logs need GANGPLAN_SHARED.
"""
import argparse
import collections
import csv
import datetime
import functools
import gzip
import heapq
import json
import math
import os
import random
import shlex
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from pathlib import Path

SHARED = os.environ.get('GANGPLAN_SHARED', '')
TRACES = Path(SHARED, 'traces')
HOUR, DAY, WEEK = 3600, 86400, 604800
MONDAY = datetime.datetime(2026, 3, 2)  # time 0, at which the period of each log begins
RECORDED = {'thetagpu': 24, 'kth-sp2': 100, 'ctc-sp2': 338}  # the nodes of the logs with real waits
TIGHT, LOOSE = 'p95<=2h', 'p95<=30d'  # the load alone decides the second
SLACK = 0.05  # of a sum, since a log shows the ends of its period only roughly
CLEARLY = 0.15  # of a size, since waits do not fall evenly with the nodes, and of a week, whose ends cut jobs

Check = tuple[str, bool, str]  # a law, whether it holds, and the figures


@dataclass(frozen=True, order=True)
class Job:
    submit: int
    length: int
    gpus: int
    team: str
    start: int = 0


@dataclass
class Site:
    traits: list[str]
    jobs: list[Job]
    end: int
    nodes: int
    node_gpus: int = 8
    quotas: dict[str, int] = field(default_factory=dict)
    pending: list[Job] = field(default_factory=list)  # at the end of an export, which shows no length for them


def busy(jobs: list[Job], begin: float, end: float) -> float:
    """The mean number of GPUs that the jobs hold in a period."""
    return sum(j.gpus * max(0, min(end, j.start + j.length) - max(begin, j.start)) for j in jobs) / (end - begin)


def sustained(site: Site, team: str | None = None) -> tuple[float, float]:
    """The least and the most GPUs that a planner could call the lasting load of the site, or of a team.

    The backlog at the start counts as far as the queue at the end has replaced it, by number of jobs or by their true work.
    """
    def work(jobs: list[Job], end: int = 100 * site.end) -> float:
        return busy([j for j in jobs if team in (None, j.team)], 0, end) * end

    backlog, others = [j for j in site.jobs if j.submit < 0 < j.start], [j for j in site.jobs if not j.submit < 0 < j.start]
    standing = [work(site.pending), work(backlog) * min(1, len(site.pending) / max(1, len(backlog)))]
    return (work(others, site.end) + min(standing)) / site.end, (work(others) + max(standing)) / site.jobs[-1].submit


def largest_work(site: Site) -> int:
    """In GPU-seconds. Jobs are copied whole, so a scaled demand may be off by half of this."""
    return max(j.gpus * (j.length + min(0, j.start)) for j in site.jobs)


def schedule(jobs: list[Job], gpus: int, quotas: dict[str, int]) -> list[Job]:
    """Starts each job that fits the free GPUs and its team's quota, the oldest first."""
    events = sorted((j.submit, True, j) for j in jobs)
    waiting, started, held = [], [], collections.Counter[str]()
    while events:
        now, arrives, job = heapq.heappop(events)
        if arrives:
            waiting.append(job)
        else:
            held[job.team] -= job.gpus
            gpus += job.gpus
        for j in [job] if arrives else list(waiting):
            if j.gpus <= gpus and held[j.team] + j.gpus <= quotas.get(j.team, math.inf):
                waiting.remove(j)
                held[j.team] += j.gpus
                gpus -= j.gpus
                started.append(replace(j, start=now))
                heapq.heappush(events, (now + j.length, False, j))
    return sorted(started)


def scheduled(rng: random.Random, source: str, jobs: list[Job], end: int, has_quotas: bool, has_backlog: bool) -> Site:
    """Gives some arrivals a cluster with a drawn load, and their starts on it."""
    load, jobs = rng.choice([0.35, 0.6, 0.75, 0.85, 0.9, 0.95]), [replace(j, start=j.submit) for j in jobs]

    def nodes_for(some: list[Job]) -> int:
        return math.ceil(max(busy(some, 0, end) / load, *(j.gpus for j in some)) / 8)

    quotas = {team: 8 * nodes_for([j for j in jobs if j.team == team]) for team in sorted({j.team for j in jobs}) if has_quotas}
    nodes = sum(quotas.values()) // 8 or nodes_for(jobs)
    if has_backlog:  # 60 jobs that arrive once, with about a week of the whole cluster's work
        jobs += [Job(-rng.randrange(DAY, 2 * DAY), int(rng.uniform(0.5, 1.5) * nodes * WEEK / 60), 8, j.team) for j in rng.sample(jobs, 60)]
    return Site([source] + ['quotas'] * has_quotas + ['backlog'] * has_backlog, schedule(jobs, 8 * nodes, quotas), end, nodes, 8, quotas)


def made_up(rng: random.Random, has_gangs: bool, has_quotas: bool, has_backlog: bool) -> Site:
    end, sizes = 4 * WEEK, [1, 2, 4, 8] if has_gangs else [1, 2, 4, 8, 8, 8, 16, 32]
    jobs = [Job(rng.randrange(-end, end), 60 + int(rng.expovariate(1 / (8 * HOUR))), rng.choice(sizes), rng.choice(['evals', 'vision']))
            for _ in range(1000)]
    for gpus in rng.choices([16, 32, 64], k=rng.randint(2, 4)) * has_gangs:  # each run follows the last of its series
        at = -end - rng.randrange(WEEK)
        while at < end:
            jobs.append(Job(at, rng.randrange(WEEK, 4 * WEEK), gpus, 'pretrain'))
            at += jobs[-1].length + rng.randrange(DAY)
    return scheduled(rng, 'gangs' if has_gangs else 'short', jobs, end, has_quotas, has_backlog)


@functools.cache
def trace(name: str) -> list[Job]:
    paths = {'philly': 'philly-derived/philly_jobs_pollux_sia.csv.gz', 'venus': 'helios-venus/jobs.csv.gz', 'thetagpu': 'thetagpu/jobs.csv.gz'}
    with gzip.open(TRACES / paths.get(name, f'{name}/jobs.swf.gz'), 'rt') as lines:
        if name == 'philly':
            rows = [(datetime.datetime.fromisoformat(r['timestamp'] + '+00:00').timestamp(), 0, r['duration'], r['num_gpus'], r['cluster'])
                    for r in csv.DictReader(lines) if r['timestamp'] > '2017-10']
        elif name in paths:
            rows = [(r['submit_seconds'], r.get('recorded_wait_seconds', 0), r['duration_seconds'], r['gpus'], r.get('queue', ''))
                    for r in csv.DictReader(lines)]
        else:
            rows = [(*line.split()[1:5], '') for line in lines if line.strip() and not line.startswith(';')]
    jobs = (Job(int(at), int(float(length)), int(gpus), team, int(at) + int(wait)) for at, wait, length, gpus, team in rows)
    return sorted(j for j in jobs if j.length > 0 and j.gpus > 0)


def real(rng: random.Random, name: str) -> Site:
    """Cuts about 1,500 jobs from a log. Philly and Venus have no waits, so three of their teams go through the scheduler."""
    whole, end = trace(name), (8 if name == 'ctc-sp2' else 15) * DAY
    begin = rng.randrange(whole[0].submit + WEEK, whole[-1].submit - end)
    jobs = [replace(j, submit=j.submit - begin, start=j.start - begin) for j in whole if -4 * WEEK < j.submit - begin < end]
    if name in RECORDED:
        return Site([name], jobs, end, RECORDED[name], node_gpus=1)
    counts = collections.Counter(j.team for j in jobs if j.submit >= 0)
    small = sorted(team for team, count in counts.items() if 50 <= count <= 700)
    if len(small) < 2:
        return real(rng, name)
    teams = rng.sample(small, min(3, len(small)))
    return scheduled(rng, name, [j for j in jobs if j.team in teams], end, has_quotas=rng.random() < 0.5, has_backlog=False)


def draw(rng: random.Random, number: int) -> Site:
    """Returns a site with what its log shows. The first 32 sites have every combination of the made-up traits."""
    turn, is_real = divmod(number, 2)
    site = real(rng, [*RECORDED, 'philly', 'venus'][turn % 5]) if is_real else made_up(rng, bool(turn & 1), bool(turn & 2), bool(turn & 4))
    if turn % 16 >= (13 if is_real else 8):
        return replace(site, traits=site.traits + ['submissions'], jobs=[j for j in site.jobs if j.submit >= 0])
    ran = [replace(j, length=min(j.length, site.end - j.start)) for j in site.jobs if -j.length < j.start < site.end]
    return replace(site, traits=site.traits + ['export'], jobs=ran, pending=[j for j in site.jobs if j.start >= site.end])


class Planner:
    """Writes the log of a site, and asks gangplan about it."""

    def __init__(self, binary: str, site: Site, log: Path) -> None:
        def stamp(at: int) -> str:
            is_future = 'export' in site.traits and at >= site.end
            return '' if is_future else f'{MONDAY + datetime.timedelta(seconds=at):%Y-%m-%dT%H:%M:%SZ}'

        jobs = sorted(site.jobs + site.pending)
        lines = [f'j{i},{j.team},{j.gpus},{stamp(j.submit)},{stamp(j.start)},{stamp(j.start + j.length)}\n' for i, j in enumerate(jobs)]
        log.write_text('id,team,gpus,submit_time,start_time,end_time\n' + ''.join(lines))
        quotas = ','.join(f'{team}={gpus}' for team, gpus in site.quotas.items() if any(j.team == team for j in site.jobs))
        self.binary, self.last = binary, ''
        self.inputs = [str(log), '--nodes', f'{site.nodes}x{site.node_gpus}', '--quotas', quotas or 'none',
                       '--policy', 'kueue' if site.node_gpus > 1 else 'backfill']

    def ask(self, command: str, *flags: str) -> dict:
        line = [self.binary, command, *self.inputs, *flags]
        self.last = shlex.join(line)
        done = subprocess.run([*line, '-o', 'json'], capture_output=True, text=True, timeout=600, env=os.environ | {'GOMAXPROCS': '1'})
        if not done.stdout:
            raise ChildProcessError(done.stderr.strip())
        return json.loads(done.stdout)

    def run(self, *changes: str) -> dict:
        return self.ask('run', '--steps=false', '--replays', '1', *(f'--set={change}' for change in changes))['runs'][0]


def between(law: str, what: str, value: float, *sums: float, slack: float) -> Check:
    """Accepts any figure within the range of the sums, each of which is a fair reading of the log."""
    expected = ' to '.join(dict.fromkeys(f'{bound:,.2f}' for bound in (min(sums), max(sums))))
    return law, min(sums) - slack <= value <= max(sums) + slack, f'{what} is {value:,.2f}, and should be {expected}'


def laws_of_replays(site: Site, planner: Planner, factor: float) -> Iterator[Check]:
    today, first, last = planner.run(), max(0, site.jobs[0].submit), site.jobs[-1].submit
    used = busy(site.jobs, first, last)
    yield between('period', 'the number of days', today['metrics']['window.seconds'] / DAY, (last - first) / DAY, slack=2 * SLACK * last / DAY)
    if share := today['setup'].get('log_check', {}).get('busy_share'):
        yield between('busy', 'the recorded busy share', share, used / (site.nodes * site.node_gpus), slack=SLACK)
    for team in today.get('teams', []):
        own = [j for j in site.jobs if j.team == team['name']]
        sums = [busy(own, 0, end) * end / HOUR for end in (last, 100 * last)]
        yield between('teams', f"the GPU-hours of {team['name']}", team['gpu_hours'], *sums, slack=SLACK * used * last / HOUR)

    job = f'id: new, submit: {site.end // 2 - site.jobs[0].submit}s, gpus: 1, duration: 1m' + f', queue: "{site.jobs[0].team}"' * bool(site.quotas)
    for changes, slack in (['demand=1', 'scale.cluster=1'], 1e-6), ([f'workload.jobs=[{{{job}}}]'], 0.02):
        same = planner.run(*changes)['metrics']
        for name in 'window.seconds', 'window.utilisation':
            yield between('nothing', name, same[name], today['metrics'][name], slack=slack * today['metrics'][name])

    # With room for all, the work that is done is the demand.
    name = 'window.gpu_hours.useful' if 'export' in site.traits else 'work.submitted_gpu_hours'
    before, after = (planner.run('scale.cluster=6', f'demand={k}')['metrics'][name] for k in (1, factor))
    yield between('factor', f'the growth of {name}', after / before, factor, slack=SLACK * factor + largest_work(site) / HOUR / before / 2)

    if (load := factor * sustained(site)[0] / (site.nodes * site.node_gpus)) > 1 + SLACK:
        findings = planner.ask('run', '--steps=false', '--replays', '1', f'--set=demand={factor}')['findings']
        yield 'overload', any(f['code'] == 'overloaded' for f in findings), f'a load of {load:.2f} is not called an overload'

    fewer = max(int(0.8 * site.nodes), math.ceil(max(j.gpus for j in site.jobs) / site.node_gpus))
    if fewer < site.nodes:
        with tempfile.TemporaryDirectory() as out:
            cells = planner.ask('sweep', '--vary', f'nodes={fewer},{site.nodes}', '--steps=false', '--replays', '1', '--out', out)['cells']
        yield between('stranded', 'the number of jobs that never finish', cells[0]['metrics']['work.undone_jobs'], 0, slack=0)
        yield between('nothing', "today's utilisation", cells[1]['metrics']['window.utilisation'], today['metrics']['window.utilisation'], slack=0.02)


def laws_of_sizes(site: Site, planner: Planner, factor: float) -> Iterator[Check]:
    least, most = (gpus / site.node_gpus for gpus in sustained(site))
    main_teams = [team for team in site.quotas if sustained(site, team)[0] > sustained(site)[0] / 2]

    def floor(nodes: int, k: float) -> Check:
        return 'floor', nodes >= (1 - SLACK) * k * least, f'{nodes} nodes are chosen for a load of {k * least:.1f}'

    sizes = {}
    is_small = site.nodes < 100  # the tight target takes long on the others, and seldom gets a size
    for k, target in [(factor, LOOSE)] + [(1, TIGHT), (factor, TIGHT)] * is_small:
        for result in planner.ask('size', '--target', target, '--set', f'demand={k}').get('policies') or []:
            if result.get('choice'):
                sizes[k, target] = result['choice']['owned'][0]['nodes']
                yield floor(sizes[k, target], k)
                for team in main_teams:  # quotas grow with the nodes, and size lets no team borrow
                    quota, load = site.quotas[team] * sizes[k, target] / site.nodes, k * sustained(site, team)[0]
                    yield 'quota', quota >= (1 - SLACK) * load, f'{team} gets a quota of {quota:.0f} GPUs for a load of {load:.0f}'
            if target == LOOSE and not site.quotas:  # a quota can be overloaded on its own
                nodes = max((int(p['values'][0]) for p in result['curve'] if p['overloaded']), default=0)
                limit = (1 + SLACK) * k * most + largest_work(site) / site.end / site.node_gpus / 2
                yield 'ceiling', nodes <= limit, f'{nodes} nodes are called overloaded by a load of at most {k * most:.1f}'
    if hardest := sizes.pop((factor, TIGHT), None):
        for (k, target), nodes in sizes.items():
            yield 'order', hardest + 1 >= (1 - CLEARLY) * nodes, f'{hardest} nodes are chosen, but {nodes} for demand={k} and {target}'

    plan = planner.ask('plan', '--target', 'p95<=12h', '--set', f'demand={factor}')
    if (plan.get('nodes') or {}).get('to_buy') is not None:
        yield floor(site.nodes + plan['nodes']['to_buy'], factor)

    # Work counts when it ran, or when it would have run without waiting. A log of submissions may also have run before.
    at_once = [replace(j, start=j.submit) for j in site.jobs]
    repeated = at_once + [replace(j, start=j.start - n * site.end) for j in at_once for n in (1, 2, 3) if 'submissions' in site.traits]
    for back, gpus in enumerate(reversed(plan.get('weekly_demand_gpus') or [])):
        end = site.jobs[-1].submit - back * WEEK
        sums = [busy(jobs, max(0, end - WEEK), end) for jobs in (site.jobs, at_once, repeated)]
        yield between('weeks', f'the demand of the week up to day {end / DAY:.0f}', gpus, *sums, slack=CLEARLY * max(sums))


def checks(site: Site, planner: Planner, factor: float) -> Iterator[Check]:
    for laws in laws_of_replays, laws_of_sizes:
        try:
            yield from laws(site, planner, factor)
        except (ChildProcessError, subprocess.TimeoutExpired) as error:
            yield 'answers', False, str(error)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter, usage=argparse.SUPPRESS)
    parser.add_argument('binary')
    parser.add_argument('--seed', type=int, default=1)
    parser.add_argument('--sites', type=int, default=32)
    parser.add_argument('--only', type=int, action='append', help='check only the site with this number')
    parser.add_argument('--keep', type=Path, help='write the logs into this folder')
    args = parser.parse_args()
    folder = args.keep or Path(tempfile.mkdtemp(prefix='arithmetic-'))
    folder.mkdir(parents=True, exist_ok=True)

    numbers = args.only or range(args.sites)
    if not SHARED:
        print('The odd sites are skipped, as they are cut from the public traces and GANGPLAN_SHARED is not set.')
        numbers = [number for number in numbers if number % 2 == 0]

    checked, broken = collections.defaultdict(set), collections.defaultdict(set)  # the sites of each law
    for number in numbers:
        rng = random.Random(f'{args.seed}/{number}')
        site = draw(rng, number)
        planner = Planner(args.binary, site, folder / f'site-{args.seed}-{number}.csv')
        for law, holds, figures in checks(site, planner, rng.choice([1.2, 1.3, 1.5, 2])):
            checked[law].add(number)
            if not holds and number not in broken[law]:  # a law counts once for a site
                broken[law].add(number)
                print(f"{law}: site {number} ({', '.join(site.traits)}): {figures}\n    {planner.last}", flush=True)

    print('Sites that break each law:', ', '.join(f'{law} {len(broken[law])} of {len(sites)}' for law, sites in checked.items()))
    total, on_real = sum(map(len, broken.values())), sum(number % 2 for sites in broken.values() for number in sites)
    print(f'{total} violations: {on_real} on real logs, and {total - on_real} on made-up ones')
    if not total and not args.keep:
        shutil.rmtree(folder)
    return int(total > 0)


if __name__ == '__main__':
    sys.exit(main())
