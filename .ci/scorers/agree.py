#!/usr/bin/env python3
"""Checks that gangplan gives a site the same purchase, however the question is put.

Usage: agree.py BINARY [--seed N] [--keep DIR] [SITE...]

Each site misses its target today, and is asked by plan, size and several sweeps. Only typed JSON and stored files are compared.
Each disagreement comes with its two commands, which run in a folder that is kept. It exits with 1 if there is any. The kinds are:

  as-is    the sizes that suffice without a change differ
  changes  only one form has changes that matter, or the same changes need different sizes
  named    a sweep names another size than the smallest that suffices in its own rows
  unused   a form buys nodes, although quotas that cover today's GPUs would meet the target
  figure   the same cluster and demand have different waits
  stored   --out changes the answer, or the stored files lack it
  fails    a command gives no answer
"""
import argparse
import collections
import datetime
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

import arithmetic

Job, HOUR, DAY, WEEK = arithmetic.Job, arithmetic.HOUR, arithmetic.DAY, arithmetic.WEEK

P95, MORE = 'wait.p95_seconds', '1.3'  # the metric of each target, and the higher demand
CLOSE = 0.15  # of a wait: what another order of the nodes can change


@dataclass(frozen=True)
class Site:
    policy: str | None = 'kueue'
    loads: dict[str, int] = field(default_factory=lambda: {'main': 52})  # the mean GPUs that each team asks for
    quotas: dict[str, int] = field(default_factory=dict)
    form: str = 'csv'  # or submissions, sacct, dump, real
    nodes: int = 8  # in two racks
    node_gpus: int = 8
    target: float = 0.5  # of today's p95 wait
    mistyped: int = 0  # the GPUs of one short request that exceeds the cluster, and for which nobody would buy nodes


TEAMS = Site(loads={'llm': 25, 'vision': 9, 'speech': 7}, quotas={'llm': 32, 'vision': 16, 'speech': 16})
SITES = {
    'one-queue': Site(),
    'teams': TEAMS,
    'low-quota': Site('backfill', {'main': 31}, {'main': 40}),
    'slurm': Site(None, form='sacct'),  # as in the README, the log has to show the scheduler
    'no-waits': replace(TEAMS, form='submissions'),
    'mistyped': Site('backfill', form='submissions', mistyped=96),  # it fits the largest size of the sweeps
    'dump': replace(TEAMS, form='dump'),
    'low-dump': Site('kueue', {'llm': 21, 'vision': 14}, {'llm': 24, 'vision': 16}, 'dump', target=0.15),  # more than borrowing gives
    'thetagpu': Site('backfill', form='real', nodes=24, node_gpus=1, target=0.8),
}
REAL_SITES = {name for name, site in SITES.items() if site.form == 'real'}  # inputs.py shares main, with sites of its own


@dataclass
class Answer:
    """What one command says about one demand. A size is None if none suffices, or if the log cannot tell."""
    command: str
    as_is: int | None
    named: int | None  # in the headline
    changes: frozenset[str] | None = None  # of the key recommendation; None if the command never looks for any
    changed: int | None = None  # the size with the changes in made
    made: frozenset[str] = frozenset()
    picks_quotas: bool = False  # it raises only those that need it
    waits: dict[tuple[bool, int], float] = field(default_factory=dict)  # the high end, by whether changes are made and by nodes
    meets: dict[tuple[bool, int], bool] = field(default_factory=dict)  # of a sweep, likewise
    digests: dict[tuple[str, int], str] = field(default_factory=dict)  # of a sweep's cells, by policy and nodes


Disagreement = tuple[str, str, str, str]  # its kind, the figures, and two commands


