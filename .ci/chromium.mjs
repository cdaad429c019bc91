// Checks the pages that .ci/chromium wrote.
import assert from 'node:assert/strict';
import {execFileSync, execSync} from 'node:child_process';
import {readFileSync} from 'node:fs';
import {createRequire} from 'node:module';
import {pathToFileURL} from 'node:url';
import {checkAdvisedGrid, checkSmallGrid, checkGrid} from './chromium-grid.mjs';
import {shows} from './shows.mjs';

const [executablePath, dir, pictures] = process.argv.slice(2);
const {chromium} = createRequire(dir + '/')('playwright-core');
const json = name => JSON.parse(readFileSync(`${dir}/${name}.json`));

// rowsOf returns the cells of a table without their small print.
const rowsOf = table => table.evaluate(t => [...t.rows].map(r => [...r.cells].map(c => c.firstChild?.textContent ?? '')));

function costOf(cost, label) {
  const key = label.replace(' in all', '').replace(', ', '_');
  return cost[key] ?? cost.wasted_by_cause[key] ?? cost.unproductive_by_cause[key];
}

// showsMetric expects the lower bound of a value that until cut off.
function showsMetric(text, metrics, name) {
  const bound = metrics[name + '.at_least'];
  assert.equal(text.startsWith('at least '), bound !== undefined, `${name} reads ${text}`);
  shows(text, bound ?? metrics[name]);
}

// A page calls the policies by their names, and JSON by their labels.
const labels = {'kube-scheduler': 'per-pod', 'Kueue': 'gang', 'Kueue with topology': 'gang-topology', 'Volcano': 'volcano', 'YuniKorn': 'yunikorn', 'Slurm': 'slurm'};

const sectionOf = (page, title) => page.locator(`details:has(summary:text-is("${title}"))`);
const wholeTable = page => page.locator(':is(header, details:has(.outcome)) table').first(); // that of a demo is not folded

async function checkNumbers(page, {runs, tenants, answer}) {
  const table = async title => (await rowsOf(page.locator(`table:has(caption:text-matches("^${title}"))`))).slice(1);
  // A page leaves out the remedies, which name flags.
  const headline = await page.locator('h1:not(.decision), .outcome').allTextContents();
  assert.equal(headline[0], answer.headline[0]);
  headline.forEach(sentence => assert.ok(answer.headline.includes(sentence), sentence));
  const [headings, ...rows] = await rowsOf(wholeTable(page));
  const rowOf = name => rows.find(([label]) => label.replace(/ \(.*\)| ?[^\w)]+$/g, '') === name);
  answer.rows.forEach(({name, means}) => shows(rowOf(name)[headings.indexOf('job delay')], means.mean_job_delay_seconds));
  assert.equal(await wholeTable(page).locator('tr.marked').count(), answer.rows.filter(row => row.advised).length);
  // The columns of the details say in which order the page has the runs.
  const [[, ...names]] = await rowsOf(page.locator('table:has(caption:text-matches("^outcome"))'));
  const policies = names.map(name => labels[name] ?? name);
  assert.deepEqual(policies.toSorted(), runs.map(run => run.policy).sort());
  runs = policies.map(policy => runs.find(run => run.policy === policy));
  for (const [title, label, name] of [
    ['measurement', 'utilisation', 'window.utilisation'], ['GPU-hours', 'useful', 'window.gpu_hours.useful'],
    ['GPU-hours', 'free, no demand', 'window.gpu_hours.no_demand'], ['waits', 'wait, max', 'wait.max_seconds'],
    ['GPU-hours', 'insufficient', 'window.gpu_hours.blocked_insufficient'], ['outcome', 'makespan', 'makespan_seconds'],
  ]) {
    (await table(title)).find(row => row[0] === label).slice(1).forEach((text, i) => showsMetric(text, runs[i].metrics, name));
  }
  for (const [label, ...cells] of runs[0].cost ? await table('cost of the window') : []) {
    cells.forEach((text, i) => shows(text, costOf(runs[i].cost, label)));
  }
  const keys = {'GPU-hours': 'window.running_gpu_hours', 'share': 'window.share', 'job delay': 'delay.job_seconds',
    'p50 wait': 'wait.p50_seconds', 'p95 wait': 'wait.p95_seconds'};
  let tenant;
  for (const [name, , label, ...cells] of tenants ? await table('by tenant') : []) {
    tenant = name || tenant;
    const groupOf = run => run.groups.find(g => g.kind === 'tenant' && (g.name || '(none)') === tenant);
    cells.forEach((text, i) => showsMetric(text, groupOf(runs[i]).metrics, keys[label]));
  }
}

