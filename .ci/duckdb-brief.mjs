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
const markdown = execFileSync('./gangplan', 'sweep -f timeout.yaml --replays 2 --out results -o markdown'.split(' '), { encoding: 'utf8' })
const [header, , ...rows] = markdown.match(/^> \|.*/gm).map((line) => line.split('|').slice(1, -1).map((cell) => cell.trim()))

const db = await (await DuckDBInstance.create()).connect()
const queried = (await db.runAndReadAll(blocks.find((block) => block.includes('mean_')))).getRowObjectsJson()

// The table leaves out a label that repeats the one above. Its packed rows are no cells.
rows.forEach((row, i) => row.forEach((cell, k) => (row[k] = cell || rows[i - 1][k])))
const ofCells = rows.filter((row) => !row[0].includes('packing'))
assert.equal(queried.length, ofCells.length)

// The study's `until` cuts off the p95 wait of some replays, which leaves their cells without a mean.
const columns = {
  'work delay': 'mean_work_delay_seconds',
  'job delay': 'mean_job_delay_seconds',
  'undone GPU-h': 'undone',
  'idle GPU-h': 'mean_idle_gpu_hours',
  'requeues': 'mean_requeues',
}
for (const [i, row] of ofCells.entries()) {
  for (const [heading, column] of Object.entries(columns)) {
    const cell = row[header.indexOf(heading)]
    if (cell === 'undone') assert.ok(queried[i].undone > 0)
    else shows(cell, queried[i][column])
  }
}
console.log(`duckdb: the query of the guide gives the ${ofCells.length} rows of the brief`)