def draw(rng: random.Random, site: Site) -> list[Job]:
    """Returns 500 to 1,000 jobs with their starts, of which the slowest twentieth waited for hours."""
    if site.form == 'real':
        whole = arithmetic.trace('thetagpu')
        begin = rng.randrange(whole[0].submit + WEEK, whole[-1].submit - 2 * WEEK)
        jobs = [replace(j, submit=j.submit - begin, start=j.start - begin) for j in whole if 0 <= j.submit - begin < 9 * DAY]
        is_usable = 300 < len(jobs) < 1100 and arithmetic.busy(jobs, 0, 9 * DAY) > 0.5 * site.nodes
    else:
        end, sizes, length = 3 * WEEK, [1, 2, 4, 8, 8], 9 * HOUR
        arrivals = [Job(rng.randrange(end), int(length * rng.uniform(0.1, 1.9)), rng.choice(sizes), team)
                    for team, load in site.loads.items() for _ in range(round(load * end / length * len(sizes) / sum(sizes)))]
        jobs, is_usable = arithmetic.schedule(arrivals, site.nodes * site.node_gpus, site.quotas), True
    return jobs if is_usable and p95(jobs) > 3 * HOUR else draw(rng, site)


def p95(jobs: list[Job]) -> int:
    return sorted(j.start - j.submit for j in jobs)[int(0.95 * len(jobs))]


def log_of(site: Site, jobs: list[Job]) -> str:
    def times(j: Job) -> list[str]:
        return [f'{arithmetic.MONDAY + datetime.timedelta(seconds=at):%Y-%m-%dT%H:%M:%S}' for at in (j.submit, j.start, j.start + j.length)]

    if site.form == 'sacct':
        rows = ['|'.join([str(1000 + i), f'u{i % 12}', j.team, 'gpu', 'COMPLETED', *times(j), '1-00:00:00', f'gres/gpu={j.gpus},node=1'])
                for i, j in enumerate(jobs)]
        return '\n'.join(['JobID|User|Account|Partition|State|Submit|Start|End|Timelimit|AllocTRES', *rows, ''])
    if site.form == 'submissions':
        rows = [f'j{i},{j.team},{j.gpus},{times(j)[0]},{j.length}' for i, j in enumerate(jobs)]
        return '\n'.join(['id,queue,gpus,submit_time,duration_seconds', *rows, ''])
    rows = [','.join([f'j{i}', j.team or 'main', str(j.gpus), *times(j)]) for i, j in enumerate(jobs)]
    return '\n'.join(['id,queue,gpus,submit_time,start_time,end_time', *rows, ''])


def dump_of(site: Site) -> str:
    def kueue(kind: str, name: str, spec: dict, **metadata: str) -> dict:
        return {'apiVersion': 'kueue.x-k8s.io/v1beta2', 'kind': kind, 'metadata': {'name': name, **metadata}, 'spec': spec}

    status = {'allocatable': {'cpu': '96', 'memory': '900Gi', 'pods': '110', 'nvidia.com/gpu': str(site.node_gpus)},
              'conditions': [{'type': 'Ready', 'status': 'True'}]}
    items = [{'apiVersion': 'v1', 'kind': 'Node', 'metadata': {'name': f'n{i}', 'labels': {'pool': 'gpu'}}, 'status': status} for i in range(site.nodes)]
    items.append(kueue('ResourceFlavor', 'gpu', {'nodeLabels': {'pool': 'gpu'}}))
    for team, gpus in site.quotas.items():
        group = {'coveredResources': ['nvidia.com/gpu'], 'flavors': [{'name': 'gpu', 'resources': [{'name': 'nvidia.com/gpu', 'nominalQuota': gpus}]}]}
        items += [kueue('ClusterQueue', team, {'namespaceSelector': {}, 'resourceGroups': [group]}),
                  kueue('LocalQueue', team, {'clusterQueue': team}, namespace=team)]
    return json.dumps({'apiVersion': 'v1', 'kind': 'List', 'items': items})