// heldShare returns how much of the plot of a panel has the colour of held GPUs.
const heldShare = canvas => canvas.evaluate(c => {
  const {data} = c.getContext('2d').getImageData(144, 0, c.width - 144, c.height - 40);
  return data.filter((red, i) => i % 4 === 0 && red > 100 && data[i + 1] < 60).length / (data.length / 4);
});

async function checkTooltipIsOnTop(page) {
  for (const colorScheme of ['dark', 'light']) {
    await page.emulateMedia({colorScheme});
    const onTop = await page.locator('#tooltip').evaluate(tooltip => {
      const {left, top} = tooltip.getBoundingClientRect();
      tooltip.style.pointerEvents = 'auto'; // elementFromPoint would skip it
      const {id, tagName} = document.elementFromPoint(left + 2, top + 2);
      tooltip.style.pointerEvents = '';
      return id || tagName;
    });
    assert.equal(onTop, 'tooltip', `${onTop} hides the tooltip of a ${colorScheme} page`);
  }
}

async function checkTimeline(page) {
  const [perPod, gang] = await page.locator('canvas').all(), period = () => page.textContent('#period');
  assert.ok(Math.abs(await heldShare(perPod) - 7 / 8 * 50 / 90) < 0.02);
  assert.equal(await heldShare(gang), 0);
  await perPod.hover();
  assert.match(await page.textContent('#tooltip'), /7 held, gang incomplete: <\/script><b> \(7 of 8 GPUs, waited 50m, mainly because too few GPUs are free, and job small is in its way\)/);
  await checkTooltipIsOnTop(page);
  await page.click('#zoom-in');
  assert.equal(await period(), '22m30s to 1h7m30s');
  assert.ok(await heldShare(perPod) > 0.7);
  await page.locator('#search').pressSequentially('SMAx');
  await page.keyboard.press('Backspace');
  assert.equal(await page.inputValue('#search'), 'SMA');
  assert.equal(await heldShare(perPod), 0);
  assert.equal(await period(), '22m30s to 1h7m30s', 'a key other than Enter has zoomed');
  await page.keyboard.press('Enter');
  assert.equal(await period(), '0s to 1h6m');
  await page.click('#reset');
  await perPod.dragTo(perPod, {sourcePosition: {x: 300, y: 30}, targetPosition: {x: 600, y: 30}});
  assert.match(await period(), /^1\dm.* to 4\dm/);
  const top = async () => await gang.evaluate(canvas => canvas.getBoundingClientRect().top + scrollY), unselected = await top();
  await perPod.click();
  assert.equal(await top(), unselected, 'a click on a job moves the panels');
  assert.match(await page.textContent('#matches'), /^1 job: <\/script><b>/);
  const clicked = await period();
  await page.keyboard.press('Enter');
  assert.notEqual(await period(), clicked, 'Enter does not zoom to the clicked job');

  await checkTimelineByKeyboard(page);
  await checkTimelineByTouch(page.url());

  await page.locator('#search').fill('SMA');
  const url = page.url();
  await page.goto('about:blank');
  await page.goBack();
  assert.equal(page.url(), url);
  await page.waitForFunction(() => document.body.dataset.ready && Boolean(document.getElementById('search').value) === Boolean(document.getElementById('matches').textContent));
}

