// Package plots builds charts from stored runs and sweeps. Each [Kind] reads the columns it needs,
// states its finding in the title, and gives method and omissions in the caption. Quantiles and
// the measurement window follow docs/concepts/measurement.md. Package figure does the drawing.
//
// # Files
//
// Begin with plots.go, which has the kinds, and with requeues.go, which is a short example of one.
//
//   - Input: open.go reads the folders, jobs.go the table of jobs, and timeline.go the values over time. runs.go
//     names and orders the runs as their answer does, and sweep.go applies --where.
//   - Parts of every chart: chart.go has a chart as a page shows it, finding.go words the titles that compare rows,
//     styles.go gives a policy its colour, and format.go has the formats of ticks.
//   - The summary of runs: summary.go draws it, and effect.go a what-if beside today.
//   - Details of runs: accounts.go has the GPU time, cdf.go and cutoff.go the waits, and groups.go those of each
//     size, tenant and GPU model. slowdown.go, requeues.go and fragmentation.go draw those figures.
//   - Demand and teams: demand.go and demand_models.go set the demand against the capacity, demand_finding.go words
//     the result, and outage.go marks an outage. teams.go and teams_finding.go say who uses the cluster and who
//     waits, and teams_waits.go takes the waits from the log or the replay. pair.go chooses the two rows of both.
//   - Sweeps: drawing.go chooses the figure and the axes for curve.go, heat.go and frontier.go. review.go arranges
//     the setups of a review, summary_sweep.go and heat_summary.go draw their side effects, and sweep_files.go has
//     the two charts that a sweep stores.
//   - Sizes: sizes.go has the one chart of a wait against the size, which sizes_sweep.go, sizes_search.go and
//     sizes_plan.go fill in. plan_charts.go has the further charts of a plan, and schedule.go the nodes by month.
//   - Slides: slide.go words a chart that stands alone. Package deck joins charts into the story of a review.
package plots
