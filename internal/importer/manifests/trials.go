package manifests

import (
	"fmt"
	"regexp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/importer/kubernetes"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// A trial is what some differences alone do to the import of a version.
type trial struct {
	changesImport bool
	unmodelled    []string // what the import lists as not modelled only with them, or only without them
}

// trials make some differences in today's version, and undo them in the next one.
type trials struct{ forward, backward trial }

// ownName matches the steps of a path whose names a user chooses.
var ownName = regexp.MustCompile(`(queues|flavors|containers)\[[^]]*\]`)

// classOf is equal for differences that are tried together: those of one field in objects of one kind. A trial
// imports all manifests, so one for each difference would take quadratic time.
func (p *pair) classOf(d difference) string {
	o := p.objectOf(d)
	isInstallation := slices.Contains(installationKinds, d.key.kind)
	isScheduler := isInstallation && (schedulerIn(o.body) != "" || holdsConfiguration(o.body))
	class := fmt.Sprint(d.key.group, d.key.kind, ownName.ReplaceAllString(d.path.String(), "$1"), d.before == nil, d.after == nil)
	switch {
	case isScheduler:
		return class + d.key.String()
	case d.key.kind == "ResourceQuota": // one with a scope is not modelled
		return class + scopeOf(o.body)
	case isUnrelatedKind(d.key), isInstallation && !o.mentionsScheduling():
		return "other programs"
	}
	return class
}

func (p *pair) try(class ...difference) trials {
	undone := lists.Map(class, func(d difference) difference { return difference{d.key, d.path, d.after, d.before} })
	return trials{p.tryIn(p.before, class), p.tryIn(p.after, undone)}
}

func (p *pair) tryIn(v *version, class []difference) trial {
	changed, err := p.settingsOf(v.with(class), p.nodes.sample())
	if err != nil {
		return trial{changesImport: true} // the import reads the field together with another one
	}
	was, is := v.sampled.File.NotModelled, changed.File.NotModelled
	onlyInOne := func(what string) bool { return slices.Contains(was, what) != slices.Contains(is, what) }
	return trial{fingerprint(changed) != fingerprint(v.sampled), lists.Filter(slices.Concat(was, is), onlyInOne)}
}

// fingerprint covers all that a scenario takes from the settings.
func fingerprint(s *kubernetes.Settings) string {
	f := *s.File
	f.Cluster, f.NotModelled, f.Facts, f.Assumed = file.Cluster{}, nil, nil, nil
	return fmt.Sprint(f.Fingerprint(), f.Policies)
}