async function checkTimelineByKeyboard(page) {
  await page.click('#reset');
  assert.ok(!await page.isVisible('#tooltip'), 'the tooltip outlasts its view');
  await page.focus('#save');
  await page.keyboard.press('Tab');
  const first = await page.innerText('#tooltip');
  await page.keyboard.press('ArrowRight');
  assert.ok(await page.isVisible('#tooltip') && await page.innerText('#tooltip') !== first, 'an arrow does not move');
  await page.keyboard.press('Escape');
  assert.ok(!await page.isVisible('#tooltip'), 'Escape leaves the tooltip');
  const whole = await page.textContent('#period');
  await page.keyboard.press('+');
  assert.notEqual(await page.textContent('#period'), whole);
  await page.keyboard.press('Enter');
  assert.match(await page.textContent('#matches'), /^1 job: /);
}

async function checkTimelineByTouch(url) {
  const phone = await browser.newPage({offline: true, hasTouch: true, viewport: {width: 390, height: 800}});
  await phone.goto(url);
  await phone.locator('canvas').first().tap();
  assert.ok(await phone.isVisible('#tooltip'), 'a tap shows no details');
  assert.match(await phone.textContent('#tooltip'), /7 held, gang incomplete/);
  await phone.close();
}

// checkPrint prints a page as it opens, and finds the title of each slide, chart and panel of its timeline as often as the page has it.
async function checkPrint(page, name) {
  const path = `${pictures ?? dir}/${name}.pdf`, squeezed = text => text.replace(/\s/g, '');
  await page.pdf({path, format: 'A4'});
  const printed = squeezed(execFileSync('pdftotext', ['-raw', path, '-'], {encoding: 'utf8'}));
  const titles = await page.locator('figure > svg:first-child > title, .panel h3').allTextContents();
  assert.ok(titles.length > 0, `${name} has no chart`);
  titles.push(...await page.locator('h1, .slide h2').allTextContents());
  for (const title of titles) {
    const wanted = titles.filter(other => other === title).length, got = printed.split(squeezed(title)).length - 1;
    assert.ok(got >= wanted, `the print of ${name} has ${got} of ${wanted} charts "${title}"`);
  }
}

// smallestText returns the pixels of the smallest type in the visible charts.
const smallestText = page => page.evaluate(() => Math.min(...[...document.querySelectorAll('svg text')].filter(text => text.checkVisibility()).map(text => {
  const {a, b} = text.getScreenCTM();
  return parseFloat(getComputedStyle(text).fontSize) * Math.hypot(a, b);
})));

// checkOrder requires the first slide on the first screen, and then the other slides, the grid, the timeline and the folded details.
// It then unfolds those.
async function checkOrder(page, name) {
  await page.setViewportSize({width: 1280, height: 900});
  const header = await page.locator('header').boundingBox();
  assert.ok(header.y + header.height < 900, `the first slide of ${name} ends at ${header.y + header.height}`);
  const parts = await page.locator('main > :is(div, details)').evaluateAll(all => all.map(part => part.id || part.className || 'folded'));
  assert.match(parts.join(' '), /^(slide )*(grid )?(hosts )?(waits )?(folded ?)+$/);
  for (const link of await page.locator('nav a').all()) assert.equal(await page.locator(await link.getAttribute('href')).count(), 1);

  const titles = await page.locator('svg > title').allTextContents();
  if (['eighth', 'policies'].includes(name)) assert.ok(titles.includes('Demand against capacity'), `${name} has ${titles}`);
  for (const text of await page.locator('header, .slide').allInnerTexts()) assert.doesNotMatch(text, /--\w/);
  assert.equal(await page.locator('section:visible').count(), 0);
  await page.locator('summary').first().press('Enter');
  assert.equal(await page.locator('section:visible').count(), 1);
  await page.locator('details').evaluateAll(all => all.forEach(details => details.open = true));
}

