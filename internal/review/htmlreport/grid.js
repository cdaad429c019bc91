
const PLACES = ['columns', 'rows', 'panels'];
const MOST_UNSCROLLED_CELLS = 100, MOST_UNSCROLLED_COLUMNS = 4, MOST_FIGURES_ON_A_LINE = 7;
const ARROWS = {ArrowLeft: [0, -1], ArrowRight: [0, 1], ArrowUp: [-1, 0], ArrowDown: [1, 0]};

// A SweepGrid arranges the cells of a sweep as its reader chooses. All words, numbers and shades are those of gridData in grid.go.
// Its view has the names of a figure and of an axis for each place, the key of the selected cell, and whether all steps are shown.
class SweepGrid {
  constructor(root, data) {
    Object.assign(this, {root, data, axes: data.axes ?? []});
    this.cells = data.cells.map((cell, index) => ({...cell, index}));
    this.addSelectors();

    const panels = this.part('.panels');
    panels.onclick = event => this.select(event.target.closest('[data-cell]'));
    panels.onkeydown = event => this.press(event);
    panels.addEventListener('focusin', event => this.makeTabStop(event.target));
    this.part('.save').onclick = () => saveGrid(this);
    addEventListener('hashchange', () => byId(location.hash.slice(1)) || this.openAddress()); // a link to a part of the page keeps the view

    root.hidden = false;
    this.openAddress();
  }

  part(selector) { return this.root.querySelector(selector); }
  axisAt(name) { return this.axes.findIndex(axis => axis.name === name); }
  get figureAt() { return this.data.figures.findIndex(figure => figure.name === this.view.figure); }
  get selected() { return this.cells.find(cell => cell.key === this.view.cell); }

  addSelectors() {
    const selectors = this.part('.selectors');
    const addOption = (parent, {name, title}) => Object.assign(add(parent, 'option', title), {value: name});
    const addSelect = name => {
      const select = add(add(selectors, 'label', name + ' '), 'select');
      return Object.assign(select, {name, onchange: () => this.choose(name, select.value)});
    };

    const figure = addSelect('figure'), further = this.data.figures.filter(f => !f.isOfBrief);
    this.data.figures.filter(f => f.isOfBrief).forEach(f => addOption(figure, f));
    if (further.length) {
      const group = Object.assign(add(figure, 'optgroup'), {label: 'other metrics'});
      further.forEach(f => addOption(group, f));
    }

    for (const place of this.axes.length > 1 ? PLACES : []) {
      const select = addSelect(place);
      this.axes.forEach(axis => addOption(select, axis));
      addOption(select, {name: '', title: '(none)'}).disabled = place === 'rows'; // the rows take what is left
    }

    if (this.cells.some(cell => cell.isOtherStep)) {
      const label = add(selectors, 'label'), box = add(label, 'input');
      Object.assign(box, {type: 'checkbox', name: 'steps', onchange: () => this.choose('steps', box.checked ? 'all' : '')});
      label.append(' all steps and schedulers');
    }
  }

  // openAddress shows the view of the fragment. It ignores whatever names no figure, axis or cell.
  openAddress() {
    const asked = new URLSearchParams(location.hash.slice(1));
    this.view = {figure: this.data.figures[0].name, ...this.data.view, steps: '', cell: ''};

    if (this.data.figures.some(figure => figure.name === asked.get('figure'))) this.view.figure = asked.get('figure');
    for (const place of PLACES) {
      const name = asked.get(place);
      if (name === '' || this.axisAt(name) >= 0) this.place(place, name);
    }
    this.fillRows();
    this.view.cell = this.cells.find(cell => cell.key === asked.get('cell'))?.key ?? '';
    if (asked.get('steps') === 'all' || this.selected?.isOtherStep) this.view.steps = 'all';

    this.draw();
    if (asked.has('figure')) this.root.scrollIntoView();
  }

  keepAddress() {
    const stated = Object.entries(this.view).filter(([name, value]) => value || PLACES.includes(name));
    history.replaceState(null, '', '#' + new URLSearchParams(stated));
  }

  // place puts an axis somewhere. If it had another place, the two swap.
  place(place, axis) {
    const former = PLACES.find(other => axis && this.view[other] === axis);
    if (former) this.view[former] = this.view[place];
    this.view[place] = axis;
  }

  unplacedAxes() { return this.axes.map(axis => axis.name).filter(name => !PLACES.some(place => this.view[place] === name)); }
  fillRows() { this.view.rows ||= this.unplacedAxes().at(-1) ?? ''; }

