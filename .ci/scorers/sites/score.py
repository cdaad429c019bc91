#!/usr/bin/env python3
"""BIN=gangplan score.py DIR... [-v]

Scores `plan -o json` on made-up sites. A site has a flat log, and in truth.json the true causes of its waiting and its true
waits by number of nodes, from an independent simulator. The target is half the recorded p95 wait."""

import json
import math
import os
import subprocess
import sys
import tempfile
from pathlib import Path

MEAN, P95 = 'wait.mean_seconds', 'wait.p95_seconds'


def apart(a, b):
    return abs(math.log((a + 600) / (b + 600)))


def mean(v):
    return sum(v) / len(v) if v else math.nan


def ranges(option):
    return {m: option[m] for m in (MEAN, P95) if m in option} or {P95: option['mean_target_wait']}


sites = [p.parent for d in sys.argv[1:] if d != '-v' for p in sorted(Path(d).glob('*/truth.json'))]
if not sites:
    sys.exit(__doc__)
lacking = wrongly_out = 0
share, outages, errors, covered, widths, met, excess, bought = ([] for _ in range(8))
for site in sites:
    truth = json.loads((site / 'truth.json').read_text())
    today, waits = truth['nodes'], {int(n): w for n, w in truth['waits'].items()}
    bound, sizes = waits[today][P95] // 2, [(today * p + 99) // 100 for p in (110, 125, 150)]
    need = min((n for n in waits if today < n <= sizes[-1] and waits[n][P95] <= bound), default=None)
    with tempfile.TemporaryDirectory() as tmp:  # only a stored plan is sure to have all options
        r = subprocess.run(
            [
                os.environ['BIN'],
                'plan',
                str(site / 'jobs.csv.gz'),
                '--nodes',
                f"{today}x{truth['gpus_per_node']}",
                '--target',
                f'p95<={bound}s',
                '--parallel',
                '1',
                '--out',
                f'{tmp}/plan',
                '-o',
                'json',
            ],
            capture_output=True,
            text=True,
        )
    plan = {} if r.returncode else json.loads(r.stdout)
    kind, options = plan.get('kind', 'failed'), {o['nodes']: o for o in plan.get('options') or []}
    size = today + plan['nodes']['to_buy'] if kind == 'buy' else plan['nodes']['as_is'] if kind == 'change-and-buy' else None
    if '-v' in sys.argv:
        print(site.name, kind, plan.get('cannot_tell_because') or '', f'today {today}, planned {size}, needed {need}', truth['site'], flush=True)
    if size:
        met.append(waits[min(n for n in waits if n >= min(size, max(waits)))][P95] <= 1.1 * bound)
        if need:
            excess.append(math.log(size / need))
    if need:
        bought.append(kind in ('buy', 'change', 'change-and-buy'))
    wrongly_out += kind == 'out-of-reach' and waits[sizes[-1]][P95] <= bound
    if kind == 'cannot-tell' or not plan.get('waiting') or set(sizes) - set(options):
        lacking += 1
        continue
    share.append(abs(plan['waiting']['nodes'] - truth['waiting']['nodes']))
    outages.append(abs(plan['waiting']['outages'] - truth['waiting']['outages']))
    for got, real in ((got, waits[n][m]) for n in sizes for m, got in ranges(options[n]).items()):
        errors.append(apart(got['expected'], real))
        covered.append(got['low'] / 1.1 <= real <= got['high'] * 1.1)
        widths.append(apart(got['low'], got['high']))

checks = [
    ('sites refused, or without `waiting` and `options`', lacking, 0, 0),
    ('error of the share `nodes`', mean(share), 0, 0.12),
    ('error of the share `outages`', mean(outages), 0, 0.03),
    ('factor by which expected waits miss', math.exp(mean(errors)), 1, 1.28),
    ('true waits in the range, give or take a tenth', mean(covered), 0.75, 1),
    ('high over low', math.exp(mean(widths)), 1, 2),
    (f'purchases that meet the target within a tenth, of {len(met)}', mean(met), 0.7, 1),
    ('planned over needed nodes', math.exp(mean(excess)), 0.9, 1.25),
    (f'reachable targets that get a decision, of {len(bought)}', mean(bought), 0.5, 1),
    ('sites wrongly out of reach, as a share', wrongly_out / len(sites), 0, 0.14),
]
held = 0
for name, value, least, most in checks:
    held += (ok := least <= value <= most)
    print('ok  ' if ok else 'FAIL', f'{name}: {value:.3f} (wanted {least} to {most})')
print(f'{held} of {len(checks)} checks hold on {len(sites)} sites')
sys.exit(held < len(checks))