// checkTabOrder requires that Tab leads from the first control of a page to each of the others in turn, so none traps the focus.
async function checkTabOrder(page, name) {
  const stops = await page.evaluateHandle(() => [...document.querySelectorAll('a[href], button, input, select, summary, [tabindex]')]
    .filter(element => element.tabIndex >= 0 && !element.disabled && element.checkVisibility()));
  const labels = await stops.evaluate(all => all.map(element => element.id || element.textContent.slice(0, 40)));
  await stops.evaluate(all => all[0].focus());
  for (let i = 1; i < labels.length; i++) {
    await page.keyboard.press('Tab');
    const reached = await stops.evaluate(all => all.indexOf(document.activeElement));
    assert.equal(reached, i, `Tab does not lead from "${labels[i - 1]}" to "${labels[i]}" in ${name}`);
  }
}

// clashesIn returns the texts of the visible charts that leave their chart or overlap another.
const clashesIn = page => page.evaluate(() => [...document.querySelectorAll('svg')].filter(svg => svg.checkVisibility()).flatMap(svg => {
  const frame = svg.getBoundingClientRect();
  const texts = [...svg.querySelectorAll('text')].filter(text => text.textContent.trim()).map(text => {
    const box = text.getBoundingClientRect(), leading = Math.min(box.width, box.height) / 4;
    return {words: text.textContent, left: box.left + leading, right: box.right - leading, top: box.top + leading, bottom: box.bottom - leading};
  });
  const isCut = a => a.left < frame.left || a.right > frame.right || a.top < frame.top || a.bottom > frame.bottom;
  const overlap = (a, b) => a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
  return texts.filter(a => isCut(a) || texts.some(b => overlap(a, b))).map(a => a.words);
}));

// checkDownload saves the first two slides, and opens each file by itself.
async function checkDownload(page, name) {
  assert.equal(await page.locator('figure > a[download]').count(), await page.locator('figure').count());
  for (const slide of [page.locator('header'), page.locator('.slide').first()]) {
    const [download] = await Promise.all([page.waitForEvent('download'), slide.locator('a[download]').click()]);
    const path = `${dir}/${name}-${download.suggestedFilename()}`;
    await download.saveAs(path);

    const chart = await browser.newPage({offline: true});
    await chart.goto(pathToFileURL(path).href);
    const {title, text} = await chart.evaluate(() => ({title: document.title, text: document.documentElement.textContent}));
    assert.ok(title.startsWith(await slide.locator('h1, h2').textContent()), title);
    for (const figure of await slide.locator('.bars dd').allTextContents()) assert.ok(text.includes(figure), `the file lacks the bar of ${figure}`);
    assert.doesNotMatch(text, /--\w/);
    assert.deepEqual(await clashesIn(chart), []);
    await chart.close();
  }
}

// saveTimeline presses the button, and returns the size of the file and its share of held GPUs.
async function saveTimeline(page, path) {
  const [download] = await Promise.all([page.waitForEvent('download'), page.click('#save')]);
  assert.equal(download.suggestedFilename(), 'timeline.png');
  await download.saveAs(path);

  const canvas = await page.evaluateHandle(async png => {
    const image = Object.assign(new Image(), {src: 'data:image/png;base64,' + png});
    await image.decode();
    const copy = Object.assign(document.createElement('canvas'), {width: image.width, height: image.height});
    copy.getContext('2d').drawImage(image, 0, 0);
    return copy;
  }, readFileSync(path, 'base64'));
  return {...await canvas.evaluate(({width, height}) => ({width, height})), held: await heldShare(canvas)};
}

