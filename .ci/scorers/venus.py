#!/usr/bin/env python3
"""Scores gangplan's replay of two real GPU clusters, Helios Venus and Anvil, against the waits that their logs record.

usage: venus.py BINARY [--shared DIR]     (Python 3.10 or later)

The logs are traces/helios-venus-waits, helios-venus-april and anvil in the shared folder, which is GANGPLAN_SHARED by
default. gangplan gets only the jobs and the number of nodes. An error is the geometric mean of the factors by which the
waits of the teams with 100 jobs are off, after adding ten minutes to each wait. Beside it stands the error of the naive
estimate, which gives every team the recorded wait of all jobs. Both know the jobs of their period, so neither is a forecast.

On Venus, the script fails unless gangplan replays the teams' quotas with an error of at most 1.5 in April, on the whole
later log and in four of five periods, finds the two quotas that were cut on 21 July and no others, and finds no limit for
users. It also prints what gangplan predicts for those cuts, which no bound judges. On Anvil, it fails unless gangplan
finds the published limit for users in each QOS and no quotas, and half as many nodes again take at most a third off the
p95 wait of the QOS gpu.
"""

from __future__ import annotations

import argparse
import csv
import gzip
import json
import math
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

MEAN, P95 = 'wait_mean_seconds', 'wait_p95_seconds'
MOST_ERROR, FEWEST_PERIODS = 1.5, 4

# Each period has its first day, the day after its last, and its nodes.
WHOLE = 'the whole log'
MONTHS = {'June': ('05-28', '06-28', 121), 'July': ('06-28', '07-28', 133), WHOLE: ('05-27', '07-28', 133)}
FOUR_WEEKS = [('05-28', '06-25'), ('06-04', '07-02'), ('06-11', '07-09'), ('06-18', '07-16'), ('06-25', '07-23')]

APRIL = '04-02', '04-30', 121

# Anvil has its own nodes of four GPUs for each QOS, and publishes the GPUs that a user may have.
ANVIL_NODES, ANVIL_LIMIT = {'gpu': 16, 'ai': 21}, '12'

FLAGS = '--policy', 'backfill', '--replays', '1', '--steps=false', '-o', 'json'

# The quotas from 21 July on, and those of the four weeks before.
CUTS = {'vcYVn': 40, 'vcvGl': 80}
BEFORE_CUTS = (
    'vc6YE=8,vc8Gr=48,vcEwI=72,vcHvQ=64,vcJLV=16,vcJkd=16,vcKeu=96,vcKrE=32,vcLTP=64,vcP2J=48,vcWoR=64,vcYVn=88,vcefl=80,vcgkz=8,'
    'vchA3=56,vchbv=72,vcsBT=64,vcvGl=160,vcvlY=64'
)


def read_table(path: Path) -> list[dict[str, str]]:
    with gzip.open(path, 'rt') as table:
        return list(csv.DictReader(table))


def replay(binary: Path, jobs: list[dict[str, str]], first: str, end: str, nodes: int, *more: str) -> dict:
    with tempfile.TemporaryDirectory() as folder:
        log = Path(folder) / 'log.csv'
        with log.open('w') as out:
            writer = csv.DictWriter(out, jobs[0])
            writer.writeheader()
            writer.writerows(j for j in jobs if f'2020-{first}' <= j['submit'] < f'2020-{end}')
        return json.loads(subprocess.check_output([binary, 'run', log, '--nodes', f'{nodes}x8', *FLAGS, *more]))


def error(answer: dict, key: str, estimate: float | None = None) -> float:
    """Scores the replay, or else one estimate for all teams."""
    teams = [t for t in answer['tenants'] if t['jobs'] >= 100]
    pairs = [(t['recorded'][key], t['runs'][0][key] if estimate is None else estimate) for t in teams]
    return math.exp(sum(abs(math.log((recorded + 600) / (estimated + 600))) for recorded, estimated in pairs) / len(pairs))


def of_all_jobs(answer: dict) -> dict:
    return next(row for row in answer['backtest'] if row['name'] == 'all')


def errors_in_words(answer: dict) -> str:
    naive = of_all_jobs(answer)['recorded']
    mean, p95 = (f'{error(answer, key):.2f} (naive: {error(answer, key, naive[key]):.2f})' for key in (MEAN, P95))
    return f"The teams' mean waits are off by {mean}, and their p95 waits by {p95}."


def facts_in(value: object) -> dict[str, str]:
    """Returns the value of each fact anywhere in an answer, by its code."""
    if isinstance(value, dict) and 'code' in value and 'value' in value:
        return {value['code']: value['value']}
    parts = value.values() if isinstance(value, dict) else value if isinstance(value, list) else []
    return {code: text for part in parts for code, text in facts_in(part).items()}


def score(name: str, answer: dict, published: list[dict[str, str]]) -> tuple[bool, dict[str, int]]:
    """Prints a period, and returns whether it is replayed well, with the quotas that gangplan takes for lowered."""
    facts = facts_in(answer)
    every = facts.get('inferred-quotas') or facts.get('completed-quotas', '')
    named = dict(re.findall(r'(\w+)=(\d+)', facts.get('waited-at-quotas', every)))
    lowered = {team: int(gpus) for team, gpus in re.findall(r'(\w+)=(\d+)@', every)}
    right = sum(any(day.get(team) == gpus for day in published) for team, gpus in named.items())
    print(f'{name}: {right} of {len(named)} named quotas are published sizes, and {len(lowered)} were lowered. {errors_in_words(answer)}', flush=True)
    if 'inferred-user-limits' in facts:
        sys.exit(f'venus: expected no limit for users in {name}')
    return bool(named) and error(answer, MEAN) <= MOST_ERROR, lowered