class Buyer:
    """Puts the question of one site to gangplan, in a folder that has its log."""

    def __init__(self, binary: str, site: Site, folder: Path, bound: int) -> None:
        self.binary, self.site, self.folder, self.bound, self.last = binary, site, folder, bound, ''
        quotas = ','.join(f'{team}={gpus}' for team, gpus in site.quotas.items()) or 'none'
        by_flags = ['log.txt' if site.form == 'sacct' else 'log.csv', '--nodes', f'2x{site.nodes // 2}x{site.node_gpus}', '--quotas', quotas]
        self.inputs = ['dump', '--trace', 'log.csv'] if site.form == 'dump' else by_flags
        self.inputs += ['--policy', site.policy] if site.policy else []

    def ask(self, command: str, *flags: str) -> dict:
        line = [self.binary, command, *self.inputs, '--target', f'p95<={self.bound // 60}m', *flags]
        self.last = shlex.join(line)
        done = subprocess.run([*line, '-o', 'json'], cwd=self.folder, capture_output=True, text=True, timeout=600, env=os.environ | {'GOMAXPROCS': '1'})
        if not done.stdout:
            raise ChildProcessError(done.stderr.strip())
        return json.loads(done.stdout)

    def plan(self, *flags: str) -> Answer:
        return self.read_plan(self.ask('plan', *flags))

    def read_plan(self, plan: dict) -> Answer:
        nodes, tells = plan['nodes'], plan['nodes']['to_buy'] is not None
        # A search replays only the sizes that may suffice, and one replay is no mean.
        curve = [p for p in (plan['as_is'] or {}).get('curve', []) if p.get('range_of_mean') and p['replays'] > 1]
        waits = {(False, p['nodes']): p['range_of_mean']['high'] for p in curve}
        # Only size says whether today's settings are sized with chosen quotas, so any site with several may be.
        return Answer(self.last, nodes['as_is'] if tells else None, nodes['today'] + nodes['to_buy'] if tells else None,
                      frozenset((plan.get('recommendation') or {}).get('changes') or []), nodes['with_changes'] if tells else None,
                      frozenset(c['name'] for c in plan['changes']), len(self.site.quotas) > 1, waits)

    def size(self, policy: str, *flags: str) -> Answer:
        # Without --policy it sizes several. The purchase is the choice: the key recommended adds headroom, which no other form has.
        result = next(own for own in self.ask('size', *flags)['policies'] if own['policy'] == policy)
        if not result.get('choice') or result.get('cannot_tell_because'):
            return Answer(self.last, None, None)
        fewest = int((result.get('corrected') or result)['answer'][0])
        return Answer(self.last, fewest, sum(lot['nodes'] for lot in result['choice']['owned']), picks_quotas=bool(result['choice'].get('quotas')))

    def sweep(self, out: str, *axes: str) -> dict:
        """An axis other than the size has today's value first."""
        return self.ask('sweep', *(f'--vary={axis}' for axis in axes), '--plots=false', *(['--out', out] if out else []))

    def read_sweep(self, sweep: dict, demand: int = 0) -> Answer:
        """Reads the rows of one position on the axis of demand, with today's value on any further axis."""
        axes = sweep['axes']
        sized = [a for a, axis in enumerate(axes) if axis.get('role') == 'size']
        held = {a: demand * (axis['name'] == 'demand') for a, axis in enumerate(axes) if a not in sized and axis['name'] != 'policy'}

        def rows(key: str) -> list[tuple[int, dict]]:
            own = [row for row in sweep.get(key) or [] if all(row['at'][a] == at for a, at in held.items())]
            return [(math.prod(int(axes[a]['values'][row['at'][a]]) for a in sized), row) for row in own]

        changes = frozenset((sweep.get('recommendation') or {}).get('changes') or [])
        answer = Answer(self.last, None, None, changes, made=changes, digests={(c['policy'], n): c['digest'] for n, c in rows('cells')})
        for nodes, row in rows('estimates'):
            if row['policy'] in ('recommended', sweep['estimates'][0]['policy']):
                key = row['policy'] == 'recommended', nodes
                answer.meets[key] = row.get('meets_target', False) and not sweep.get('refusal')
                answer.waits[key] = row['mean_times'].get(P95, {}).get('high', math.inf)
        answer.as_is, answer.changed = (min((n for (c, n), met in answer.meets.items() if met and c == changed), default=None) for changed in (False, True))

        verdicts = sweep['finding']['axes']
        if demand:
            answer.named = next(v['values'][demand].get('needs', {}).get('at_most') for v in verdicts if v['axis'] == 'demand')
        else:
            answer.named = math.prod(int(v.get('chosen') or 0) for v in verdicts if v['role'] == 'size') or None
        return answer


