#!/usr/bin/env python3
"""Runs twelve ordinary sweeps of two to four axes, and checks that their briefs and slides can be read.

Usage, from the top of a checkout and with GANGPLAN_SHARED set: gallery.py BINARY [--keep DIR] [NAME...]
It prints each brief with its faults, and their count last. It needs chromium on the PATH, and takes under two CPU-minutes.
DIR/gallery.html shows all slides beside their briefs. The checks are a floor: a reader must still look at that page.
"""
import argparse
import collections
import csv
import gzip
import html
import json
import os
import re
import shlex
import shutil
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

TIERS_LOG = Path(__file__).resolve().parent / 'gallery-tiers.csv'  # the attempts of a made-up site that preempts
MOST_WORDS = 45  # in a sentence of a brief
MOST_SLIDE_WORDS = 90  # in a slide's title, subtitle and caption together, beside its sentences on chances
MOST_CELLS = 60  # up to which a brief shows every cell
SECONDS = {'s': 1, 'm': 60, 'h': 3600, 'd': 86400}

THREE = '--policy per-pod,gang,gang-topology'
SAMPLE = 'sample.csv --nodes 3x4x8 --quotas llm=48,vision=32,speech=16 --replays 2'
VENUS = 'venus.csv --nodes 2x3x8 --replays 2'
MIXED = 'mixed.csv --nodes mixed-nodes.csv --policy kueue --replays 2'
TIERS = 'tiers.csv --nodes 3x4x8 --quotas llm=48,vision=32,speech=16 --policy kueue --replays 2'
SWEEPS = {
    'sizes-policies': f'{SAMPLE} {THREE} --vary nodes=10,12,14,16',
    'growth': f"{SAMPLE} --policy kueue --vary nodes=12,14,16,18,20 --vary demand=1,1.25,1.5,2 --target 'p95<=6h'",
    'growth-policies': f'{SAMPLE} {THREE} --vary nodes=12,14,16 --vary demand=1,1.25,1.5',
    'quotas': f'{SAMPLE} --policy kueue --vary quota.llm=32,48,64,80 --vary quota.vision=16,24,32,40,48',
    'network': f'-f site.yaml {THREE} --vary uplinks=1:1,2:1,4:1,8:1 --vary demand=1,1.15,1.3 --vary seed=1,2',
    'slowdown': f'-f site.yaml {THREE} --vary uplinks=2:1,4:1,8:1 --vary racks=4,5 --vary seed=1 --metric slowdown',
    'four-axes': '-f site.yaml --policy gang,gang-topology --vary racks=4,5,6 --vary demand=1,1.2,1.4 --vary uplinks=2:1,8:1 --vary seed=1',
    'timeouts': '-f timeouts.yaml',
    'schedulers': f'{VENUS} --policy per-pod,kueue,volcano,yunikorn,backfill --vary nodes=6,7,8,10',
    'failures': f'{VENUS} --policy kueue --vary mtbf=200d,50d,20d,10d --vary checkpoint=none,30m,1h,4h,12h',
    'models': f'{MIXED} --vary nodes.h100=8,9,10,12,14 --vary nodes.a100=4,5,6,8',
    'tiers': f'{TIERS} --vary preemption=on,off --vary checkpoint=none,1h,4h --vary nodes=12,14,16',
}

SITE = """apiVersion: gangplan/v1alpha1
kind: Scenario
cluster: {synthetic: {racks: 4, hosts: 4, gpus: 8}}
fabric: {profile: h100-ndr, levels: {rack: {oversubscription: 2}}}
workload:
  jobs:
  - {id: pretrain, tenant: llm, gpus: 32, duration: 20h, submitEvery: 16h, arrivals: random, model: llama-3-70b}
  - {id: tune, tenant: llm, gpus: 16, duration: 6h, submitEvery: 3h, arrivals: random, model: llama-3-8b}
  - {id: dev, tenant: research, gpus: 4, duration: 8h, submitEvery: 3h, arrivals: random}
timing: kubernetes
waitForPodsReady: {}
notice: {after: 1h, action: suspend}
"""

TIMEOUTS = """apiVersion: gangplan/v1alpha1
kind: Study
scenario:
  cluster: {synthetic: {racks: 2, hosts: 4, gpus: 8}}
  workload: {synthetic: {mix: llm, jobs: 60, load: 1}}
  timing: {preset: kubernetes, start: {median: 1m, p99: 4m}}
  until: 1d
matrix:
  policy: [gang, gang-topology]
  timeout: [1m, 5m, 15m]
  load: [1, 1.5]
  seed: 1..2
metrics: [wait.p95_seconds, window.wasted_gpu_hours, requeues]
"""

