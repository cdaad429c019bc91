const states = [
  ['running', '#8fbddd'], ['held, gang incomplete', '#c8331b'], ['starting', '#f0b840'],
  ['terminating', '#b07800'], ['reserved', '#1f9e7a'], ['down', '#4a4a4a'],
  ['cordoned, spare or absent', '#b5ad78'], ['free', '#f4f4f4'],
];
const [RUNNING, HELD, FREE] = [0, 1, 7];
const runningShades = ['#8fbddd', '#7fb1d6', '#a3c9e4']; // tell neighbouring jobs apart
const BYSTANDER = '#cfe2f1'; // a running job that never holds idle GPUs, among few jobs
const FEW_JOBS = 12, PRINT_WIDTH = 680; // up to which each running job has a label; the pixels of a sheet
const LEFT = 72, AXIS = 20; // pixels for the names of racks and for the times
const STEPS = {ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1]}, ZOOMS = {'+': 0.5, '-': 2};
const byId = id => document.getElementById(id);

// clock writes a time as `gangplan explain --at` reads it.
function clock(seconds) {
  const ms = Math.round(seconds * 1000);
  const parts = [Math.floor(ms / 864e5), Math.floor(ms / 36e5) % 24, Math.floor(ms / 6e4) % 60, ms % 6e4 / 1000];
  return parts.map((n, i) => n ? n + 'dhms'[i] : '').join('') || '0s';
}

// date writes seconds since 1970 as "2 Mar", with the time of day unless that is midnight.
function date(seconds) {
  const [, day, month, , time] = new Date(seconds * 1000).toUTCString().split(' ');
  return `${Number(day)} ${month}` + (time === '00:00:00' ? '' : ' ' + time.slice(0, 5));
}

// stack gives each segment of a row the lowest GPUs that are free when it begins, as pairs of
// milli-GPU. They are positions in the picture, not device numbers.
function stack(segments, capacity) {
  let open = [];
  for (const segment of segments) {
    open = open.filter(other => other.to > segment.from);
    const taken = open.flatMap(other => other.parts).sort((a, b) => a[0] - b[0]);
    let at = 0, need = segment.milli;
    for (const [from, to] of [...taken, [capacity, capacity]]) {
      const amount = Math.min(need, from - at);
      if (amount > 0) segment.parts.push([at, at + amount]);
      need -= amount;
      at = to;
    }
    open.push(segment);
  }
}

// Panel draws one policy.
class Panel {
  constructor(timeline, root, columns) {
    const {data} = timeline;
    const {name, detail, end, waits, longest} = columns;
    Object.assign(this, {timeline, name, detail, end, waits, longest: longest ?? [], byJob: new Map()});
    let i = 0, tick = 0, job = 0;
    this.rows = columns.counts.map(count => Array.from({length: count}, () => {
      tick += columns.from[i];
      job += columns.job[i];
      const segment = {job, from: data.from + tick * data.tick, to: data.from + (tick + columns.ticks[i]) * data.tick,
        state: columns.state[i], milli: columns.milli[i++], parts: []};
      if (!this.byJob.has(job)) this.byJob.set(job, []);
      this.byJob.get(job).push(segment);
      return segment;
    }));
    this.rows.forEach((segments, row) => stack(segments, data.rows[row].milli));
    const box = Object.assign(add(root, 'div'), {className: 'panel'});
    const heading = add(box, 'h3', name);
    this.note = add(heading, 'small', detail);
    this.canvas = Object.assign(add(box, 'canvas'), {role: 'application', tabIndex: 0, ariaLabel: 'Hosts over time under ' + this.name});
    this.listen();
  }

  x(time) {
    const {from, to} = this.timeline;
    return Math.round(LEFT + Math.max(0, Math.min(1, (time - from) / (to - from))) * (this.width - LEFT));
  }

  time(x) {
    const {from, to} = this.timeline;
    return from + (x - LEFT) / (this.width - LEFT) * (to - from);
  }

  waited(job) {
    const reason = this.longest.find(wait => wait.job === job)?.reason;
    return (this.waits[job] ? 'waited ' + this.waits[job] : 'never started') + (reason ? ', mainly because ' + reason : '');
  }

  // share says how many of its GPUs the job of a segment has in that state, on all hosts.
  share({job, state}, time) {
    const present = this.byJob.get(job).filter(s => s.state === state && s.from <= time && time < s.to);
    return `${present.reduce((sum, s) => sum + s.milli, 0) / 1000} of ${this.timeline.data.milli[job] / 1000} GPUs`;
  }