def may_name(rows: Answer, changed: bool, size: int | None, bound: float, slack: float = 0) -> bool:
    """Whether a size of some other form is a fair reading of the rows of a sweep."""
    meets = {n: met for (c, n), met in rows.meets.items() if c == changed}
    is_close = {n: abs(rows.waits[changed, n] - bound) < slack * bound for n in meets}
    below = max((n for n in meets if n < (size or math.inf)), default=None)
    # Waits do not fall evenly, so a bisection and a scan may stop at different sizes. Any is fair that meets the target while the next smaller
    # misses it. The rows say nothing against a size that they lack.
    return (meets.get(size, True) or is_close[size]) and (below is None or not meets[below] or is_close[below])


def compare(first: Answer, second: Answer, site: Site, bound: int, slack: float = 0) -> Iterator[Disagreement]:
    """Sets two answers to one question against each other. If only one is of a sweep, it is the second. slack is for other orders of nodes."""
    def differ(kind: str, what: str, a: object, b: object) -> Disagreement:
        return kind, f'{what}: {a} against {b}', first.command, second.command

    def agree(changed: bool, a: int | None, b: int | None) -> bool:
        a, b = (size and max(size, site.nodes) for size in (a, b))  # nobody is told to sell
        if a == b:
            return True
        if not second.meets:
            return False
        if first.meets and a is None:  # its sizes may end below those of the second
            return may_name(first, changed, b, bound, slack)
        # plan and size give new nodes to the queues that need them, whereas a sweep raises all quotas. That may take fewer, but the sweep's
        # further nodes must still shorten the waits.
        waits = [wait for (c, _), wait in sorted(second.waits.items()) if c == changed]
        if first.picks_quotas and a is not None and a < (b or math.inf) and waits[-1] < (1 - CLOSE) * waits[0]:
            return True
        return may_name(second, changed, a, bound, slack)

    if not agree(False, first.as_is, second.as_is):
        yield differ('as-is', 'the nodes without a change', first.as_is, second.as_is)

    # size answers for today's settings by design. A plan may make fewer changes than are recommended, or add some that save nodes,
    # so sizes are compared only under the same changes. Beside a plan, changes matter only if they save nodes.
    if first.changes is not None and second.changes is not None:
        if bool(first.changes) != bool(second.changes):
            only = first if first.changes else second
            if first.meets or (only.changed or math.inf) < (only.as_is or math.inf):
                yield differ('changes', 'the recommended changes', sorted(first.changes), sorted(second.changes))
        elif first.made and first.made == second.made and not agree(True, first.changed, second.changed):
            yield differ('changes', f'the nodes with {sorted(first.made)}', first.changed, second.changed)

    # With chosen quotas, only today's nodes are the same cluster in both forms. Another order of nodes may change any wait, but no size.
    for changed, nodes in sorted(first.waits.keys() & second.waits.keys()) * (not slack):
        a, b = first.waits[changed, nodes], second.waits[changed, nodes]
        is_same_setup = first.made == second.made if changed else nodes == site.nodes or not (first.picks_quotas or second.picks_quotas)
        if is_same_setup and not math.isclose(a, b, abs_tol=1):
            yield differ('figure', f'the p95 wait on {nodes} nodes' + ' with the changes' * changed, f'{a:.0f}s', f'{b:.0f}s')
            return
    if other := [key for key, digest in first.digests.items() if second.digests.get(key, digest) != digest and not slack]:
        yield differ('figure', f'the digest of the cell {other[0]}', first.digests[other[0]], second.digests[other[0]])


