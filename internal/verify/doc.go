// Package verify holds the conformance suites. They compare gangplan with recordings of Kueue,
// kube-scheduler, SimGrid and ASTRA-sim, with published measurements, and with model-derived
// scenarios.
//
// A [Suite] reads cases from JSON Lines, or from YAML for the scenarios. It runs each through the code that
// simulations use, and returns one [Outcome] per case. A case that needs an unmodelled feature is skipped with a reason.
//
// # Files
//
// Begin with verify.go, which lists the suites. cases.go reads their lines, engine.go runs a case, and recorded.go
// compares an answer with a recording. testdata/conformance/README.md says how each suite was recorded.
//
//   - Single decisions of Kueue: kueue_case.go has their input. kueue_quota.go compares flavors and victims, and
//     kueue_cycle.go and kueue_cycle_run.go whole cycles. kueue_tas.go and the kueue_tas_*.go files compare the
//     search for a topology.
//   - Single decisions of other schedulers: kubescore.go and kubescore_binder.go have kube-scheduler's choice of a
//     node, volcano.go and volcano_case.go a session of Volcano, and yunikorn.go and yunikorn_case.go the steps of
//     YuniKorn.
//   - Whole runs on real control planes: kubescheduler.go and resourcequota.go compare those of the plain
//     kube-scheduler, nativegang.go those of its own gangs, and live.go those that are imported from a dump. slurm.go and slurm_sites.go have those of
//     Slurm.
//   - Timelines: timelines.go runs that suite, whose input is in timelines_scenario.go. timelines_convert.go makes a
//     scenario of it, and timelines_seeds.go tries the seeds.
//     timelines_compare.go compares the outcomes, timelines_times.go the times and timelines_shapes.go the
//     placements. timelines_equivalent.go lets equal jobs change places.
//   - Model-derived scenarios: scenarios.go runs that suite, whose cases are ordinary scenarios. scenario_expect.go
//     compares a whole run, and scenario_state.go one moment of it. scenario_sizing.go compares a search for the
//     fewest nodes, scenario_steady.go a queue with its theory, and scenario_log.go the reading of a log.
//   - Networks: maxmin.go and fluid.go compare contention with SimGrid, and collectives.go an all-reduce with
//     ASTRA-sim. nccl.go and effects.go have the published measurements.
//   - The packing study: fgd.go repeats its runs, and fgd_published.go has its curves.
package verify