  draw(width = this.canvas.clientWidth, mostHeight = this.timeline.data.panels.length > 4 ? 192 : 256) {
    const {shown, found} = this.timeline, scale = Math.max(2, devicePixelRatio);
    this.width = width;
    this.height = Math.max(96, Math.min(shown.length * 24, mostHeight));
    this.rowHeight = this.height / shown.length;
    Object.assign(this.canvas, {width: this.width * scale, height: (this.height + AXIS) * scale});
    const pen = this.canvas.getContext('2d');
    pen.scale(scale, scale);
    Object.assign(pen, {font: '11px system-ui, sans-serif', textBaseline: 'middle'});

    // Hosts that share a pixel add their colours, since painting them over each other would let the
    // background through. The rectangles of a search are enlarged and overlap, so they cannot be added.
    pen.globalCompositeOperation = found ? 'source-over' : 'lighter';
    const held = this.drawSegments(pen);
    Object.assign(pen, {globalCompositeOperation: 'destination-over', fillStyle: states[FREE][1]});
    pen.fillRect(LEFT, 0, this.width, this.height);
    pen.globalCompositeOperation = 'source-over';

    this.drawRacks(pen);
    this.drawTimes(pen, this.drawLabels(pen, held));
  }

  // drawSegments returns the rectangles to label: the widest held one of each job and, among few jobs, also its widest running one.
  drawSegments(pen) {
    const {shown, data, found, from, to, aggregated, hasFewJobs, bystanders} = this.timeline, held = new Map(), running = new Map();
    shown.forEach((row, position) => {
      const unit = (this.rowHeight - (this.rowHeight >= 6 ? 1 : 0)) / data.rows[row].milli;
      for (const s of this.rows[row]) {
        if (s.from >= to) break;
        const match = found?.has(s.job), x = this.x(s.from), width = Math.max(match ? 2 : 0, this.x(s.to) - x);
        if (s.to <= from || width === 0) continue;
        pen.globalAlpha = found && !match && !aggregated && !bystanders.has(s.job) ? 0.15 : 1; // a bystander may be what blocks the found job
        pen.fillStyle = s.state !== RUNNING ? states[s.state][1] : match ? '#0072b2' : bystanders.has(s.job) ? BYSTANDER : runningShades[(s.job + 1) % 3];
        for (const [low, high] of s.parts) {
          const y = position * this.rowHeight + low * unit, height = (high - low) * unit;
          pen.fillRect(x, y, width, match ? Math.max(2, height) : height);
          const labelled = s.state === HELD && match !== false ? held : s.state === RUNNING && hasFewJobs ? running : undefined;
          if (labelled && s.job >= 0 && width > (labelled.get(s.job)?.width ?? 100)) {
            labelled.set(s.job, {s, x, y: Math.max(7, Math.min(this.height - 7, y + height / 2)), width});
          }
        }
      }
    });
    pen.globalAlpha = 1;
    return [...held.values(), ...running.values()];
  }

  // drawLabels returns the places that it has taken.
  drawLabels(pen, held) {
    const drawn = [];
    for (const {s, x, y, width} of held.sort((a, b) => b.s.state - a.s.state || b.width - a.width).slice(0, 30)) {
      const share = this.share(s, this.time(x + width / 2));
      const name = this.timeline.data.names[s.job], isHeld = s.state === HELD;
      const text = (isHeld ? [`${name} holds ${share}`, share] : [`${name} runs`]).find(t => pen.measureText(t).width + 8 < width);
      if (!text) continue;
      const half = pen.measureText(text).width / 2 + 4, middle = isHeld ? x + width / 2 : x + half + 2;
      if (drawn.some(d => Math.abs(d.y - y) < 14 && Math.abs(d.middle - middle) < d.half + half)) continue;
      drawn.push({y, middle, half});
      pen.fillStyle = isHeld ? '#7d1a0a' : '#1f4e70';
      pen.fillRect(middle - half, y - 7, 2 * half, 14);
      pen.fillStyle = '#fff';
      pen.fillText(text, middle - half + 4, y);
    }
    return drawn;
  }