def score_anvil(binary: Path, export: Path, qos: str) -> None:
    """Takes the jobs of one QOS in the four weeks from 15 December 2025, as sacct -S -E would select them."""
    with gzip.open(export, 'rt') as rows, tempfile.TemporaryDirectory() as folder:
        log = Path(folder) / 'log.sacct'
        with log.open('w') as out:
            out.write(next(rows))
            for row in rows:
                _, _, _, its_qos, *_, submit, _, end = row.split('|')
                if its_qos == qos and submit < '2026-01-12' and end >= '2025-12-15':
                    out.write(row)
        nodes = ANVIL_NODES[qos]

        def answer(*more: str) -> dict:
            return json.loads(subprocess.check_output([binary, 'run', log, '--nodes', f'{nodes}x4', *FLAGS, *more]))

        today, pool = answer(), answer('--infer=false')
        larger = answer('--vary', f'nodes={nodes * 3 // 2}') if qos == 'gpu' else None

    facts = facts_in(today)
    limit = re.match(r'user:\*=(\d+)', facts.get('inferred-user-limits', ''))
    if not limit or limit[1] != ANVIL_LIMIT or 'inferred-quotas' in facts or 'completed-quotas' in facts:
        sys.exit(f'venus: expected a limit of {ANVIL_LIMIT} GPUs for each user of Anvil under the QOS {qos}, and no quotas')
    print(f'Anvil, QOS {qos}: {errors_in_words(today)} Without the limit, the mean waits are off by {error(pool, MEAN):.2f}.', flush=True)
    if larger:
        recorded = of_all_jobs(today)['recorded'][P95] / 3600
        before, after = (one['runs'][0]['metrics']['wait.p95_seconds'] / 3600 for one in (today, larger))
        print(f'Its p95 wait is {recorded:.0f} hours in the log, {before:.0f} in the replay, and {after:.0f} on half as many nodes again.')
        if after < 2 / 3 * before:
            sys.exit('venus: expected more nodes to take at most a third off the p95 wait of Anvil')


def print_cut(binary: Path, jobs: list[dict[str, str]], team: str, gpus: int) -> None:
    answer = replay(binary, jobs, '06-23', '07-21', 133, '--quotas', BEFORE_CUTS, '--set', f'quota.{team}={gpus}')
    before = next(t['recorded'][MEAN] for t in answer['tenants'] if t['name'] == team)
    predicted = next(g['metrics']['wait.mean_seconds'] for g in answer['runs'][0]['groups'] if g['name'] == team)
    after = [int(j['recorded_wait_seconds']) for j in jobs if j['tenant'] == team and j['submit'] >= '2020-07-21 18:30']
    print(
        f'{team} at {gpus} GPUs: the mean wait was {before / 60:.0f} minutes before the cut and {sum(after) / len(after) / 60:.0f} after it. '
        f'gangplan predicts {predicted / 60:.0f} for the same jobs.'
    )


def main() -> None:
    parser = argparse.ArgumentParser(description="Scores gangplan's replay of Helios Venus and Anvil against their recorded waits.")
    parser.add_argument('binary', type=Path)
    parser.add_argument('--shared', type=Path, metavar='DIR', default=os.environ.get('GANGPLAN_SHARED'))
    options = parser.parse_args()
    for trace in 'helios-venus-waits', 'helios-venus-april', 'anvil':
        if options.shared is None or not (options.shared / 'traces' / trace).is_dir():
            sys.exit(f'venus: there is no traces/{trace}: set GANGPLAN_SHARED to the folder that has it, as CONTRIBUTING.md says')

    binary, folder = options.binary.resolve(), options.shared / 'traces/helios-venus-waits'
    jobs = [j for j in read_table(folder / 'jobs.csv.gz') if j['gpus'] != '0']
    published = read_table(folder / 'quotas.csv.gz')

    of_april = options.shared / 'traces/helios-venus-april'
    is_april_good, _ = score('April', replay(binary, read_table(of_april / 'jobs.csv.gz'), *APRIL), read_table(of_april / 'quotas.csv.gz'))
    months = {name: score(name, replay(binary, jobs, *period), published) for name, period in MONTHS.items()}
    weeks = [score(f'four weeks from {first}', replay(binary, jobs, first, end, 133), published) for first, end in FOUR_WEEKS]
    for team, gpus in CUTS.items():
        print_cut(binary, jobs, team, gpus)

    good_weeks = sum(is_good for is_good, _ in weeks)
    print(f'venus: the quotas are replayed well in {good_weeks} of {len(weeks)} periods')
    if not is_april_good or not months[WHOLE][0] or good_weeks < FEWEST_PERIODS:
        sys.exit(f'venus: expected quotas and an error of at most {MOST_ERROR} in April, on the whole later log and in {FEWEST_PERIODS} periods')
    invents_cut = any(not lowered.items() <= CUTS.items() for _, lowered in [*months.values(), *weeks])
    if months['July'][1] != CUTS or invents_cut:
        sys.exit(f'venus: expected the lowered quotas {CUTS} in July, and no others in any period')

    for qos in ANVIL_NODES:
        score_anvil(binary, options.shared / 'traces/anvil/jobs.sacct.gz', qos)


if __name__ == '__main__':
    main()