# Chromium measures each text of each slide. Boxes are narrowed to their letters, since lines of a paragraph touch.
MEASURE = """<script>
const faults = {};
for (const slide of document.querySelectorAll('[data-slide]')) {
  const found = faults[slide.dataset.slide] = [];
  const frame = slide.querySelector('svg').getBoundingClientRect();
  const texts = [...slide.querySelectorAll('text')].filter(t => t.textContent.trim());
  const boxes = texts.map(t => {
    const box = t.getBoundingClientRect(), inset = Math.min(box.width, box.height) / 4;
    return {text: t.textContent, left: box.left + inset, right: box.right - inset, top: box.top + inset, bottom: box.bottom - inset};
  });
  boxes.forEach((a, i) => {
    if (a.left < frame.left || a.right > frame.right || a.top < frame.top || a.bottom > frame.bottom) found.push(`"${a.text}" leaves the slide`);
    const b = boxes.slice(i + 1).find(b => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom);
    if (b) found.push(`"${a.text}" overlaps "${b.text}"`);
  });
}
document.body.innerHTML = '<pre id="faults"></pre>';
document.getElementById('faults').textContent = JSON.stringify(faults);
</script>"""


def write_inputs(folder: Path) -> None:
    (folder / 'site.yaml').write_text(SITE)
    (folder / 'timeouts.yaml').write_text(TIMEOUTS)
    shutil.copyfile('docs/guides/mixed.csv', folder / 'mixed.csv')
    shutil.copyfile('docs/guides/mixed-nodes.csv', folder / 'mixed-nodes.csv')
    shutil.copyfile(TIERS_LOG, folder / 'tiers.csv')

    header, *jobs = Path('docs/guides/month.csv').read_text().splitlines(keepends=True)
    fortnight = [job for job in jobs if int(job.split(',')[1]) < 14 * 24 * 60]
    (folder / 'sample.csv').write_text(header + ''.join(fortnight))

    header, *jobs = gzip.open(Path(os.environ['GANGPLAN_SHARED'], 'traces/helios-venus/jobs.csv.gz'), 'rt')
    (folder / 'venus.csv').write_text(header + ''.join(job for job in jobs if ',vc8Gr' in job))


def cell_figures(out: Path) -> list[list[float]]:
    """Returns each figure that could fill a grid, as its values in all cells that finish their work."""
    index = json.loads((out / 'sweep.json').read_text())
    names = [axis['name'] for axis in index['axes']]
    seeds = collections.defaultdict(list)
    for cell in index['cells']:
        place = tuple(value for name, value in zip(names, cell['values']) if name != 'seed')
        seeds[cell['policy'], place].append(cell)
    finished = [cells for cells in seeds.values() if not any(cell['metrics'].get('work.undone_gpu_hours') for cell in cells)]

    figures = []
    for key in 'mean_work_delay_seconds', 'mean_job_delay_seconds', 'mean_p95_wait_seconds':
        known = [cells for cells in finished if all(cell['means'].get(key) is not None for cell in cells)]
        figures.append([statistics.mean(cell['means'][key] for cell in cells) for cells in known])
    waits = [estimate.get('mean_times', {}).get('wait.p95_seconds') for estimate in index.get('estimates', [])]
    for end in 'expected', 'high':
        figures.append([wait[end] for wait in waits if wait and wait.get(end) is not None])
    slowdowns = [[cell['means'].get('mean_allreduce_slowdown') for cell in cells] for cells in finished]
    figures.append([statistics.mean(values) for values in slowdowns if None not in values and max(values) > 1.005])
    return [values for values in figures if len(values) >= len(finished) / 3 and values]


def missing_cells(brief: str, values: list[float]) -> int:
    """Counts the values that the tables of a brief lack. A printed figure, or a word in its place, stands for one value only."""
    tables = '\n'.join(line for line in brief.splitlines() if len(re.findall(r'\S {2,}\S', line)) >= 2)
    shown = []
    for number, unit in re.findall(r'(?<![\w.])(\d+(?:\.\d+)?)([smhd×])(?![a-z])', tables):
        scale = SECONDS.get(unit, 1)
        shown.append((float(number) * scale, 0.51 * 10 ** -len(number.partition('.')[2]) * scale))
    shown.sort(key=lambda figure: figure[0] + figure[1])

    missing = 0
    for value in sorted(values):
        match = next((figure for figure in shown if abs(figure[0] - value) <= figure[1]), None)
        if match:
            shown.remove(match)
        else:
            missing += 1
    return max(0, missing - len(re.findall(r'\b(?:overload|unsure)\b', tables)))


def sentences(brief: str) -> Iterator[str]:
    """Yields those of the headline, the caveats and the lines under Also."""
    blocks = re.findall(r'^(?:> .*\n)+|^! .*\n(?:  .*\n)*|^Also: .*\n(?: {10}.*\n)*', brief, re.M)
    for block in blocks:
        words = re.sub(r'^(?:>|!|Also:)', ' ', block, flags=re.M).split()
        yield from re.split(r'(?<=\.) ', ' '.join(words))


