// Text from the results reaches the page only through textContent and fillText.
function add(parent, tag, text = '') {
  const element = document.createElement(tag);
  element.textContent = text;
  return parent.appendChild(element);
}

async function unpack(packed) {
  const binary = atob(packed.replaceAll('-', '+').replaceAll('_', '/'));
  const bytes = new Uint8Array(binary.length).map((_, i) => binary.charCodeAt(i));
  return new Response(new Response(bytes).body.pipeThrough(new DecompressionStream('gzip'))).json();
}

// showSweep shows one metric over two axes, at one value of each other axis.
function showSweep(root, {axes, points, metrics}) {
  const select = (label, names, chosen) => {
    const element = add(add(root.querySelector('.selectors'), 'label', label + ' '), 'select');
    names.forEach(name => add(element, 'option', name));
    return Object.assign(element, {name: label, selectedIndex: chosen, onchange: draw});
  };
  const used = axes.map((_, a) => [...new Set(points.map(at => at[a]))].sort((x, y) => x - y));
  const longest = axes.map((_, a) => a).sort((a, b) => used[b].length - used[a].length);
  const names = axes.map(axis => axis.name);
  const metric = select('metric', metrics.map(m => m.title), 0);
  metrics.forEach((m, i) => metric.options[i].value = m.name);
  const rows = select('rows', names, longest[0]);
  const columns = select('columns', [...names, '(none)'], longest[1] ?? axes.length);
  const fixed = axes.map((axis, a) => select(axis.name, used[a].map(k => axis.values[k]), 0));
  const index = new Map(points.map((at, i) => [at.join(), i]));

  function draw() {
    const m = metrics[metric.selectedIndex], r = rows.selectedIndex;
    if (columns.selectedIndex === r) columns.selectedIndex = longest.find(a => a !== r) ?? axes.length;
    const c = columns.selectedIndex, across = used[c] ?? [0];
    fixed.forEach((element, a) => element.parentNode.hidden = a === r || a === c);
    const point = (y, x) => index.get(fixed.map((f, a) => a === r ? y : a === c ? x : used[a][f.selectedIndex]).join());
    const largest = Math.max(...used[r].flatMap(y => across.map(x => m.medians[point(y, x)] ?? 0)));
    const table = root.querySelector('table');
    table.replaceChildren();
    add(table, 'caption', m.doc);
    const head = add(add(table, 'thead'), 'tr');
    add(head, 'th', axes[c] ? `${names[r]} ↓, ${names[c]} →` : names[r]);
    across.forEach(x => add(head, 'th', axes[c]?.values[x] ?? m.title).className = 'number');
    for (const y of used[r]) {
      const row = add(table, 'tr');
      add(row, 'th', axes[r].values[y]);
      for (const x of across) {
        const i = point(y, x), cell = add(row, 'td', m.texts[i] ?? 'not run');
        add(cell, 'small', m.ranges[i]);
        cell.style.background = `linear-gradient(to left, #cfe5f5 ${96 * m.medians[i] / largest || 0}%, transparent 0)`;
      }
    }
  }
  draw();
}

for (const [id, show] of [['sweep', showSweep], ['timeline', (root, data) => new Timeline(root, data)]]) {
  const root = document.getElementById(id);
  if (!root) continue;
  // A folded section has no width to draw in.
  const data = await unpack(root.dataset.packed), folded = root.closest('details:not([open])');
  if (folded) folded.addEventListener('toggle', () => show(root, data), {once: true});
  else show(root, data);
}
document.body.dataset.ready = 'true';
