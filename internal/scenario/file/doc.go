// Package file is the format of a scenario: its types, and how they are read, changed and written.
// Package scenario resolves a File into a simulation.
//
// Parse decodes YAML or JSON strictly into a File, which programs can also build directly. File.With
// applies overrides, and File.Text writes a File. Invalid input yields a decode.Errors with positions.
//
// File and its parts define the format. Queues, cohorts and flavors mirror Kueue's API; taints,
// affinity and spread constraints mirror the Kubernetes pod API. The options of a yaml tag are:
//
//	required   the field must be present
//	positive   the value must be above 0
//	signed     the value may be negative
//	ratio      the number may be written as 3:1
//	or=NAME    an alias of the field
//	short      a scalar in place of the mapping sets this field
//	rest       the map receives all undeclared keys
//
// An omitted field is zero or nil and selects the default. TestReference of package scenario
// generates docs/reference/scenario.md and the JSON Schemas from the comments of those types.
// A field comment has the form "meaning; one of a, b; default: x"; only the meaning is required. The first
// listed value is the default unless another is stated.
//
// # Files
//
// Begin with file.go and workload.go, which have most of the format.
//
//   - Further parts of it: queues.go, modelquotas.go, tiers.go, slurm.go, events.go, outage.go, failures.go, rented.go,
//     offers.go, record.go, seen.go, servicequotas.go, userlimits.go and fabricfile.go.
//   - Single values: units.go, values.go, moment.go, runtime.go, shape.go and policyname.go.
//   - Reading: parse.go and document.go read a file, decode.go applies the strict rules, and schema.go and errors.go word
//     what is wrong.
//   - Writing: write.go encodes a File, and relocate.go rewrites its paths for another folder.
//   - Overrides: override.go and override_apply.go apply them. shortnames.go and modelquota_path.go spell out their paths, and
//     quotaholders.go says whose quota one sets. vary.go applies them as what-ifs, rules.go keeps the generated rules in
//     a what-if, and words.go names one.
//   - Packed parameters of policies: packed.go, packed_read.go, packed_write.go and packed_override.go.
//   - What a scenario stands for: logged.go describes the cluster of its log, whatifs.go its what-ifs, guessed.go its
//     guesses, and newcluster.go a cluster that does not exist yet.
package file
