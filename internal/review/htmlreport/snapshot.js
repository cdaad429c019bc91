// A snapshot is the present view of a timeline as one picture. It copies the panels' own canvases, and
// adds the words that the page has around them. Its width is fixed, so that a phone saves the same picture.
const SNAPSHOT = {width: 1200, margin: 24, scale: 2, heightOfPanels: 432}; // three panels fit a slide
const TEXT_STYLES = {
  title: {font: '600 20px system-ui, sans-serif', fillStyle: '#1b1f24', height: 28},
  name: {font: '600 17px system-ui, sans-serif', fillStyle: '#1b1f24', height: 28},
  cell: {font: '16px system-ui, sans-serif', fillStyle: '#1b1f24'},
  plain: {font: '14px system-ui, sans-serif', fillStyle: '#57606a', height: 22},
  small: {font: '12px system-ui, sans-serif', fillStyle: '#57606a', height: 18},
};

// Sheet sets words and pictures from left to right and from top to bottom.
class Sheet {
  constructor(height) {
    const {width, margin, scale} = SNAPSHOT;
    this.canvas = document.createElement('canvas');
    this.canvas.width = (width + 2 * margin) * scale;
    this.canvas.height = (height + 2 * margin) * scale;
    this.pen = this.canvas.getContext('2d');
    this.pen.fillStyle = '#fff';
    this.pen.fillRect(0, 0, this.canvas.width, this.canvas.height);
    this.pen.scale(scale, scale);
    this.pen.translate(margin, margin);
    this.x = 0;
    this.y = 0; // the bottom of the present line
  }

  newLine(height) {
    this.x = 0;
    this.y += height;
  }

  // write continues the present line, and wraps between words.
  write(text, {font, fillStyle, height}) {
    Object.assign(this.pen, {font, fillStyle});
    for (const word of text.split(' ')) {
      const {width} = this.pen.measureText(word + ' ');
      if (this.x > 0 && this.x + width > SNAPSHOT.width) this.newLine(height);
      this.pen.fillText(word, this.x, this.y - 7, SNAPSHOT.width);
      this.x += width;
    }
    this.x += 12;
  }

  paragraph(text, style) {
    if (!text) return;
    this.newLine(style.height);
    this.write(text, style);
  }

  swatch(colour) {
    Object.assign(this.pen, {fillStyle: colour, strokeStyle: '#999'});
    this.pen.fillRect(this.x, this.y - 18, 12, 12);
    this.pen.strokeRect(this.x, this.y - 18, 12, 12);
    this.x += 18;
  }

  // tables copies the words and the shades of the panels of a sweep, with as many side by side as fit. It sets the widths anew,
  // since a phone wraps the headings.
  tables(panels, {font, fillStyle}) {
    const {pen} = this, height = 40, gap = 32, widths = [];
    const placed = panels.map(({rows}) => [...rows].map(({cells}) => {
      let next = 0;
      return [...cells].map(cell => ({cell, from: next, to: next += cell.colSpan}));
    }));
    pen.font = font;
    for (const {cell, from, to} of placed.flat(2)) {
      widths[from] = Math.max(widths[from] ?? 70, to === from + 1 ? pen.measureText(cell.textContent).width + 20 : 0);
    }
    const sum = (from, to) => widths.slice(from, to).reduce((total, width) => total + width, 0);
    const fitting = Math.max(1, Math.floor((SNAPSHOT.width + gap) / (sum(0) + gap)));
    const abreast = Math.ceil(panels.length / Math.ceil(panels.length / fitting)); // four panels stand two and two, and not three and one
    const step = (SNAPSHOT.width + gap) / abreast, scale = (step - gap) / sum(0);

    pen.textAlign = 'center';
    placed.forEach((rows, at) => {
      rows.forEach((cells, row) => {
        for (const {cell, from, to} of cells.filter(({cell}) => !cell.matches('.repeated'))) {
          const x = at % abreast * step + scale * sum(0, from), y = this.y + row * height, width = scale * sum(from, to);
          const {backgroundColor, color} = getComputedStyle(cell), isShaded = cell.dataset.shade >= 0;
          pen.fillStyle = isShaded ? backgroundColor : '#fff';
          pen.fillRect(x, y, width - 2, height - 2);
          pen.fillStyle = isShaded ? color : fillStyle;
          pen.fillText(cell.textContent, x + width / 2, y + height - 15, width);
        }
      });
      if ((at + 1) % abreast === 0 || at + 1 === placed.length) this.newLine(rows.length * height);
    });
    pen.textAlign = 'left';
  }

  picture(canvas, height) {
    this.pen.drawImage(canvas, 0, this.y, SNAPSHOT.width, height);
    this.newLine(height + 4);
  }
}

const textOf = selector => [...document.querySelectorAll(selector)].map(element => element.textContent.trim()).join(' ');

function writeHeadline(sheet) {
  const title = textOf('h1'), sentences = [...document.querySelectorAll('.outcome')].map(sentence => sentence.textContent);
  sheet.paragraph(title, TEXT_STYLES.title);
  sheet.paragraph(sentences.filter(sentence => !title.includes(sentence)).join(' '), TEXT_STYLES.plain);
}

function fillSheet(sheet, timeline) {
  const {name, plain, small} = TEXT_STYLES;
  writeHeadline(sheet);
  sheet.paragraph(textOf('#look-for'), plain);

  sheet.newLine(plain.height + 4);
  for (const [state, colour] of timeline.legend) {
    sheet.swatch(colour);
    sheet.write(state, plain);
  }

  for (const panel of timeline.panels) {
    sheet.newLine(6);
    sheet.paragraph(panel.name, name);
    sheet.write(panel.note.textContent, plain);
    sheet.picture(panel.canvas, panel.height + AXIS);
  }

  const rack = byId('rack').value, search = byId('search').value;
  const caption = [document.querySelector('header p.muted')?.textContent, textOf('#timeline-notes'),
    rack && `Only ${rack} is shown.`, search && `The jobs that match "${search}" are highlighted.`,
    timeline.data.qualifications];
  sheet.paragraph(caption.filter(Boolean).join(' '), small);
  return sheet;
}

// save downloads what a function puts on a sheet. A canvas cannot grow, so a first pass only measures.
function save(download, fill) {
  const {canvas} = fill(new Sheet(fill(new Sheet(0)).y));
  Object.assign(document.createElement('a'), {download, href: canvas.toDataURL('image/png')}).click();
}

function saveSnapshot(timeline) {
  timeline.panels.forEach(panel => panel.draw(SNAPSHOT.width, SNAPSHOT.heightOfPanels / timeline.panels.length));
  save('timeline.png', sheet => fillSheet(sheet, timeline));
  timeline.draw();
}

// saveGrid saves the grid of a sweep as its reader has arranged it.
function saveGrid(grid) {
  const {name, cell, small} = TEXT_STYLES, {style} = document.documentElement;
  style.colorScheme = 'light'; // the sheet is white, and so takes the shades of a light page
  save('grid.png', sheet => {
    writeHeadline(sheet);
    sheet.newLine(8);
    sheet.paragraph(grid.data.figures[grid.figureAt].title, name);
    sheet.tables([...grid.root.querySelectorAll('.panels table')], cell);
    sheet.newLine(small.height + 4);
    for (const entry of grid.root.querySelectorAll('.legend small')) sheet.write(entry.textContent, small);
    sheet.paragraph([document.querySelector('header p.muted')?.textContent, textOf('[aria-label=Caveats] li')].join(' '), small);
    return sheet;
  });
  style.colorScheme = '';
}

