// Checks the grid on the page of a sweep against the sweep's JSON, and against the command of a cell.
import assert from 'node:assert/strict';
import {execSync} from 'node:child_process';
import {readFileSync} from 'node:fs';
import {shows} from './shows.mjs';

const mean = values => values.reduce((sum, v) => sum + v) / values.length;
const withoutMarks = text => text.replace(/[[\]*^!]/g, '');
const textsOf = rows => rows.evaluateAll(all => all.map(row => [...row.cells].map(cell => cell.textContent)));
const choose = async (page, view) => {
  for (const [name, value] of Object.entries(view)) await page.selectOption(`#sweep [name=${name}]`, value);
};

// checkFigures chooses a view of a sweep whose values are in their order, and expects the mean over the seeds in each cell.
async function checkFigures(page, {axes, cells}, view, valueOf) {
  await choose(page, view);
  const [across, down, apart] = [view.columns, view.rows, view.panels].map(name => axes.findIndex(axis => axis.name === name));
  const panels = await page.locator('.panels table').all();
  assert.equal(panels.length, axes[apart]?.values.length ?? 1);

  for (const [z, panel] of panels.entries()) {
    const rows = await textsOf(panel.locator('tbody tr'));
    assert.deepEqual([rows.length, rows[0].length - 1], [axes[down].values.length, axes[across].values.length]);
    rows.forEach(([, ...texts], y) => texts.forEach((text, x) => {
      const seeds = cells.filter(({at}) => at[across] === x && at[down] === y && (at[apart] ?? 0) === z);
      if (/^(deadlock|undone)/.test(text)) assert.ok(seeds.some(cell => cell.verdicts > 0), `a cell without a verdict reads ${text}`);
      else shows(withoutMarks(text), mean(seeds.map(valueOf)));
    }));
  }
}

// checkSmallGrid takes the page of a small sweep of two axes and some seeds.
export async function checkSmallGrid(page, sweep) {
  const [a, b] = sweep.axes.filter(axis => axis.values.length > 1 && axis.name !== 'seed').map(axis => axis.name);
  await checkFigures(page, sweep, {figure: 'requeues', rows: a, columns: b}, cell => cell.means.mean_requeues);
  await checkFigures(page, sweep, {figure: 'window.unused_gpu_hours', rows: b, columns: a}, cell => cell.metrics['window.unused_gpu_hours']);

  await page.locator('[data-cell]').last().click();
  assert.equal((await page.textContent('.selection pre')).match(/gangplan run/g).length, 3, 'each seed has its command');
  await page.reload();
  await page.waitForSelector('.selection pre');
  await page.click('nav [href="#details"]');
  assert.ok(await page.isVisible('.selection pre'), 'a link within the page drops the selection');
}

// checkKeyboard selects the cell in the last row and column of the first panel.
async function checkKeyboard(page) {
  const panel = page.locator('.panels table').first(), last = panel.locator('[data-cell]').last();
  await page.focus('[name=panels]');
  for (const key of ['Tab', 'ArrowDown', 'ArrowDown', 'ArrowDown', 'ArrowRight', 'ArrowRight', 'ArrowUp', 'Space']) await page.keyboard.press(key);
  assert.equal(await panel.locator('tbody tr:nth-child(2) td:last-child').getAttribute('aria-selected'), 'true');

  for (const key of ['ArrowDown', 'Enter']) await page.keyboard.press(key);
  assert.equal(await page.locator('[aria-selected=true]').count(), 1);
  assert.ok(await last.evaluate(cell => cell.matches(':focus-visible[aria-selected=true]') && getComputedStyle(cell).outlineStyle === 'solid'));
}

// checkCommand gives the selected cell's command to a shell in the folder of the first call, and expects the figures of its row.
async function checkCommand(page, cwd) {
  const [headings, ...rows] = await textsOf(page.locator('.short tr'));
  const [selected] = await textsOf(page.locator('.short [aria-current=true]'));
  assert.ok(rows.some(row => row.join().includes('today')) && !selected.join().includes('today'), `the short table has ${rows}`);

  await page.getByRole('button', {name: 'Copy the command'}).press('Enter');
  const command = (await page.evaluate(() => String(getSelection()))).trim();
  const {runs} = JSON.parse(execSync(command + ' -o json', {cwd}));
  assert.equal(runs.length, 1);
  for (const [heading, key] of [['work delay', 'mean_work_delay_seconds'], ['idle GPU-h', 'mean_idle_gpu_hours']]) {
    assert.ok(runs[0].means[key] > 0, `${key} would agree with any other cell's`);
    shows(selected[headings.indexOf(heading)], runs[0].means[key]);
  }
}