  drawRacks(pen) {
    const rows = this.timeline.shown.map(row => this.timeline.data.rows[row]);
    const names = rows.map(row => rows[0].rack === rows.at(-1).rack ? row.name : row.rack);
    // If only some racks can be named, lines across the panel would pass for the borders of racks.
    const isCrowded = new Set(names).size * 13 > this.height;
    let last = -Infinity;
    pen.fillStyle = '#57606a';
    names.forEach((name, position) => {
      const y = position * this.rowHeight;
      if (name === names[position - 1] || y - last < (isCrowded ? this.height / 4 - 0.01 : 13)) return;
      last = y;
      pen.fillRect(0, y, isCrowded ? LEFT : this.width, 0.5);
      const short = name.split(' to ')[0].split('/').at(-1);
      pen.fillText(short.length > 12 ? '…' + short.slice(-11) : short, 0, y + 8, LEFT - 4);
    });
  }

  // drawTimes keeps its marks off the labels of the jobs.
  drawTimes(pen, labels) {
    const {from, to, single, submits} = this.timeline, least = (to - from) * 90 / Math.max(90, this.width - LEFT);
    const step = [0.1, 1, 5, 15, 60, 300, 900, 3600, 10800, 21600, 43200].find(s => s >= least) ?? Math.ceil(least / 86400) * 86400;
    const label = (text, x, y) => pen.fillText(text, Math.min(x + 3, this.width - pen.measureText(text).width), y);
    pen.fillStyle = '#1b1f24';
    const start = step >= 60 ? this.timeline.data.start : 0; // a date has no seconds
    for (let t = Math.ceil((start + from) / step) * step - start; t <= to; t += step) {
      pen.fillRect(this.x(t), this.height, 1, 5);
      label(start ? date(start + t) : clock(t), this.x(t), this.height + 12);
    }
    const heights = Array.from({length: Math.floor(this.height / 15)}, (_, line) => 8 + 15 * line);
    for (const [text, t, tried] of [['run ends', this.end, heights.map(y => this.height - y)], ['submitted', submits[single], heights]]) {
      if (!(from <= t && t < to)) continue;
      const x = this.x(t), half = pen.measureText(text).width / 2, middle = Math.min(x + 3 + half, this.width - half);
      const y = tried.find(y => !labels.some(other => Math.abs(other.y - y) < 14 && Math.abs(other.middle - middle) < other.half + half)) ?? tried[0];
      let top = 0;
      for (const crossed of labels.filter(other => Math.abs(other.middle - x) < other.half).sort((a, b) => a.y - b.y)) {
        pen.fillRect(x, top, 1, Math.max(0, crossed.y - 7 - top));
        top = crossed.y + 7;
      }
      pen.fillRect(x, top, 1, this.height - top);
      pen.fillStyle = '#fffd';
      pen.fillRect(middle - half - 2, y - 7, 2 * half + 4, 14);
      pen.fillStyle = '#1b1f24';
      label(text, x, y);
    }
  }

  // pointAt moves the cursor, which is a time and a position among the shown hosts, and returns the job there or -1.
  pointAt({offsetX, offsetY}) {
    this.cursor = {time: this.time(offsetX), position: offsetY / this.rowHeight};
    return this.describe();
  }

  // describe shows the host at the cursor in the tooltip, and returns the job there or -1.
  describe() {
    const {shown, data, from, to} = this.timeline, tooltip = byId('tooltip');
    const {time, position} = this.cursor, row = shown[Math.floor(position)];
    tooltip.hidden = row === undefined || time < from || time > to;
    if (tooltip.hidden) return -1;
    const host = data.rows[row], present = this.rows[row].filter(s => s.from <= time && time < s.to);
    const lines = present.slice(0, 10).map(s => `${s.milli / 1000} ${states[s.state][0]}` +
      (s.job < 0 ? '' : `: ${data.names[s.job]} (${this.share(s, time)}, ${this.waited(s.job)})`));
    if (present.length > 10) lines.push(`and ${present.length - 10} more`);
    lines.push(`${present.reduce((free, s) => free - s.milli, host.milli) / 1000} free`);
    tooltip.textContent = [`GPUs of ${host.name} at ${clock(Math.floor(time))}`, ...lines].join('\n');
    const {left, top} = this.canvas.getBoundingClientRect();
    tooltip.style.left = scrollX + Math.max(0, Math.min(left + this.x(time) + 12, document.documentElement.clientWidth - tooltip.offsetWidth - 20)) + 'px';
    tooltip.style.top = scrollY + Math.min(top + position * this.rowHeight + 16, innerHeight - tooltip.offsetHeight) + 'px';
    const at = position % 1 * host.milli;
    return present.find(s => s.parts.some(([low, high]) => low <= at && at < high))?.job ?? -1;
  }

  find(job) {
    this.timeline.search(byId('search').value = this.timeline.data.names[job] ?? '');
  }