  choose(name, value) {
    if (PLACES.includes(name)) this.place(name, value);
    else this.view[name] = value;
    this.fillRows();
    if (!this.view.steps && this.selected?.isOtherStep) this.view.cell = '';

    this.keepAddress();
    this.draw();
    if (PLACES.includes(name)) this.part('.panels').scrollTo(0, 0);
  }

  // groups divides some cells by their values on some axes, of which the first is the outermost.
  groups(cells, axes) {
    const byValues = new Map();
    for (const cell of cells) {
      const values = axes.map(a => cell.at[a]).join();
      if (!byValues.has(values)) byValues.set(values, []);
      byValues.get(values).push(cell);
    }
    return [...byValues.values()].sort(([p], [q]) => axes.map(a => p.at[a] - q.at[a]).find(Boolean) ?? 0);
  }

  label(axis, cell) { return this.axes[axis].labels[cell.at[axis]]; }

  draw() {
    for (const control of this.root.querySelectorAll('.selectors [name]')) {
      if (control.type === 'checkbox') control.checked = Boolean(this.view.steps);
      else control.value = this.view[control.name];
    }

    // All panels have the same rows and columns, so that they compare at a glance.
    const positions = names => names.filter(Boolean).map(name => this.axisAt(name));
    const cells = this.cells.filter(cell => this.view.steps || !cell.isOtherStep);
    const [across, down, apart] = [[this.view.columns], [...this.unplacedAxes(), this.view.rows], [this.view.panels]].map(positions);
    const examples = axes => this.groups(cells, axes).map(([first]) => first);
    const layout = {across, down, apart, columns: examples(across), rows: examples(down)};
    this.part('.panels').classList.toggle('long', cells.length > MOST_UNSCROLLED_CELLS);
    this.part('.panels').classList.toggle('wide', layout.columns.length > MOST_UNSCROLLED_COLUMNS);
    this.part('.panels').replaceChildren(...this.groups(cells, apart).map(panel => this.panelOf(panel, layout)));

    const legend = this.part('.legend');
    legend.replaceChildren();
    for (const entry of [...this.data.figures[this.figureAt].legend ?? [], this.data.remark].filter(Boolean)) add(legend, 'small', entry);
    this.showSelection();
  }

  panelOf(cells, {across, down, apart, columns, rows}) {
    const figure = this.data.figures[this.figureAt], table = document.createElement('table');
    const titles = apart.map(a => `${this.axes[a].title}: ${this.label(a, cells[0])}`);
    Object.assign(table, {role: 'grid', ariaLabel: [figure.title, ...titles].join(', ')});

    // A caption would scroll away from a long panel.
    const head = add(table, 'thead');
    for (const title of titles) Object.assign(add(add(head, 'tr'), 'th', title), {colSpan: down.length + columns.length, className: 'title'});
    for (const a of across) {
      const row = add(head, 'tr');
      if (down.length) add(row, 'td').colSpan = down.length;
      Object.assign(add(row, 'th', this.axes[a].title), {colSpan: columns.length, className: 'axis'});
    }
    const headings = add(head, 'tr');
    down.forEach(a => Object.assign(add(headings, 'th', this.axes[a].title), {scope: 'col', className: 'axis of-rows'}));
    columns.forEach(column => add(headings, 'th', across.length ? this.label(across[0], column) : figure.title).scope = 'col');

    const placeOf = (row, column) => [...down.map(a => row.at[a]), ...across.map(a => column.at[a])].join();
    const byPlace = new Map(cells.map(cell => [placeOf(cell, cell), cell])), body = add(table, 'tbody');
    rows.forEach((example, y) => {
      const row = add(body, 'tr');
      down.forEach((a, depth) => {
        const repeats = y > 0 && down.slice(0, depth + 1).every(outer => example.at[outer] === rows[y - 1].at[outer]);
        Object.assign(add(row, 'th', this.label(a, example)), {scope: 'row', className: repeats ? 'repeated' : ''});
      });
      columns.forEach(column => this.addCell(row, byPlace.get(placeOf(example, column))));
    });

    this.makeTabStop(table.querySelector(`[data-cell="${this.selected?.index}"]`) ?? table.querySelector('[data-cell]'));
    return table;
  }

  // addCell leaves a blank for a combination that the study excludes.
  addCell(row, cell) {
    const element = add(row, 'td');
    if (!cell) return;

    const at = this.figureAt, {texts, ranges} = this.data.figures[at], text = texts[cell.index];
    element.textContent = (cell.isToday ? `[${text}]` : text) + cell.marks;
    element.title = [cell.name, ranges[cell.index]].filter(Boolean).join('\n');
    element.tabIndex = -1;
    element.dataset.cell = cell.index;
    element.dataset.shade = this.data.shades[at][cell.index];
    element.classList.toggle('today', cell.isToday);
  }

