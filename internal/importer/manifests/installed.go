package manifests

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/importer/kubernetes"
	"github.com/gangplan/gangplan/internal/model/kueueversion"
	"github.com/gangplan/gangplan/internal/model/upstream"
)

// A program has releases that differ in what they reject.
type program struct {
	name string

	// assumed are the candidates if nothing names a release, the newest first. Without any, the rules that depend
	// on a release are left out.
	assumed []string

	// images capture the release in a tag. The first that some container matches decides.
	images []*regexp.Regexp
	prefix string // precedes what they capture

	gates         upstream.Gates // nil if gangplan knows none
	gatesReadUpTo string         // a minor release
}

var (
	kubernetesProgram = &program{name: "Kubernetes"}
	kueueProgram      = &program{name: "Kueue", assumed: []string{kueueversion.Default().Minor, "0.18"}, // package kube reads its image
		gates: upstream.KueueGates, gatesReadUpTo: kueueversion.Newest().Minor}
	volcanoProgram = &program{name: "Volcano", assumed: []string{upstream.Volcano, "1.13"}, images: []*regexp.Regexp{
		regexp.MustCompile(`(?:^|/)vc-webhook-manager:(.+)`),
		regexp.MustCompile(`(?:^|/)vc-(?:scheduler|controller-manager):(.+)`),
	}}
	yunikornProgram = &program{name: "YuniKorn", assumed: []string{upstream.YuniKorn}, images: []*regexp.Regexp{
		regexp.MustCompile(`(?:^|/)yunikorn:(?:scheduler|admission)-(?:plugin-|amd64-|arm64-)*(.+)`),
	}}
	// Release 0.29 of scheduler-plugins is built on Kubernetes 1.29.
	kubeSchedulerProgram = &program{name: "kube-scheduler", prefix: "1.", images: []*regexp.Regexp{
		regexp.MustCompile(`(?:^|/)kube-scheduler:v?[01]\.(\d+\..+)`),
	}, gates: upstream.KubeSchedulerGates, gatesReadUpTo: upstream.NewestKubeScheduler}

	schedulers = []*program{kueueProgram, volcanoProgram, yunikornProgram, kubeSchedulerProgram}
)

// key names a program as flags, charts and package kubernetes do.
func (p *program) key() string { return strings.ToLower(p.name) }

// A release has a major, a minor and perhaps a patch number.
type release []int

var releaseNumber = regexp.MustCompile(`^v?(\d{1,4}(?:\.\d{1,4}){1,2})\b`)

// parseRelease returns nil for a text such as latest.
func parseRelease(tag string) release {
	match := releaseNumber.FindStringSubmatch(tag)
	if match == nil {
		return nil
	}
	return lists.Map(strings.Split(match[1], "."), func(digits string) int {
		n, _ := strconv.Atoi(digits) // the pattern matches only digits
		return n
	})
}

func (r release) String() string { return strings.Join(lists.Map(r, strconv.Itoa), ".") }

// CheckReleases returns an error unless each key is a scheduler, and its value a release.
func CheckReleases(releases map[string]string) error {
	known := lists.Map(schedulers, (*program).key)
	for _, name := range slices.Sorted(maps.Keys(releases)) {
		if !slices.Contains(known, name) {
			return fmt.Errorf("%s=%s: expected %s before the equals sign", name, releases[name], text.Alternatives(known))
		}
		if parseRelease(releases[name]) == nil {
			return fmt.Errorf("%s=%s: expected a release, as in volcano=1.13.2", name, releases[name])
		}
	}
	return nil
}

func (r *rule) dependsOnRelease() bool { return r.since != "" || r.until != "" }

// holdsIn takes a release without a patch number for its newest patch.
func (r *rule) holdsIn(installed release) bool {
	if !r.dependsOnRelease() {
		return true
	}
	if installed == nil || r.endsWithBackport && upstream.MayHaveNewGates(installed) {
		return false
	}
	numbers := slices.Concat(installed, release{math.MaxInt})
	until := parseRelease(r.until)
	return slices.Compare(numbers, parseRelease(r.since)) >= 0 && slices.Compare(numbers[:len(until)], until) <= 0
}

// releases says in words where a rule holds.
func (r *rule) releases() string {
	switch {
	case r.program == nil:
		return "all"
	case !r.dependsOnRelease():
		return r.program.name
	case r.since == "":
		return r.program.name + " " + r.until + " and earlier"
	case r.since == r.until:
		return r.program.name + " " + r.since
	case r.until == "":
		return r.program.name + " " + r.since + " and later"
	}
	return r.program.name + " " + r.since + " to " + r.until
}

// namedRelease returns the release of a program that an image or a chart names, or nil.
func (s *Set) namedRelease(p *program) release {
	for _, image := range p.images {
		oldest := s.oldestRelease(func(body fields) string {
			match := image.FindStringSubmatch(textAt(schedulerContainer(body), "image"))
			if match == nil {
				return ""
			}
			return p.prefix + match[1]
		})
		if oldest != nil {
			return oldest
		}
	}
	if p == kueueProgram && parseRelease(s.dump.KueueVersion) != nil {
		return parseRelease(s.dump.KueueVersion)
	}
	return s.oldestRelease(func(body fields) string { return chartVersion(body, p.key()) })
}

// releaseFacts names the releases that run with a version, if they are known and are not the simulated ones.
func (p *pair) releaseFacts(v *version) notice.Facts {
	named := func(of *program) string {
		if installed, isAssumed := p.releaseIn(v.Set, of); !isAssumed {
			return installed.String()
		}
		return ""
	}
	return kubernetes.Releases{Kueue: named(kueueProgram), Volcano: named(volcanoProgram), YuniKorn: named(yunikornProgram),
		Kubernetes: cmp.Or(named(kubeSchedulerProgram), v.Settings.Releases().Kubernetes)}.Facts(v.File)
}

// likeliestRelease returns the candidate under which the manifests have the fewest outages, or nil. A cluster has
// accepted them, so a form that newer releases reject points to an older one.
func (s *Set) likeliestRelease(p *program) (likeliest release) {
	fewest := math.MaxInt
	for _, candidate := range lists.Map(p.assumed, parseRelease) {
		var found []outage
		for i := range rules {
			r := &rules[i]
			if r.program == p && r.inVersion != nil && r.holdsIn(candidate) {
				found = append(found, r.inVersion(s)...)
			}
		}
		count := len(lists.Distinct(found))
		if count < fewest {
			fewest = count
			likeliest = candidate
		}
	}
	return likeliest
}

func (s *Set) oldestRelease(tagIn func(body fields) string) (oldest release) {
	for _, o := range s.objects {
		r := parseRelease(tagIn(o.body))
		if r != nil && (oldest == nil || slices.Compare(r, oldest) < 0) {
			oldest = r
		}
	}
	return oldest
}

// chartVersion returns the version of a chart that an object of releaseKinds installs, or "". The charts of the schedulers
// have the numbers of their releases.
func chartVersion(body fields, chart string) string {
	if !slices.Contains(releaseKinds, textAt(body, "kind")) {
		return ""
	}
	spec := body["spec"]
	ofK3s, ofFlux, ofArgo := spec, valueAt(spec, "chart", "spec"), valueAt(spec, "source")
	for _, source := range append([]any{ofK3s, ofFlux, ofArgo}, listAt(spec, "sources")...) {
		name, _ := valueAt(source, "chart").(string)
		if name[strings.LastIndexByte(name, '/')+1:] == chart {
			return cmp.Or(textAt(source, "version"), textAt(source, "targetRevision"))
		}
	}
	return ""
}