  // move takes the cursor by hundredths of the period and by hosts, within the view. It draws it, since a keyboard has no pointer.
  move(right, down) {
    const {from, to, shown} = this.timeline, within = (value, least, most) => Math.max(least, Math.min(value, most));
    const {time, position} = this.cursor ?? {time: (from + to) / 2, position: 0.5};
    this.cursor = {time: within(time + right * (to - from) / 100, from, to), position: within(position + down, 0.01, shown.length - 0.01)};
    this.draw();
    this.canvas.getContext('2d').strokeRect(this.x(this.cursor.time) - 3, this.cursor.position * this.rowHeight - 3, 6, 6);
    this.describe();
  }

  press(event) {
    const {timeline} = this, {key} = event;
    const isOwn = key in STEPS || key in ZOOMS || key === 'Enter';
    if (!isOwn || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();

    this.move(...STEPS[key] ?? [0, 0]);
    if (key in STEPS) timeline.hasMovedCursor = true;
    if (key in ZOOMS) timeline.zoom(ZOOMS[key], this.cursor.time);
    if (key === 'Enter') {
      // The highlighted jobs stay, unless the reader has since moved the cursor to another job.
      const job = this.describe();
      if (job >= 0 && (timeline.hasMovedCursor || !timeline.found)) this.find(job);
      timeline.showFound();
    }
    this.move(0, 0);
  }

  listen() {
    const {canvas, timeline} = this, hide = () => byId('tooltip').hidden = true;
    let start = null;
    canvas.onpointerdown = event => {
      start = event.offsetX;
      canvas.setPointerCapture(event.pointerId);
    };
    canvas.onpointermove = event => {
      this.pointAt(event);
      if (start === null) return;
      this.draw();
      Object.assign(canvas.getContext('2d'), {fillStyle: '#0003'}).fillRect(start, 0, event.offsetX - start, this.height);
    };
    canvas.onpointerup = event => {
      if (start === null) return;
      const [left, right] = [start, event.offsetX].sort((a, b) => a - b);
      start = null;
      if (right - left > 5) timeline.show(this.time(left), this.time(right));
      else this.find(this.pointAt(event));
      this.pointAt(event);
    };
    canvas.onpointercancel = () => {
      start = null;
      timeline.draw();
    };
    canvas.onpointerleave = event => {
      if (event.pointerType !== 'touch') hide(); // a finger leaves with every tap
    };
    canvas.onfocus = () => {
      if (canvas.matches(':focus-visible')) this.move(0, 0);
    };
    canvas.onblur = ({relatedTarget}) => {
      this.draw();
      if (relatedTarget?.tagName !== 'CANVAS') hide(); // a tap on another panel has just filled the tooltip
    };
    canvas.onkeydown = event => this.press(event);
    canvas.addEventListener('wheel', event => {
      if (!event.ctrlKey && !event.metaKey) return; // the wheel alone scrolls the page
      event.preventDefault();
      timeline.zoom(Math.exp(event.deltaY / 300), this.time(event.offsetX));
      this.pointAt(event);
    }, {passive: false});
  }
}

// Timeline holds what all panels share: the period, the rows and the search.
class Timeline {
  constructor(root, data) {
    data.names ??= [];
    let tick = 0;
    this.data = data;
    this.submits = data.names.map((_, job) => data.from + (tick += data.submit[job]) * data.tick);
    this.panels = data.panels.map(columns => new Panel(this, root, columns));
    this.aggregated = this.panels.every(panel => [...panel.byJob.keys()].every(job => job < 0));
    this.hasFewJobs = data.names.length <= FEW_JOBS;
    const neverHolds = job => this.panels.every(panel => !panel.byJob.get(job)?.some(s => s.state === HELD));
    const jobs = this.hasFewJobs ? [...data.names.keys()] : [];
    this.bystanders = new Set(jobs.every(neverHolds) ? [] : jobs.filter(neverHolds));
    this.legend = states.filter((_, state) => state === FREE || data.panels.some(columns => columns.state?.includes(state)));
    for (const [name, colour] of this.legend) {
      const entry = add(byId('legend'), 'span');
      add(entry, 'i').style.background = colour;
      entry.append(name);
    }
    for (const rack of new Set(data.rows.map(row => row.rack))) {
      if (rack) add(byId('rack'), 'option', rack).value = rack;
    }
    const pan = by => this.show(this.from + by * (this.to - this.from), this.to + by * (this.to - this.from));
    byId('zoom-in').onclick = () => this.zoom(0.5);
    byId('zoom-out').onclick = () => this.zoom(2);
    byId('earlier').onclick = () => pan(-0.5);
    byId('later').onclick = () => pan(0.5);
    byId('reset').onclick = () => this.reset();
    byId('save').onclick = () => saveSnapshot(this);
    byId('rack').onchange = window.onresize = () => this.draw();
    byId('search').oninput = event => this.search(event.target.value);
    byId('search').addEventListener('keydown', event => {
      if (event.key === 'Enter') this.showFound();
    });
    for (const button of document.querySelectorAll('#waits button')) {
      button.onclick = () => this.showWait(this.panels[button.dataset.panel], button.dataset.rank);
    }
    addEventListener('keydown', ({key}) => byId('tooltip').hidden ||= key === 'Escape');
    addEventListener('beforeprint', () => this.panels.forEach(panel => panel.draw(PRINT_WIDTH, 160)));
    addEventListener('afterprint', () => this.draw());
    this.show(...data.window ?? [data.from, data.to]);

    // After Back, a browser fills the search box again, before or after this script has run.
    const searchAgain = () => byId('search').value && this.search(byId('search').value);
    addEventListener('pageshow', () => setTimeout(searchAgain));
    searchAgain();
  }

