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

const grid = byId('sweep');
if (grid) new SweepGrid(grid, await unpack(grid.dataset.packed));

const timeline = byId('timeline');
if (timeline) {
  new Timeline(timeline, await unpack(timeline.dataset.packed));
  const toolbar = timeline.querySelector('.toolbar');
  new ResizeObserver(() => timeline.style.setProperty('--toolbar', toolbar.offsetHeight + 'px')).observe(toolbar);
}
document.body.dataset.ready = 'true';