def disagreements(buyer: Buyer) -> Iterator[Disagreement]:
    site, bound, folder = buyer.site, buyer.bound, buyer.folder
    sizes = f'nodes={site.nodes}..{site.nodes * 3 // 2}'

    # 1. The three commands.
    printed = buyer.ask('plan')
    plan, policy = buyer.read_plan(printed), printed['input']['policy']
    if printed['today']['met']:
        raise ChildProcessError('today meets the target, so the site tests nothing')
    size, grid = buyer.size(policy), buyer.sweep('line', sizes)
    line = buyer.read_sweep(grid)
    yield from compare(plan, size, site, bound)
    yield from compare(replace(plan, picks_quotas=plan.picks_quotas and (size.picks_quotas or size.as_is is None)), line, site, bound)

    # 2. The stored files. A stored plan may have further sizes. A page or a CSV can only show a scheduler that has cells.
    stored = buyer.plan('--out', 'plan')
    for other in stored, buyer.read_plan(json.loads((folder / 'plan' / 'plan.json').read_text())):
        if replace(other, waits={at: other.waits.get(at) for at in plan.waits}) != replace(plan, command=stored.command):
            yield 'stored', f'the plan names {plan.named} nodes against {other.named}, or has other waits', plan.command, stored.command
    if site.form != 'dump':  # the sweep of a dump needs --out
        bare = buyer.read_sweep(buyer.sweep('', sizes))
        if bare != replace(line, command=bare.command):
            yield 'stored', f'the sweep names {line.named} nodes against {bare.named}, or has other waits', line.command, bare.command
    cells = {cell['policy'] for cell in json.loads((folder / 'line' / 'sweep.json').read_text())['cells']}
    if policy not in cells:
        yield 'stored', f'the answer is for {policy}, and the cells for {sorted(cells)}', line.command, f'{buyer.binary} sweep show line -o csv'

    # 3. Further axes. The last two need only the sizes that decide.
    few = 'nodes=' + ','.join(str(n) for n in sorted({site.nodes, site.nodes + 1, line.as_is or site.nodes, line.named or site.nodes}))
    both = buyer.sweep('demand', sizes, f'demand=1,{MORE}')
    with_demand, more = buyer.read_sweep(both), buyer.read_sweep(both, 1)
    both = buyer.sweep('turned', f'demand=1,{MORE}', sizes)
    turned, turned_more = buyer.read_sweep(both), buyer.read_sweep(both, 1)
    idle = buyer.read_sweep(buyer.sweep('idle', few, 'maxTime=none,90d'))  # no job is that long
    outage = buyer.read_sweep(buyer.sweep('outage', few, 'outage=none,1@5d+1d'))
    sweeps = [line, with_demand, turned, idle, outage]
    for first, second in (line, with_demand), (with_demand, turned), (more, turned_more), (line, idle), (line, outage):
        yield from compare(first, second, site, bound)

    # A plan chooses its changes for the higher demand, and a sweep for today's, so only one of them may have any.
    what_if = buyer.plan('--set', f'demand={MORE}')
    yield from compare(replace(what_if, changes=more.changes), more, site, bound)

    # 4. The same sizes as one rack, which is one rack fewer than today. The nodes of a dump have no racks.
    if site.form != 'dump':
        hosts = sorted({site.nodes // 2, line.as_is or site.nodes + 1, line.named or site.nodes + 1} - {site.nodes})
        sweeps.append(buyer.read_sweep(buyer.sweep('racks', 'racks=1,2', 'cluster.synthetic.hosts=' + ','.join(map(str, hosts)))))
        yield from compare(line, sweeps[-1], site, bound, CLOSE)

    # The headline has the cheaper of the two sizes. The need of a further demand may be that without changes.
    for rows in *sweeps, more:
        best = min(filter(None, (rows.as_is, rows.changed)), default=None)
        readings = [changed for changed, own in ((False, rows.as_is), (True, rows.changed)) if own == best or rows is more and own]
        if rows.named != best and not any(may_name(rows, changed, rows.named, bound) for changed in readings + [False] * (rows is more)):
            yield 'named', f'it names {rows.named} nodes, and {best} suffice in its rows', rows.command, plan.command if rows is line else line.command

    # 5. The quotas of a dump, stated by flag.
    twin = Buyer(buyer.binary, replace(site, form='csv'), folder, bound)
    if site.form == 'dump':
        for by_flag, of_dump in (twin.plan(), plan), (twin.size(policy), size), (twin.read_sweep(twin.sweep('flags', sizes)), line):
            yield from compare(by_flag, of_dump, site, bound, CLOSE)

    # 6. GPUs without quota. No other team has a claim on them here, and a premise on that leaves the named size as it is.
    total, gpus = sum(site.quotas.values()), site.nodes * site.node_gpus
    if 0 < total < gpus:
        raised = [f'--set=quota.{team}={quota * gpus // total}' for team, quota in site.quotas.items()]
        for covered, answers in (twin.size(policy, *raised), [size]), (twin.plan(*raised), [plan, *sweeps]):  # size makes no further change
            for answer in answers:
                if covered.named == site.nodes < (answer.named or 0):
                    yield 'unused', f'it names {answer.named} nodes, while {gpus - total} GPUs have no quota', answer.command, covered.command


def check(binary: str, site: Site, rng: random.Random, folder: Path) -> Iterator[Disagreement]:
    jobs = draw(rng, site)
    if site.mistyped:
        jobs = sorted([*jobs, Job(WEEK, 300, site.mistyped, 'main', WEEK)])
    shutil.rmtree(folder, ignore_errors=True)  # a sweep would resume the cells of another binary
    (folder / 'dump' if site.form == 'dump' else folder).mkdir(parents=True)
    (folder / ('log.txt' if site.form == 'sacct' else 'log.csv')).write_text(log_of(site, jobs))
    if site.form == 'dump':
        (folder / 'dump' / 'cluster.json').write_text(dump_of(site))
    buyer = Buyer(binary, site, folder, bound=int(site.target * p95(jobs)) // 600 * 600)
    try:
        yield from disagreements(buyer)
    except (ChildProcessError, subprocess.TimeoutExpired) as error:
        yield 'fails', str(error), buyer.last, ''


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter, usage=argparse.SUPPRESS)
    parser.add_argument('binary')
    parser.add_argument('sites', nargs='*', help=f"some of {', '.join(SITES)}")
    parser.add_argument('--seed', type=int, default=1)
    parser.add_argument('--keep', type=Path, help='write the logs and the results into this folder')
    args = parser.parse_intermixed_args()
    if unknown := set(args.sites) - set(SITES):
        parser.error(f"no such site: {', '.join(sorted(unknown))}")
    binary, folder = os.path.abspath(shutil.which(args.binary) or args.binary), args.keep or Path(tempfile.mkdtemp(prefix='agree-'))

    counts = collections.Counter[str]()
    for name in args.sites or SITES:
        if name in REAL_SITES and not arithmetic.SHARED:
            print(f'{name}: skipped, as it is cut from a public trace and GANGPLAN_SHARED is not set')
            continue
        own = folder / f'{name}-{args.seed}'
        for kind, figures, *commands in check(binary, SITES[name], random.Random(f'{args.seed}/{name}'), own):
            counts[kind] += 1
            print(f'{kind}: {name}: {figures} (in {own})', *filter(None, commands), sep='\n    ', flush=True)

    print(f'{counts.total()} disagreements' + ''.join(f', {kind} {count}' for kind, count in counts.most_common()))
    if not counts and not args.keep:
        shutil.rmtree(folder)
    return int(bool(counts))


if __name__ == '__main__':
    sys.exit(main())
