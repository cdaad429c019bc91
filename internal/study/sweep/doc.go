// Package sweep has the stored result of a sweep, and its answer. A sweep runs a scenario under every combination of a
// study's axes. Package runner makes those runs, and this package starts no simulation.
//
// [Read] returns a [Sweep], the index of a finished folder. It has a [Cell] for each run of one policy.
//
// A [Space] has a [Setup] for each combination of values, with all its seeds, and knows no verdict. A [Review] adds the
// answer to that space, in these steps:
//
//  1. Each axis has a [Role], by what differs between its cells: size, demand, network or choice.
//  2. The file verdict_*.go of that role judges the axis, while the other axes keep today's values. Several sizes are
//     judged together, as are several settings.
//  3. whatif.go sets a change that nobody chooses, such as an outage, against today. If no cell has
//     today's cluster, the runner has simulated it as the [Baseline].
//  4. grid.go lays the setups of several axes out, and names.go names them.
//  5. The files brief*.go only put the result into words and tables.
//
// # Files
//
// Begin with index.go for the stored result, and with space.go and review.go for the answer.
//
//   - The folder: folder.go names and writes its files. index.go and indexjson.go have sweep.json, and hive.go has the
//     data set. results.go and table.go write the rows, with the figures of means.go, and rows_parquet.go those of the answer.
//   - What the runner stores beside the cells: today.go and baseline.go have today's cluster, packing.go the packed rows,
//     recommend.go the recommended changes, and estimate.go the real waits to expect. hopeless.go explains the cells that
//     were stopped for a hopeless timeout.
//   - Figures: points.go joins the cells that differ only in their seed, and spread.go sums them up. period.go gives
//     all cells one period, named.go adds the metrics of groups, and measure.go is the source of every figure in a
//     table or chart.
//   - The finding on a study's metric: finding.go. steps.go finds the steps at each setting.
//   - Verdicts: dimension.go and role.go describe an axis, and verdict.go and the verdict_*.go files judge it.
//     purchase.go orders the sizes, and says which suffices. alternative.go and worth.go set changes of the scheduler
//     against nodes, and whatif.go and cap.go give the effects of what-ifs. excess.go warns of chosen quotas that
//     exceed the cluster. listed.go narrows a purchase to today's scheduler, of those that a dump lists.
//   - The answer: headline.go chooses what leads, asked.go adds a named metric, and refusal.go words a refused
//     purchase. names.go names the cells, and models.go describes GPU models and tiers. notes.go, loops.go, unused.go and
//     quotas.go have the caveats. brief.go and the brief_*.go files fill the screen, and ruling.go the key answer.
//   - Grids: grid.go lays one out, grid_places.go places the setups, and grid_cells.go says what each shows.
//     grid_table.go makes the table under it, and grid_page.go the data of the page.
//   - Slides: slides.go has what the deck needs beyond the brief.
//   - Charts: drawn.go, drawn_grid.go and drawn_names.go have what only they need.
package sweep