  // makeTabStop lets Tab stop once in each panel, at the cell that had the focus last.
  makeTabStop(element) {
    if (!element.matches('[data-cell]')) return;
    element.closest('table').querySelector('[tabindex="0"]')?.setAttribute('tabindex', -1);
    element.tabIndex = 0;
  }

  press(event) {
    const from = event.target.closest('[data-cell]');
    if (!from || event.altKey || event.ctrlKey || event.metaKey) return;

    const inRow = [...from.parentNode.querySelectorAll('[data-cell]')];
    if (event.key === 'Enter' || event.key === ' ') this.select(from);
    else if (event.key === 'Home') inRow[0].focus();
    else if (event.key === 'End') inRow.at(-1).focus();
    else if (event.key in ARROWS) this.neighbour(from, ...ARROWS[event.key])?.focus();
    else return;
    event.preventDefault();
  }

  // neighbour steps over blanks. It returns nothing at the edge of a panel.
  neighbour(from, down, right) {
    const {rows} = from.closest('table');
    let element = from;
    do element = rows[element.parentNode.rowIndex + down]?.cells[element.cellIndex + right];
    while (element && !element.matches('[data-cell]'));
    return element;
  }

  select(element) {
    if (!element) return;
    this.view.cell = this.cells[element.dataset.cell].key;
    this.keepAddress();
    this.showSelection();
  }

  showSelection() {
    const cell = this.selected;
    for (const element of this.root.querySelectorAll('[data-cell]')) element.ariaSelected = Number(element.dataset.cell) === cell?.index;
    this.fillShortTable(cell);

    const details = this.part('.selection');
    details.replaceChildren();
    if (!cell) {
      add(details, 'p', 'Select a cell for its figures, its caveats and its command: click it, or use the arrows and Enter.').className = 'muted';
      return;
    }

    add(details, 'h3', 'Selected: ' + cell.name);
    if (cell.caveats) {
      const list = Object.assign(add(details, 'ul'), {className: 'notices', ariaLabel: 'Caveats of the selected cell'});
      cell.caveats.forEach(caveat => add(list, 'li', caveat));
    }
    add(details, 'p', this.rangesOf(cell)).className = 'ranges';
    add(details, 'p', cell.onRepetition);
    const commands = this.data.commands[cell.index];
    if (commands) this.addCommands(details, commands);
  }

  addCommands(details, commands) {
    const text = add(details, 'pre', commands);
    const button = add(details, 'button', 'Copy the command');
    button.className = 'screen';
    button.onclick = async () => {
      getSelection().selectAllChildren(text); // the reader can then copy it, where a browser denies the page its clipboard
      await navigator.clipboard?.writeText(commands).then(() => button.textContent = 'Copied', () => {});
    };
  }

  // rangesOf covers the figures of the short table, and the chosen one.
  rangesOf({basis, index}) {
    if (!basis) return 'It has run once, so its figures have no range.';

    const isShown = ({name, title}) => name === this.view.figure || this.data.headings.some(heading => heading === name || heading === title);
    const ranges = this.data.figures.filter(f => isShown(f) && f.ranges[index]).map(f => `${f.title} ${f.ranges[index]}`);
    return ranges.length ? `Range over its ${basis}: ${ranges.join('; ')}.` : `These figures read the same in its ${basis}.`;
  }

  fillShortTable(cell) {
    const {headings, shortRows, marksAdvice} = this.data, table = this.part('.short');
    const isSelected = row => row.key === cell?.key;
    const rows = !cell || shortRows.some(isSelected) ? shortRows : [...shortRows, cell];
    table.replaceChildren();
    table.style.setProperty('--figures', Math.ceil(headings.length / Math.ceil(headings.length / MOST_FIGURES_ON_A_LINE)));

    const head = add(add(table, 'thead'), 'tr');
    rows[0].labels.forEach(() => add(head, 'th'));
    headings.forEach(heading => add(head, 'th', heading).className = 'number');

    const body = add(table, 'tbody');
    for (const row of rows) {
      const line = Object.assign(add(body, 'tr'), {ariaCurrent: isSelected(row)});
      row.labels.forEach(label => add(line, 'th', label).scope = 'row');
      if (row.advised && marksAdvice) line.lastChild.append(' *');
      row.figures.forEach(text => add(line, 'td', text));
    }
  }
}