def brief_faults(brief: str, out: Path) -> Iterator[str]:
    figures = cell_figures(out)
    cells = max(map(len, figures))
    missing = min(missing_cells(brief, values) for values in figures)
    if missing and cells <= MOST_CELLS:
        yield f'the brief lacks at least {missing} of {cells} cells'

    for sentence in sentences(brief):
        words = re.findall(r"[\w.:'×-]+", sentence.lower())
        phrases = collections.Counter(zip(words, words[1:], words[2:]))
        if len(words) > MOST_WORDS:
            yield f'a sentence has {len(words)} words: {sentence[:60]}'
        elif max(phrases.values(), default=0) >= 3:
            yield f'a sentence has one phrase three times: {sentence[:60]}'


def slide_faults(svg: str) -> Iterator[str]:
    texts = [html.unescape(text) for text in re.findall(r'>([^<>]+)</text>', svg)]
    if sum(bool(re.fullmatch(r'\D?[\d.,]+\D?', text)) for text in texts) < 4:
        yield 'it has no chart'
    cut = [text for text in texts if text.endswith('…')]
    if cut:
        yield f'"{cut[0]}" is cut'
    prose = ' '.join(text for text in texts if len(text.split()) >= 9)
    words = sum(len(sentence.split()) for sentence in re.split(r'(?<=\.) ', prose) if not re.search(r'chance|^For about|safer', sentence))
    if words > MOST_SLIDE_WORDS:
        yield f'it has {words} words of prose'


def measured_faults(folder: Path, slides: dict[str, str]) -> dict[str, list[str]]:
    page = folder / 'measure.html'
    body = ''.join(f'<div data-slide="{name}">{svg[svg.index("<svg"):]}</div>' for name, svg in slides.items())
    page.write_text(f'<meta charset="utf-8"><body>{body}{MEASURE}')
    flags = ('--headless --disable-gpu --disable-quic --no-first-run --disable-background-networking '
             '--disable-component-update --disable-sync --dump-dom').split()
    if os.geteuid() == 0:
        flags.append('--no-sandbox')
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as profile:
        dom = subprocess.check_output(['chromium', *flags, f'--user-data-dir={profile}', page.as_uri()], text=True, stderr=subprocess.DEVNULL)
    page.unlink()
    return json.loads(html.unescape(dom.split('<pre id="faults">')[1].split('</pre>')[0]))


def review(binary: Path, folder: Path, sweeps: dict[str, str]) -> list[str]:
    """Runs the sweeps in the folder, writes gallery.html there, and returns the faults."""
    def gangplan(*arguments: str) -> str:
        done = subprocess.run([binary, *arguments], cwd=folder, capture_output=True, text=True)
        if done.returncode:
            sys.exit(f'gangplan {shlex.join(arguments)}\n{done.stderr}exit {done.returncode}')
        return done.stdout

    faults: list[str] = []
    slides: dict[str, str] = {}
    sections = []
    for name, question in sweeps.items():
        arguments = shlex.split(question)
        brief = gangplan('sweep', *arguments, '--plots=false', '--out', name, '-o', 'brief')
        print(f'\n$ gangplan sweep {question} --out {name}\n{brief}', end='', flush=True)
        faults += [f'{name}: {fault}' for fault in brief_faults(brief, folder / name)]

        pictures = ''
        for kind in 'answer', 'summary':
            slide = f'{name}-{kind}.svg'
            metric = arguments[arguments.index('--metric'):][:2] if kind == 'answer' and '--metric' in arguments else []
            gangplan('plot', name, '--kind', kind, *metric, '--size', '13.33x7.5', '-o', slide)
            slides[slide] = (folder / slide).read_text()
            faults += [f'{slide}: {fault}' for fault in slide_faults(slides[slide])]
            pictures += f'<img src="{slide}" width="720" border="1"><br>'
        sections.append(f'<h2>{name}</h2><div style="display:flex;gap:2em"><pre>{html.escape(brief)}</pre><div>{pictures}</div></div>')

    (folder / 'gallery.html').write_text('<meta charset="utf-8">' + '\n'.join(sections))
    return faults + [f'{slide}: {found[0]}' for slide, found in measured_faults(folder, slides).items() if found]


def main() -> None:
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument('binary', type=Path)
    parser.add_argument('names', nargs='*')
    parser.add_argument('--keep', type=Path)
    parser.add_argument('--sweeps', type=Path, help='a CSV file of names and arguments, in place of the twelve')
    options = parser.parse_intermixed_args()
    sweeps = dict(csv.reader(options.sweeps.open())) if options.sweeps else SWEEPS
    sweeps = {name: sweeps[name] for name in options.names or sweeps}

    with tempfile.TemporaryDirectory() as scratch:
        folder = (options.keep or Path(scratch)).resolve()
        folder.mkdir(exist_ok=True)
        write_inputs(folder)
        faults = review(options.binary.resolve(), folder, sweeps)

    print('', *faults, sep='\n')
    faulty = {re.split(r'-answer\.svg|-summary\.svg|:', fault)[0] for fault in faults}
    print(f'{len(faults)} faults in {len(faulty)} of {len(sweeps)} sweeps')
    sys.exit(1 if faults else 0)


if __name__ == '__main__':
    main()