// checkAdvisedGrid takes the page of a sweep of sizes with a target, whose last cell has the recommended changes.
export async function checkAdvisedGrid(page, firstCall) {
  assert.match(await page.textContent('header p.muted'), /p95 wait.* at most 6h/);
  for (const cell of await page.locator('[data-cell]').all()) {
    await cell.click();
    assert.match(await page.textContent('.selection pre'), /gangplan run/);
  }
  assert.match(await page.textContent('.selection'), /--changes/);
  await checkCommand(page, firstCall);
}

async function checkAddress(page) {
  const shown = async () => {
    await page.waitForSelector('[data-ready]');
    const choices = await page.locator('#sweep select').evaluateAll(all => all.map(select => select.value));
    return [choices, (await page.innerText('#sweep')).replace('Copied', 'Copy the command'), await page.locator('[aria-selected=true]').count()];
  };
  const chosen = await shown();
  await page.reload();
  assert.deepEqual(await shown(), chosen);

  const [file] = page.url().split('#');
  await page.goto(file);
  const first = await shown();
  assert.notDeepEqual(first, chosen);
  await page.goto(file + '#figure=<b>&columns=%&rows=constructor&cell=__proto__&steps=%00');
  await page.reload();
  assert.deepEqual(await shown(), first);
}

// checkContrast gives one cell every shade in turn.
async function checkContrast(page) {
  for (const colorScheme of ['dark', 'light']) {
    await page.emulateMedia({colorScheme});
    const contrasts = await page.locator('[data-cell]').first().evaluate(cell => Array.from({length: 9}, (_, shade) => {
      const linear = channel => channel <= 0.04045 ? channel / 12.92 : ((channel + 0.055) / 1.055) ** 2.4;
      const luminance = colour => colour.match(/\d+/g).slice(0, 3).reduce((sum, c, i) => sum + [0.2126, 0.7152, 0.0722][i] * linear(c / 255), 0.05);
      cell.dataset.shade = shade;
      const {color, backgroundColor} = getComputedStyle(cell), ratio = luminance(color) / luminance(backgroundColor);
      return Math.max(ratio, 1 / ratio);
    }));
    assert.ok(Math.min(...contrasts) >= 4.5, `the ${colorScheme} shades have the contrasts ${contrasts}`);
  }
}

// savedGrid presses the button, and returns the file.
async function savedGrid(page) {
  const [download] = await Promise.all([page.waitForEvent('download'), page.click('#sweep .save')]);
  assert.equal(download.suggestedFilename(), 'grid.png');
  return readFileSync(await download.path());
}

// checkGrid takes the page of internal/review/htmlreport/testdata/grid.yaml.
export async function checkGrid(page, sweep, browser) {
  const [policy, nodes, start] = sweep.axes.map(axis => axis.name);
  assert.equal(await page.locator('[data-cell]').count(), sweep.cells.length);
  assert.match(await page.innerText('.panels'), /<\/script><b>gang/);
  assert.match(await page.innerText('.panels'), /<\/td><b>slow & late/);

  await checkFigures(page, sweep, {figure: 'idle GPU-h', columns: start, rows: nodes, panels: policy}, cell => cell.means.mean_idle_gpu_hours);
  const saved = await savedGrid(page);
  await page.emulateMedia({colorScheme: 'dark'});
  assert.ok(saved.equals(await savedGrid(page)), 'one view gives another picture on a dark page');
  await page.emulateMedia({colorScheme: 'light'});
  await checkFigures(page, sweep, {figure: 'cost a month', columns: policy, rows: start, panels: nodes}, cell => cell.metrics['gpus.capacity'] * 2 * 720);
  assert.ok(!saved.equals(await savedGrid(page)), 'the saved grid ignores the chosen view');
  await page.locator('[data-cell]').nth(1).click(); // on one node
  assert.match(await page.innerText('.selection'), /<b>gang.*<b>slow[^]*can never finish/);
  assert.equal(await page.locator('b').count(), 0, 'a name became markup');

  await choose(page, {figure: 'job delay', columns: start, rows: nodes, panels: policy});
  await page.locator('[data-cell]').last().click(); // so that Tab finds the first cell of the first panel
  await choose(page, {figure: 'work delay'});
  await checkKeyboard(page);
  await checkCommand(page, process.cwd());
  await checkAddress(page);
  await checkContrast(page);

  await page.emulateMedia({media: 'print'}); // a print has the grid that the reader has chosen
  assert.ok(await page.locator('#sweep .panels').isVisible());
  const plain = await browser.newPage({offline: true, javaScriptEnabled: false});
  await plain.goto(page.url());
  assert.ok(!await plain.isVisible('#sweep'));
  assert.match(await plain.textContent('[data-kind=evidence] figure'), /<b>slow/, 'without a script, no slide has the grid');
  await plain.close();
}
