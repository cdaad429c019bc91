// Package policies is the registry of scheduling policies. A policy pairs an Admitter, which admits
// jobs, with a Binder, which places pods. The built-in policies configure the packages kueue and
// kubescheduler from their parameters. A [Declaration] drives listing, validation and completion,
// and [Register] adds one from another module.
package policies