  reset() {
    Object.assign(this, {from: this.data.from, to: this.data.to});
    this.search(byId('search').value = byId('rack').value = '');
  }

  draw() {
    const rack = byId('rack').value;
    this.shown = this.data.rows.flatMap((row, i) => !rack || row.rack === rack ? [i] : []);
    byId('period').textContent = `${clock(Math.floor(this.from))} to ${clock(Math.ceil(this.to))}`;
    byId('tooltip').hidden = true;
    this.panels.forEach(panel => panel.draw());
  }

  show(from, to) {
    const length = Math.min(Math.max(to - from, 1, 4 * this.data.tick), this.data.to - this.data.from);
    this.from = Math.max(this.data.from, Math.min(from, this.data.to - length));
    this.to = this.from + length;
    this.draw();
  }

  zoom(factor, around = (this.from + this.to) / 2) {
    this.show(around - (around - this.from) * factor, around + (this.to - around) * factor);
  }

  // search highlights the job with exactly that name, or else the jobs of that team, or else all whose names contain the text.
  search(text) {
    const {names, teams, team} = this.data, where = test => names.flatMap((name, job) => text && test(name, job) ? [job] : []);
    const wanted = text.trim().toLowerCase(), named = teams?.findIndex(name => name.toLowerCase() === wanted) ?? -1;
    let jobs = where(name => name === text);
    if (jobs.length === 0 && named >= 0) jobs = where((_, job) => team[job] === named);
    if (jobs.length === 0) jobs = where(name => name.toLowerCase().includes(wanted));
    this.highlight(jobs, text);
  }

  // showWait zooms in on one of a panel's longest waits, from the job's submission to the end of its run.
  showWait(panel, rank) {
    const {job, seconds} = panel.longest[rank];
    if (job < 0) return;
    byId('rack').value = '';
    this.highlight([job], byId('search').value = this.data.names[job]);
    this.showFound(this.submits[job] + seconds);
    panel.canvas.scrollIntoView({block: 'center'});
    panel.cursor = undefined; // it may be outside the new period
    panel.canvas.focus({preventScroll: true});
  }

  highlight(jobs, text) {
    const {names} = this.data;
    this.hasMovedCursor = false;
    this.found = text ? new Set(jobs) : undefined;
    this.single = jobs.length === 1 ? jobs[0] : undefined;
    const listed = jobs.slice(0, 3).map(job => names[job]).join(', ') + (jobs.length > 3 ? ', …' : '');
    byId('matches').textContent = !text ? '' : jobs.length === 0 ? 'No job matches.' :
      `${jobs.length} ${jobs.length === 1 ? 'job' : 'jobs'}: ${listed} (Enter zooms in)`;
    this.panels.forEach(panel => panel.note.textContent = jobs.length === 1 ? `${listed} ${panel.waited(jobs[0])}` : panel.detail);
    this.draw();
  }

  // showFound zooms in on the highlighted jobs, and shows at least the time up to some seconds.
  showFound(to = -Infinity) {
    let from = Infinity;
    for (const job of this.found ?? []) {
      from = Math.min(from, this.submits[job]);
      to = Math.max(to, this.submits[job] + 50 * this.data.tick);
      this.panels.forEach(panel => panel.byJob.get(job)?.forEach(s => to = Math.max(to, s.to)));
    }
    if (from < to) this.show(from - (to - from) / 20, to + (to - from) / 20);
  }
}