// checkComparedTimeline requires the panels in the order of the whole table, and saves them.
async function checkComparedTimeline(page, name) {
  assert.match(await page.textContent('#look-for'), /red.*kube-scheduler/);
  const unmarked = label => label.match(/^[\w+ -]*/)[0].trim(); // a panel spells out the marks of its row
  const headings = await page.locator('.panel h3').evaluateAll(all => all.map(heading => heading.firstChild.textContent));
  const panels = headings.map(unmarked);
  const rows = (await rowsOf(wholeTable(page))).map(row => unmarked(row[0]));
  assert.deepEqual(panels, [...new Set(rows)].filter(row => panels.includes(row)));

  const whole = await saveTimeline(page, `${pictures ?? dir}/${name}-timeline.png`);
  assert.ok(whole.width > whole.height, `the picture of ${name} does not fit a slide`);

  // The picture is that of the present view, in which a search fades all other jobs. Only the legend stays red.
  await page.locator('#search').pressSequentially('no such job');
  const faded = await saveTimeline(page, `${dir}/faded.png`);
  assert.ok(faded.held > 0 && whole.held > 3 * faded.held, `${name} has ${whole.held} of red, and ${faded.held} when faded`);
}

// checkFocusBelowToolbar goes from the last panel back to the first, which the sticky toolbar must not cover.
async function checkFocusBelowToolbar(page) {
  await page.setViewportSize({width: 390, height: 700});
  const panels = page.locator('canvas');
  await panels.last().focus();
  for (let left = await panels.count() - 1; left > 0; left--) await page.keyboard.press('Shift+Tab');
  const toolbar = await page.locator('.toolbar').boundingBox(), first = await panels.first().boundingBox();
  assert.ok(first.y >= toolbar.y + toolbar.height, `the toolbar covers ${toolbar.y + toolbar.height - first.y} pixels of the panel`);
  await page.setViewportSize({width: 1280, height: 900});
}

// checkTooltipOnPhone taps a free host at the right and then a held one, whose longer text would widen a phone's page.
async function checkTooltipOnPhone(name) {
  const phone = await browser.newPage({offline: true, viewport: {width: 390, height: 700}, isMobile: true, hasTouch: true});
  await phone.goto(pathToFileURL(`${dir}/${name}.html`).href);
  await phone.waitForSelector('[data-ready]');
  const panel = phone.locator('canvas').last(), {width, height} = await panel.boundingBox();
  for (const [x, y] of [[0.97, 0.7], [0.83, 0.1]]) {
    await panel.tap({position: {x: x * width, y: y * height}});
    const tooltip = await phone.locator('#tooltip').boundingBox();
    assert.ok(tooltip.x + tooltip.width <= 390, `the tooltip ends at ${tooltip.x + tooltip.width}`);
  }
  await phone.close();
}

// checkLongestWait finds the job that waited longest under the first policy, and reads why, as gangplan explain says it.
async function checkLongestWait(page) {
  const [{jobs: [worst]}] = json('worst').runs;
  const [mainReason] = Object.entries(worst.wait_by_reason_ns).sort((a, b) => b[1] - a[1])[0];
  assert.equal(mainReason, 'quota');
  const [, [, job, team, , , , reason]] = await rowsOf(page.locator('#waits table'));
  assert.deepEqual([job, team, reason], [worst.id, worst.queue, 'Its queue lacks quota.']);

  const before = await page.textContent('#period');
  await page.locator('#waits button').first().click();
  assert.notEqual(await page.textContent('#period'), before, 'a click does not zoom to the job');
  assert.match(await page.locator('.panel h3').first().textContent(), new RegExp(`${job} waited .*, mainly because its queue lacks quota`));
  await page.keyboard.press('Enter');
  assert.equal(await page.inputValue('#search'), job, 'Enter selects another job, or none');

  await page.locator('#waits button').nth(1).press('Enter');
  assert.ok(await page.locator('canvas').first().evaluate(canvas => canvas === document.activeElement), 'Enter leaves the focus in the list');

  await page.locator('#search').fill(team);
  assert.match(await page.textContent('#matches'), /^\d{3} jobs/);
  await page.click('#reset');
}

