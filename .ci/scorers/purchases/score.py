#!/usr/bin/env python3
"""BIN=gangplan score.py DIR... [-v]

Scores the purchases of `plan -o json` on made-up sites. truth.json has the true p95 wait by number of nodes, from an
independent simulator. The targets are 30 minutes, and a quarter and a half of the recorded p95. The last is asked again
with an offer of today's own node. Changes are forbidden. Stated quotas grow in proportion in the truth; a plan that
shares nodes out otherwise may need fewer, so on those sites only the decision counts, and not its size."""

import json
import math
import os
import subprocess
import sys
from pathlib import Path

CHANGES = 'packing,gang-admission,topology,locality,strategy,backfill-window,fair-share,borrowing,user-limits,reclaim,timeout,longer-timeout'
OFFER = ['--price', '2.5 USD', '--set', 'offers=[{name: quote, gpus: 8, gpuModel: gpu, nodeHour: 20}]']


def mean(v):
    return sum(v) / len(v) if v else math.nan


sites = [p.parent for d in sys.argv[1:] if d != '-v' for p in sorted(Path(d).glob('*/truth.json'))]
if not sites:
    sys.exit(__doc__)
refused = differs = backwards = overloaded = bought = needed = 0
decided, met, futile = [], [], set()
for site in sites:
    truth = json.loads((site / 'truth.json').read_text())
    today, waits = truth['nodes'], {int(n): w for n, w in truth['p95'].items()}
    half, answers = waits[today] // 2, []
    for bound, more in (1800, []), (max(1800, half // 2), []), (half, []), (half, OFFER):
        r = subprocess.run(
            [
                os.environ['BIN'],
                'plan',
                str(site / 'jobs.csv.gz'),
                '--nodes',
                f'{today}x8',
                '--policy',
                'backfill',
                '--quotas',
                truth.get('quotas', 'none'),
                '--forbid',
                CHANGES,
                '--target',
                f'p95<={bound}s',
                '--parallel',
                '1',
                '-o',
                'json',
                *more,
            ],
            capture_output=True,
            text=True,
        )
        plan = {'kind': 'failed'} if r.returncode else json.loads(r.stdout)
        buy = plan['nodes']['to_buy'] if plan['kind'] == 'buy' else None
        need = min((n - today for n, w in waits.items() if w <= bound and truth['work_nodes'] <= n <= 2 * today), default=None)
        if '-v' in sys.argv:
            print(site.name, truth['site'], f'{bound}s', 'offer' * bool(more), plan['kind'], f'buys {buy}, needs {need}', flush=True)
        answers.append(buy or 10**6)
        refused += plan['kind'] in ('failed', 'cannot-tell')
        if need and not more:
            decided.append(bool(buy))
        if not buy or 'quotas' in truth:
            continue
        if min(waits.values()) > 1.1 * bound:
            futile.add((site, bound))
        overloaded += today + buy < truth['work_nodes']
        if more:
            continue
        met.append(waits[max(n for n in waits if n <= today + buy)] <= 1.1 * bound)
        if need and truth['group'] == 'clean':
            bought, needed = bought + buy / today, needed + need / today
    backwards += not answers[0] >= answers[1] >= answers[2]
    differs += abs(answers[2] - answers[3]) > 1

checks = [
    ('answers that fail or are refused', refused, 0, 0),
    (f'reachable targets that get a purchase, of {len(decided)}', mean(decided), 0.72, 1),
    (f'purchases that meet the target within a tenth, of {len(met)}', mean(met), 0.8, 1),
    ('bought over needed nodes, on sites that lack only nodes', bought / needed if needed else math.nan, 0.95, 1.3),
    ('purchases for a target that no size reaches', len(futile), 0, 2),
    ('purchases that stay overloaded', overloaded, 0, 0),
    ("sites where an offer of today's node moves the purchase by more than a node", differs, 0, 1),
    ('sites where a stricter target buys fewer', backwards, 0, 0),
]
held = 0
for name, value, least, most in checks:
    held += (ok := least <= value <= most)
    print('ok  ' if ok else 'FAIL', f'{name}: {value:.3g} (wanted {least} to {most})')
print(f'{held} of {len(checks)} checks hold on {len(sites)} sites')
sys.exit(held < len(checks))
