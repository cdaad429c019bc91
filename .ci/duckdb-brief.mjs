// Runs the study of the guide on sweeps, and compares the guide's query with the table of its answer.
// Arguments: the npm prefix that has DuckDB, the guide, and a scratch folder that has gangplan.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join, resolve } from 'node:path'
import { shows } from './shows.mjs'

const [modules, guide, dir] = process.argv.slice(2)
const { DuckDBInstance } = createRequire(join(resolve(modules), 'x'))('@duckdb/node-api')
const blocks = [...readFileSync(guide, 'utf8').matchAll(/```\w+\n([^`]*)```/g)].map((match) => match[1])

// With a second replay, the released columns would give other figures.
process.chdir(dir)
writeFileSync('timeout.yaml', blocks.find((block) => block.includes('kind: Study')))
const gangplan = (line) => execFileSync('./gangplan', line.split(' '), { encoding: 'utf8' })
gangplan('sweep -f timeout.yaml --replays 2 --plots=false --out results')

// tableOfBrief returns the cells of each row by their headings, in the order of the query.
function tableOfBrief() {
  const [firstTable] = gangplan('sweep show results -o markdown').match(/(^\|.*\n)+/m)
  const [header, , ...rows] = firstTable.trim().split('\n').map((line) => line.split('|').slice(1, -1).map((cell) => cell.trim()))
  const axes = ['policy', 'timeout', 'load']
  assert.deepEqual(header.slice(0, axes.length), axes)

  // The table leaves out a value of an axis that repeats the one above.
  rows.forEach((row, i) => axes.forEach((_, axis) => (row[axis] ||= rows[i - 1][axis])))
  return rows.map((row) => Object.fromEntries(header.map((heading, i) => [heading, row[i]])))
}

const db = await (await DuckDBInstance.create()).connect()
const queried = (await db.runAndReadAll(blocks.find((block) => block.includes('mean_')))).getRowObjectsJson()

// The study's `until` cuts off the p95 wait of some replays, which leaves their cells without a mean.
const columns = {
  'work delay': 'mean_work_delay_seconds',
  'job delay': 'mean_job_delay_seconds',
  'undone GPU-h': 'undone',
  'idle GPU-h': 'mean_idle_gpu_hours',
  'requeues': 'mean_requeues',
}
const rows = tableOfBrief().filter((row) => !row.policy.endsWith(' with packing')) // which is no cell
assert.equal(rows.length, queried.length)
for (const [i, row] of rows.entries()) {
  for (const [heading, column] of Object.entries(columns)) {
    if (row[heading] === 'undone') assert.ok(queried[i].undone > 0)
    else shows(row[heading], queried[i][column])
  }
}
console.log(`duckdb: the query of the guide gives the ${queried.length} cells of the brief`)
