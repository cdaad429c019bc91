// A snapshot is the present view of a timeline as one picture. It copies the panels' own canvases, and
// adds the words that the page has around them. Its width is fixed, so that a phone saves the same picture.
const SNAPSHOT = {width: 1200, margin: 24, scale: 2, heightOfPanels: 432}; // three panels fit a slide
const TEXT_STYLES = {
  title: {font: '600 20px system-ui, sans-serif', fillStyle: '#1b1f24', height: 28},
  name: {font: '600 17px system-ui, sans-serif', fillStyle: '#1b1f24', height: 28},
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

  picture(canvas, height) {
    this.pen.drawImage(canvas, 0, this.y, SNAPSHOT.width, height);
    this.newLine(height + 4);
  }
}

function fillSheet(sheet, timeline) {
  const {title, name, plain, small} = TEXT_STYLES;
  const textOf = selector => document.querySelector(selector)?.textContent.trim();
  sheet.paragraph(textOf('h1'), title);
  sheet.paragraph([...document.querySelectorAll('.outcome')].map(p => p.textContent).join(' '), plain);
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
  const caption = [textOf('header p.muted'), textOf('#timeline-notes'),
    rack && `Only ${rack} is shown.`, search && `The jobs that match "${search}" are highlighted.`,
    timeline.data.qualifications];
  sheet.paragraph(caption.filter(Boolean).join(' '), small);
  return sheet;
}

function saveSnapshot(timeline) {
  timeline.panels.forEach(panel => panel.draw(SNAPSHOT.width, SNAPSHOT.heightOfPanels / timeline.panels.length));
  const height = fillSheet(new Sheet(0), timeline).y; // a canvas cannot grow, so the first pass only measures
  const {canvas} = fillSheet(new Sheet(height), timeline);
  timeline.draw();

  Object.assign(document.createElement('a'), {download: 'timeline.png', href: canvas.toDataURL('image/png')}).click();
}

