package kueueversion

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// Version is one release of Kueue.
type Version struct {
	Name             string        // as a scenario writes it: "0.19" for the newest patch, or "0.19.2"
	Minor            string        // such as "0.19"
	Release          string        // such as "v0.19.2"
	PodsReadyTimeout time.Duration // default of waitForPodsReady.timeout
	features         Feature
}

// release is 0.minor.patch.
type release struct{ minor, patch int }

// modelled has the newest patch whose source was read, for each minor release that gangplan models, oldest first.
var modelled = []release{{13, 10}, {17, 8}, {19, 16}, {20, 11}, {21, 2}}

// All lists the newest patch of each minor release, oldest first.
var All = lists.Map(modelled, func(r release) Version { return r.version(false) })

// Has reports whether the version has a feature by default.
func (v Version) Has(f Feature) bool { return v.features&f != 0 }

// Exact returns the name of the release with its patch, such as 0.19.2. It is "" for the zero Version.
func (v Version) Exact() string { return strings.TrimPrefix(v.Release, "v") }

// IsAfterNewest reports whether the version is a later patch than any whose source was read. It has the rules of the
// newest patch that was read.
func (v Version) IsAfterNewest() bool {
	r, _, _ := parse(v.Release)
	return r.patch > newestOf(r.minor).patch
}

// Default returns the version of scenarios that name none. Changing it changes their results.
func Default() Version { return newestOf(21).version(false) }

// OldestTestedKubernetes is the oldest release of Kubernetes on which the makers of Kueue test the Default version.
const OldestTestedKubernetes = "1.35"

// Newest returns the newest release that gangplan models.
func Newest() Version { return All[len(All)-1] }

// Lookup finds a release such as 0.19.2 or v0.19.2. A minor release such as 0.19 stands for its newest patch, and the empty name
// for the default.
func Lookup(name string) (Version, bool) {
	if name == "" {
		return Default(), true
	}
	v, exact, ok := Nearest(name)
	if !ok || !exact || spelling.FindString(name) != name {
		return Version{}, false
	}
	return v, true
}

// Nearest is Lookup for the tag of an image, which may have a suffix as in v0.20.0-rc.1. If gangplan does not model its minor
// release, exact is false, and v is the newest earlier version, or else the oldest. ok reports that tag is a version.
func Nearest(tag string) (v Version, exact, ok bool) {
	r, hasPatch, ok := parse(tag)
	newest := newestOf(r.minor)
	if exact = newest.minor == r.minor; exact && hasPatch {
		return r.version(true), true, ok
	}
	return newest.version(false), exact, ok
}

// Minors returns the minor names, oldest first.
func Minors() []string {
	return lists.Map(All, func(v Version) string { return v.Minor })
}

var spelling = regexp.MustCompile(`^v?0\.(\d{1,4})(?:\.(\d{1,4}))?`)

func parse(name string) (r release, hasPatch, ok bool) {
	found := spelling.FindStringSubmatch(name)
	if found == nil {
		return r, false, false
	}
	r.minor, _ = strconv.Atoi(found[1])
	r.patch, _ = strconv.Atoi(found[2])
	return r, found[2] != "", true
}

// newestOf returns the newest modelled release that is not after a minor release, or else the oldest.
func newestOf(minor int) release {
	for _, r := range slices.Backward(modelled) {
		if r.minor <= minor {
			return r
		}
	}
	return modelled[0]
}

func (r release) version(namesPatch bool) Version {
	v := Version{Minor: fmt.Sprintf("0.%d", r.minor), PodsReadyTimeout: 5 * time.Minute}
	v.Name, v.Release = v.Minor, fmt.Sprintf("v%s.%d", v.Minor, r.patch)
	if namesPatch {
		v.Name = v.Exact()
	}
	for _, rule := range rules {
		if r.has(rule.since) {
			v.features |= rule.features
		}
	}
	if v.Has(PodsReadyByDefault) {
		v.PodsReadyTimeout = 30 * time.Minute
	}
	for _, rule := range formerRules {
		if r.minor <= rule.lastMinor {
			v.features |= rule.features
		}
	}
	return v
}

// has reports whether the release has a rule that came with some releases, as the table lists them.
func (r release) has(since []release) bool {
	if i := slices.IndexFunc(since, func(first release) bool { return first.minor == r.minor }); i >= 0 {
		return r.patch >= since[i].patch
	}
	return r.minor > since[len(since)-1].minor
}

// Spellings tells a user which names Lookup knows.
func Spellings() string {
	return "one of " + strings.Join(Minors(), ", ") + " for its newest patch, or a patch of those such as 0.19.2"
}