// checkWaitsOnPhone requires each job's number on one line, and its reason within the screen.
async function checkWaitsOnPhone(page, name) {
  const faults = await page.locator('#waits tbody tr').evaluateAll(rows => rows.flatMap(row => {
    const linesOf = element => {
      const range = document.createRange();
      range.selectNodeContents(element);
      return [...range.getClientRects()];
    };
    const job = row.querySelector('button'), reason = linesOf(row.lastElementChild);
    const isInView = reason.length > 0 && reason.every(({left, right}) => left >= 0 && right <= innerWidth);
    return linesOf(job).length === 1 && isInView ? [] : [job.textContent];
  }));
  assert.ok(await page.locator('#waits button').count() > 0, `${name} lists no waits`);
  assert.deepEqual(faults, [], `${name} breaks the numbers of these jobs, or hides their reasons`);
}

// cutTables returns the beginning of each table of the slides or of the answer that hides a column.
const cutTables = page => page.locator(':is(header, .slide, #grid, #waits, details:has(.outcome)) .scroll:visible').evaluateAll(all =>
  all.filter(box => box.scrollWidth > box.clientWidth).map(box => box.innerText.slice(0, 60)));

// checkOneOrder requires the same order of the policies in the timeline, in the list of waits and in the details.
async function checkOneOrder(page) {
  const unmarked = label => label.replace(/ \(.*/, '');
  const panels = await page.locator('.panel h3').evaluateAll(all => all.map(heading => heading.firstChild.textContent));
  assert.deepEqual((await page.locator('#waits .policy').allTextContents()).filter(Boolean), panels);
  const [[, ...columns]] = await rowsOf(page.locator('table:has(caption:text-matches("^outcome"))'));
  assert.deepEqual(columns.map(unmarked), panels.map(unmarked));
}

const checks = {
  waits: checkLongestWait,
  whatif: async page => {
    for (const names of ['.panel h3', '#waits .policy']) assert.match(await page.locator(names).first().textContent(), /\(what-if\)/);
    assert.doesNotMatch(await page.textContent('main'), /what-if \(what-if\)/);
  },
  eighth: async page => {
    const notes = await sectionOf(page, 'All figures and caveats').innerText() + await sectionOf(page, 'Assumptions').innerText();
    assert.equal(notes.match(/(not modelled|lacks the following): <b>volumes/gi).length, 1);
    await checkNumbers(page, json('eighth'));
    await checkTimeline(page);
  },
  policies: page => checkNumbers(page, json('policies')),
  demo: checkComparedTimeline,
  sample: async (page, name) => {
    assert.equal(await page.locator('.panel h3:has-text("Kueue with packing")').count(), 1, 'the recommended row has no panel');
    for (const text of await page.locator('header, .slide, .panel, .outcome, .lines').allTextContents()) assert.doesNotMatch(text, /per-pod|gang-topology|gang with/);
    await checkOneOrder(page);
    await checkFocusBelowToolbar(page);
    await checkComparedTimeline(page, name);
  },
  'seven-of-eight': async (page, name) => {
    assert.match(await page.innerText('header'), /busy for 2h[^]*7 of 8 pods[^]*uses up quota[^]*333/);
    assert.equal(await page.locator('header figure').count(), 0, 'a chart precedes the timeline');
    await page.locator('summary').evaluateAll(all => all.forEach(summary => summary.click()));
    assert.equal((await page.innerText('header')).match(/ignores/g).length, 1);
    await checkComparedTimeline(page, name);
    await checkTooltipOnPhone(name);
    await page.locator('#search').fill('plain');
    assert.match(await page.locator('.panel h3').first().textContent(), /job busy-a is in its way/);
  },
  advised: page => checkAdvisedGrid(page, dir),
  review: async page => {
    assert.equal(await page.locator('h1').count(), 1);
    assert.ok(await page.locator('.slide').count() >= 6);
    assert.match(await page.innerText('[data-kind=further]'), /This chart is from advised/);
    assert.equal(await page.locator('.slide th:text-matches("[*]$")').count(), 1, 'the slides recommend several rows, or none');

    // The first command makes the plan again. The others must run where it did, beside the page.
    const [, ...commands] = await page.locator('details pre').allTextContents();
    assert.ok(commands.some(command => command.includes('gangplan sweep')), 'the sweep has no command');
    execSync(commands[0], {cwd: dir});
    assert.equal(await page.locator('dt:text-is("Match")').count(), 1);
  },
  gone: async page => {
    assert.equal(await page.locator('canvas, #save').count(), 0);
    assert.match(await page.textContent('main'), /need the runs to be repeated.*month\.csv/);
  },
  sweep: page => checkSmallGrid(page, json('sweep')),
  grid: page => checkGrid(page, json('grid'), browser),
  size: async page => assert.match(await page.textContent('body'), /meets the target is 9/),
  proposal: async page => {
    assert.match(await page.innerText('body'), /is yours[^]* needs 16 GPUs/);
    assert.deepEqual((await rowsOf(sectionOf(page, 'What differs').locator('table')))[1], ['cluster.nodes[0].gpus', '8', '16']);
  },
  plan: async page => {
    const {answer, today, cost} = json('plan'), figures = await page.locator('.bars dd').allTextContents();
    assert.equal((await page.locator('h1:not(.decision), .outcome').allTextContents()).join(' '), answer.headline.join(' '));
    shows(figures[0].replace(/ ([mhd])\w+/, '$1'), today.recorded_seconds);
    if (cost.of_30_days > 0) assert.ok((await page.innerText('.points')).includes(`${cost.of_30_days.toLocaleString('en-US')} USD`));
    await page.reload(); // which folds the details
    assert.ok((await page.pdf({format: 'A4'})).toString('latin1').match(/\/Type \/Page\b/g).length <= 8, 'more than eight sheets');
  },
  old: async page => assert.match(await page.textContent('main'), /stored without its scenario/),
};

const browser = await chromium.launch({executablePath, args: ['--disable-gpu', '--disable-quic', '--no-first-run',
  '--disable-background-networking', '--disable-component-update', '--disable-sync']});
try {
  for (const [name, check] of Object.entries(checks)) {
    const page = await browser.newPage({offline: true}), url = pathToFileURL(`${dir}/${name}.html`).href, problems = [];
    page.on('console', message => message.type() === 'error' && problems.push(message.text()));
    page.on('pageerror', error => problems.push(error.message));
    page.on('request', request => request.url().split('#')[0] !== url && problems.push('request: ' + request.url()));
    await page.goto(url);
    const ready = await page.locator('script').count() ? '[data-ready]' : 'h1'; // only a grid or a timeline needs a script
    await page.waitForSelector(ready).finally(() => assert.deepEqual(problems, []));
    await checkPrint(page, name);
    if (name !== 'seven-of-eight') await checkOrder(page, name);
    for (const width of [390, 1280]) {
      await page.setViewportSize({width, height: 900});
      assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${name} is wider than ${width}`);
      assert.deepEqual(await clashesIn(page), []);
      if (['sample', 'waits', 'whatif', 'advised', 'review', 'plan'].includes(name)) assert.deepEqual(await cutTables(page), [], `${name} at ${width}`);
      if (['sample', 'waits', 'whatif'].includes(name)) await checkWaitsOnPhone(page, name);
      assert.ok(await smallestText(page) >= 9, `a chart of ${name} has type of ${await smallestText(page)} pixels at ${width}`);
      const cells = await page.locator('th:visible, td:visible').evaluateAll(all => all.map(cell => parseFloat(getComputedStyle(cell).fontSize)));
      assert.ok(cells.every(pixels => pixels >= 10), `a table of ${name} has type of ${Math.min(...cells)} pixels at ${width}`);
      if (pictures) await page.screenshot({path: `${pictures}/${name}-${width}.png`, fullPage: true});
    }
    await check(page, name);
    await checkTabOrder(page, name);
    if (['eighth', 'plan'].includes(name)) await checkDownload(page, name);
    assert.equal(await page.locator('b').count(), 0, 'a name became markup');
    assert.deepEqual(problems, []);
    await page.close();
    console.log(`chromium: ${name} ok`);
  }
} finally {
  await browser.close();
}
